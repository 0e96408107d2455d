//go:build go1.25

package host

import (
	"fmt"
	"reflect"
	"strings"
	"testing/synctest"
	"time"

	"raftarium/shared/protocol"
)

// This file has the checks that come from the lab's tester and not from Raft. They are made only
// in a strict cluster, so that older recordings replay as they did.

// A testerYear is the first year of the tester in the checkout, or 0 if there is none. The rules of
// 2023 then apply.
type testerYear int

// Since 2026, each server is a process of its own, which gets its arguments as bytes.
func (y testerYear) callsKill() bool       { return y < 2026 }
func (y testerYear) needsExactTypes() bool { return y < 2026 }

// Code without a tester that has CondInstallSnapshot may depend on it.
func (y testerYear) callsCondInstall() bool { return y < 2023 }

// The tester of 2021 allows an entry to arrive after the snapshot that includes it.
func (y testerYear) allowsLateEntries() bool { return y == 2021 }

const (
	// The tester takes a snapshot after this many entries, and allows less saved state than this.
	snapshotInterval, savedStateLimit = 10, 2000
	// How long a node gets to finish a snapshot, or to stop its goroutines.
	cleanupTime = time.Second
)

// reject reports what only the tester minds. The function is the one at fault, if that is known.
func (n *node) reject(function, test, format string, values ...any) {
	if n.server.isStrict {
		message := fmt.Sprintf(format, values...)
		n.addProblem(protocol.Problem{Kind: "tester", Message: message, Where: protocol.Where(), Test: test, Function: function})
	}
}

// checkCall looks at a call that the adapter can make, but at which labrpc would end the program.
func (n *node) checkCall(serviceMethod string, rpc rpc, args any) {
	handler, ok := n.lab.handler(rpc.method)
	if !ok {
		return
	}
	test, service := "TestInitialElection", bareType(n.lab.raftType).Name()
	if rpc.kind == snapshotKind {
		test = "TestSnapshotInstall"
	} else if len(n.started) > 0 {
		test = "TestBasicAgree"
	}
	switch actual, expected := reflect.TypeOf(args), handler.Type.In(1); {
	case actual != expected && n.lab.year.needsExactTypes():
		n.reject("", test, "labrpc can't pass a %v to %s, which takes a %v", actual, rpc.method, expected)
	case !strings.HasPrefix(serviceMethod, service+"."):
		n.reject("", test, "labrpc has no %q; the name is \"%s.%s\"", serviceMethod, service, rpc.method)
	case handler.Type.NumOut() > 0:
		n.reject("", test, "labrpc can't call %s, because an RPC handler must not return a value", rpc.method)
	}
}

// checkSavedSize looks at a node that has had every chance to shorten its saved log: snapshots as
// often as in the lab, another while it was idle, and a new entry since then.
func (n *node) checkSavedSize(log *protocol.Log) {
	s, every := n.service, n.server.snapshotEvery
	if every == 0 || every > snapshotInterval || s.requestedAt == 0 || s.applied() == s.requestedAt ||
		n.ticks != s.appliedAt+int(cleanupTime/tick) || !n.lab.hasSnapshots() {
		return
	}
	// Entries that aren't applied yet have to stay.
	hasNoTail := n.isLeader && n.lastStart == startResult{commandCount(s.commands), n.term, true} ||
		log != nil && log.Base+int64(len(log.Terms)) == s.applied()
	if size := len(n.server.savedState()); hasNoTail && size >= savedStateLimit {
		n.reject("Snapshot", "TestSnapshotBasic", "after Snapshot(%d), its saved state still has %d bytes, although its "+
			"last entry is %d. The tester allows less than %d bytes",
			commandCount(s.commands[:s.snapshotIndex]), size, commandCount(s.commands), savedStateLimit)
	}
}

// kill calls Kill as the tester does: the node is cut off, and what it saves from now on is lost.
// Nothing but a panic is reported.
func (n *node) kill() {
	answer := n.answer
	n.answer = new(protocol.Answer)
	saved := reflect.New(n.server.persister.Type().Elem())
	saved.Elem().Set(n.server.persister.Elem())
	n.server.persister = saved
	go func() {
		if problem := protocol.Try(func() { n.invoke("Kill") }); problem != nil {
			problem.Test = "TestInitialElection"
			answer.Problems = append(answer.Problems, *problem)
		}
	}()
	if synctest.Wait(); len(answer.Problems) == 0 {
		time.Sleep(cleanupTime)
	}
}

func (l *lab) hasKill() bool {
	method, ok := l.methods["Kill"]
	return ok && method.Type.NumIn() == 1 && l.year.callsKill()
}
