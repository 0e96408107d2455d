//go:build go1.25

package host

import (
	"slices"

	"raftarium/shared/protocol"
)

// The lab's tests expect the first command at index 1. A solution whose leaders append no-ops can
// satisfy them by counting only commands in Start, applyCh and Snapshot. The service then puts
// those no-ops back, so that all that the adapter reports is in the indexes of the log.

// hiddenNoOp marks an entry of the service's state that has no command index.
const hiddenNoOp = -1

// commandCount returns the command index of the last of these entries.
func commandCount(entries []int64) (count int64) {
	for _, command := range entries {
		if command != hiddenNoOp {
			count++
		}
	}
	return count
}

// logIndex returns the position of a command index among these entries, or beyond them.
func logIndex(entries []int64, commandIndex int64) int64 {
	index := commandIndex
	for i := int64(0); i < min(index, int64(len(entries))); i++ {
		if entries[i] == hiddenNoOp {
			index++
		}
	}
	return index
}

// asLogged returns the entries' commands as a log has them, with 0 for every no-op.
func asLogged(entries []int64) []int64 {
	commands := make([]int64, len(entries))
	for i, command := range entries {
		commands[i] = max(command, 0)
	}
	return commands
}

func trailingNoOps(entries []int64) (count int) {
	for count < len(entries) && entries[len(entries)-1-count] <= 0 {
		count++
	}
	return count
}

// noOpRuns has the number of no-ops that directly precede each command in the log, if there are any.
type noOpRuns map[int64]int

func (r noOpRuns) learn(commands []int64) {
	for i, command := range commands {
		if command > 0 && i > 0 && commands[i-1] == 0 {
			r[command] = max(r[command], trailingNoOps(commands[:i]))
		}
	}
}

// learnNoOps reads the log, which may be compacted by the time at which a command is applied.
func (n *node) learnNoOps() {
	if layout := n.lab.profile.Log; layout != nil && n.lab.profile.HidesNoOps {
		if log, _ := layout.estimate(n); log != nil {
			n.service.noOps.learn(log.Commands)
		}
	}
}

// skipNoOps makes the state end in this many no-ops, of which the node may have applied some.
func (s *service) skipNoOps(count int) {
	for range count - trailingNoOps(s.commands) {
		s.commands = append(s.commands, hiddenNoOp)
		s.report(protocol.Applied{Index: s.applied()})
	}
}

func (s *service) hasHiddenNoOps() bool { return slices.Contains(s.commands, hiddenNoOp) }

// commands reads the likeliest slice, before the calm run knows how positions map to indexes.
func (g *logGuesses) commands(n *node) (commands []int64) {
	layout := first(g.plain.candidates)
	if layout == nil {
		return nil
	}
	slice := layout.Slice.value(n.raft)
	// The calm run has few entries, and a preallocated slice has many.
	for i := 0; slice.IsValid() && i < min(slice.Len(), 100); i++ {
		command := commandNumber(layout.Command.value(slice.Index(i)))
		mayBePlaceholder := i == 0 && (g.startsWithPlaceholder || n.service.snapshotIndex > 0)
		if command > 0 || !mayBePlaceholder && layout.Term.number(slice.Index(i)).Value > 0 {
			commands = append(commands, command)
		}
	}
	return commands
}
