package raft

// test_written_go_tests.py lays this file into a Raft package, together with the adapter and the code
// of the written tests. One program then runs a schedule either way, and logs its steps alike.

import (
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"os"
	"reflect"
	"runtime"
	"strconv"
	"testing"

	zzprotocol "raftarium/shared/protocol"
)

var zzStepLog, _ = os.OpenFile(os.Getenv("STEP_LOG"), os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o600)

// zzLogAnswer is called by the adapter. An empty line begins a run.
func zzLogAnswer(request *zzprotocol.Request, answer *zzprotocol.Answer) {
	if request.Do == "start" && request.Node == 1 {
		fmt.Fprintln(zzStepLog)
	}
	if s := answer.State; s != nil {
		last := s.Log.Base + int64(len(s.Log.Terms))
		fmt.Fprintln(zzStepLog, request.Node, s.Role, s.Term, s.Commit.Value, last, len(answer.Send))
	}
}

type zzSchedule struct {
	Setup     map[string]int
	Calls     []string
	StepLimit int
}

type zzOutcome struct {
	Steps []string
	// The number of the first step at which each check fails.
	Failures map[string]int
	// Why the cluster itself has failed the test.
	Error string
}

// ZZRunSchedule reads a zzSchedule from a file, and replaces it with a lenient and a strict outcome.
func ZZRunSchedule(path string) {
	var schedule zzSchedule
	text, _ := os.ReadFile(path)
	if err := json.Unmarshal(text, &schedule); err != nil {
		panic(err)
	}
	text, _ = json.Marshal([]*zzOutcome{schedule.run(false), schedule.run(true)})
	if err := os.WriteFile(path, text, 0o600); err != nil {
		panic(err)
	}
}

// zzRecorder receives the failures. It ends only the current check, if there is one.
type zzRecorder struct {
	testing.TB
	outcome    *zzOutcome
	isChecking bool
}

type zzCheckFailed struct{}

func (r *zzRecorder) Errorf(format string, values ...interface{}) {
	if r.isChecking {
		panic(zzCheckFailed{})
	}
	r.outcome.Error = fmt.Sprintf(format, values...)
}

func (r *zzRecorder) check(name string, c *zzCluster, s *zzStep) {
	defer func() {
		r.isChecking = false
		if value := recover(); value == (zzCheckFailed{}) {
			r.outcome.Failures[name] = len(r.outcome.Steps)
		} else if value != nil {
			panic(value)
		}
	}()
	r.isChecking = true
	zzChecks[name](c, s)
}

func (schedule zzSchedule) run(isStrict bool) *zzOutcome {
	outcome, values := &zzOutcome{Failures: map[string]int{}}, schedule.Setup
	recorder := &zzRecorder{outcome: outcome}
	setup := zzSetup{
		nodes: values["nodes"], base: uint64(values["base"]), snapshotEvery: uint64(values["snapshot-every"]),
		isStrict: isStrict,
		options: zzOptions{
			maxInflight:     values["max-inflight"],
			maxMessageBytes: values["max-message-bytes"],
			preVote:         values["pre-vote"] == 1,
			checkQuorum:     values["check-quorum"] == 1,
		},
	}
	setup.check = func(c *zzCluster, s *zzStep) {
		line := fmt.Sprintf("%d %s %d %d %d %d",
			s.node, s.after.role, s.after.term, s.after.commit, s.after.lastIndex(), len(s.messages))
		if outcome.Steps = append(outcome.Steps, line); len(outcome.Steps) > schedule.StepLimit {
			runtime.Goexit()
		}
		for name := range zzChecks {
			if outcome.Failures[name] == 0 {
				recorder.check(name, c, s)
			}
		}
	}
	done := make(chan struct{})
	go func() {
		defer close(done)
		c := zzNewCluster(recorder, setup, new(int64))
		for _, call := range schedule.Calls {
			expression, err := parser.ParseExpr(call)
			if err != nil {
				panic(err)
			}
			c.evaluate(expression)
		}
	}()
	<-done
	return outcome
}

// evaluate interprets a line of a written test, which saves compiling each schedule.
func (c *zzCluster) evaluate(expression ast.Expr) reflect.Value {
	switch e := expression.(type) {
	case *ast.Ident:
		return reflect.ValueOf(e.Name == "true")
	case *ast.BasicLit:
		number, _ := strconv.Atoi(e.Value)
		return reflect.ValueOf(number)
	case *ast.BinaryExpr:
		return reflect.ValueOf(c.evaluate(e.X).Int() << c.evaluate(e.Y).Int())
	case *ast.CompositeLit:
		var group []uint64
		for _, element := range e.Elts {
			group = append(group, uint64(c.evaluate(element).Int()))
		}
		return reflect.ValueOf(group)
	}
	call := expression.(*ast.CallExpr)
	method := reflect.ValueOf(zzMethods(c)[call.Fun.(*ast.SelectorExpr).Sel.Name])
	var arguments []reflect.Value
	for i, argument := range call.Args {
		var wanted reflect.Type
		if last := method.Type().NumIn() - 1; method.Type().IsVariadic() && i >= last {
			wanted = method.Type().In(last).Elem()
		} else {
			wanted = method.Type().In(i)
		}
		arguments = append(arguments, c.evaluate(argument).Convert(wanted))
	}
	return append(method.Call(arguments), reflect.Value{})[0]
}
