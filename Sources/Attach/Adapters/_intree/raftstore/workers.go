package raftstore

// The adapter builds the router and the context itself, so it starts no worker that a solution adds.
// What goes wrong because of that is a refusal, not a finding.

import (
	"io/ioutil"
	"path/filepath"
	"reflect"
	"runtime"
	"strconv"
	"strings"
)

// zzApplyWorker is a line of the source that suggests an apply worker. The build sets it.
const zzApplyWorker = ""

func (n *zzNode) refuse(reason string) {
	n.answer.Error = "Raftarium can't run this raftstore, because " + reason + "."
}

func (n *zzNode) refuseApplyWorker() {
	n.refuse("it has an apply worker of its own (" + zzApplyWorker + ")")
}

// refuseIfNothingApplies notices that the node's first write has gone to a worker that never runs.
func (n *zzNode) refuseIfNothingApplies() {
	if zzApplyWorker == "" || n.hasWrittenData || len(n.answer.Problems) > 0 {
		return
	}
	for _, entry := range n.answer.Applied {
		// The command is read from the disk, and a faulty Raft may have committed another entry.
		if index := uint64(entry.Index); n.handed.terms[index] != n.disk.term(index) {
			continue
		}
		for _, call := range n.calls {
			if call.isWrite && call.command == entry.Command {
				n.refuseApplyWorker()
			}
		}
	}
}

// refuseIfUnset withholds a failure on nil if its lines use a field that only the solution would set.
func (n *zzNode) refuseIfUnset(where []string) {
	for _, owner := range []interface{}{n.store.router, n.store.ctx} {
		value := reflect.ValueOf(owner).Elem()
		for i := 0; i < value.NumField(); i++ {
			field, name := value.Field(i), value.Type().Field(i).Name
			for _, place := range where {
				if field.IsZero() && strings.Contains(zzSourceLine(place), "."+name) {
					n.refuse("it doesn't set up your field " + value.Type().Name() + "." + name +
						" or start a worker for it (" + place + ")")
				}
			}
		}
	}
}

// zzSourceLine returns the text at a place such as kv/raftstore/peer.go:12, or "" if it can't.
func zzSourceLine(place string) string {
	_, here, _, _ := runtime.Caller(0)
	file, digits, _ := strings.Cut(place, ":")
	number, _ := strconv.Atoi(digits)
	text, _ := ioutil.ReadFile(filepath.Join(filepath.Dir(here), "../..", file))
	if lines := strings.Split(string(text), "\n"); 1 <= number && number <= len(lines) {
		return lines[number-1]
	}
	return ""
}
