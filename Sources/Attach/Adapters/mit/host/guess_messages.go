//go:build go1.25

package host

import (
	"cmp"
	"fmt"
	"go/token"
	"maps"
	"reflect"
	"slices"
	"strings"

	"raftarium/shared/protocol"
)

var (
	ownTermName = spelled(`(^|\.)(leader|candidate|follower|peer|server|cur(rent)?|req|reply|my)?` +
		`term(id|num)?$`)
	entryIndexName  = spelled(`(pre|last|snap|includ).*(index|idx)`)
	entryTermName   = spelled(`(pre|last|snap|includ|log).*term`)
	leaderCommitted = spelled(`commit`)
	agreementName   = spelled(`succ|grant|vote|accept|agree|(^|\.)(is)?ok$`)
)

// messageGuesses finds the fields of each RPC's arguments and reply.
type messageGuesses struct {
	run     *calmRun
	options fieldOptions
	byRPC   map[rpc]*rpcGuesses
}

type rpcGuesses struct {
	term, index, logTerm, entries, commit *guess[*field]
	heartbeatIndex, heartbeatLogTerm      *guess[*field]
	replyTerm, ok                         *guess[*field]
	// Whether a node has sent it in the role that its kind calls for.
	fitsKind         bool
	hasSeenHeartbeat bool // in a settled cluster
	// The term of each node's latest request for votes. A retry may describe an older log.
	askedIn   [calmNodes + 1]int64
	lowercase []string
}

func newMessageGuesses(run *calmRun, options fieldOptions) *messageGuesses {
	return &messageGuesses{run, options, map[rpc]*rpcGuesses{}}
}

func (m *messageGuesses) newRPCGuesses(handler reflect.Method) *rpcGuesses {
	args, reply := fieldsOf(handler.Type.In(1)), fieldsOf(handler.Type.In(2))
	pick := func(part string, fields []*field, suits func(reflect.Type) bool, name spelling) []*field {
		return m.options.pick(handler.Name+"."+part, fields, suits, name)
	}
	indexes := withOffsets(pick("index", args, isInteger, entryIndexName), 0, 1, -1)
	terms := pick("logTerm", args, isInteger, entryTermName)
	g := &rpcGuesses{
		term:             newGuess(pick("term", args, isInteger, ownTermName)),
		index:            newGuess(indexes),
		logTerm:          newGuess(terms),
		entries:          newGuess(pick("entries", args, isEntries, anyName)),
		commit:           newGuess(withOffsets(pick("commit", args, isInteger, leaderCommitted), 0, 1, -1)),
		heartbeatIndex:   newGuess(slices.Clone(indexes)),
		heartbeatLogTerm: newGuess(slices.Clone(terms)),
		replyTerm:        newGuess(pick("replyTerm", reply, isInteger, ownTermName)),
		ok:               newGuess(pick("ok", reply, isBool, agreementName)),
	}
	for _, f := range slices.Concat(args, reply) {
		if !token.IsExported(f.Name) {
			g.lowercase = append(g.lowercase, f.Name)
		}
	}
	return g
}

// check looks at a message that a node has just sent.
func (m *messageGuesses) check(n *node, message protocol.Message) {
	rpc, encoded := unpack(message.Data)
	handler, ok := n.lab.handler(rpc.method)
	if !ok {
		return
	}
	if m.byRPC[rpc] == nil {
		m.byRPC[rpc] = m.newRPCGuesses(handler)
	}
	if message.Reply != 0 {
		m.byRPC[rpc].checkReply(rpc.kind, n, encoded.new(handler.Type.In(2).Elem()))
	} else {
		m.checkRequest(rpc, n, encoded.new(bareType(handler.Type.In(1))))
	}
}

func (m *messageGuesses) checkRequest(rpc rpc, n *node, args reflect.Value) {
	g := m.byRPC[rpc]
	g.fitsKind = g.fitsKind || rpc.kind.isFromLeader() == n.isLeader
	if n.probe.isDone { // A retry may have an earlier term, and a pre-vote may have the next.
		g.term.require(func(f *field) bool { return f.number(args).Value <= n.term+1 })
	}
	if n.term > 0 {
		// A candidate that still holds its lock hasn't shown its new term yet.
		isAhead := rpc.kind == preVoteKind || rpc.kind == voteKind && !n.probe.isDone
		g.term.confirm(func(f *field) bool {
			return equals(args, n.term)(f) || isAhead && equals(args, n.term+1)(f)
		})
	}
	term := g.term.best().number(args)
	if term.IsKnown && term.Value < n.term || n.server.id == m.run.isolated {
		return
	}
	switch last := n.service.applied(); {
	case !rpc.kind.isFromLeader():
		isRetry := term.IsKnown && term.Value == g.askedIn[n.server.id]
		g.askedIn[n.server.id] = term.Value
		if m.run.isSettled && last > 0 && !isRetry {
			m.checkEntry(g.index, g.logTerm, args, last)
		}
	case n != m.run.leader():
	case rpc.kind == snapshotKind:
		m.checkEntry(g.index, g.logTerm, args, n.service.snapshotIndex)
	default:
		if m.run.isSettled && last > 0 {
			g.commit.confirm(equals(args, last))
			g.commit.require(func(f *field) bool { return f.number(args).Value <= last })
		}
		m.checkAppend(g, args)
	}
}

// checkEntry checks the fields that should identify the entry at an index.
func (m *messageGuesses) checkEntry(
	index, logTerm *guess[*field], args reflect.Value, expected int64,
) {
	if expected > 0 {
		expect(index, args, expected, fmt.Sprint("the index should have been ", expected))
	} else {
		index.require(equals(args, 0))
	}
	if term, ok := m.run.terms[expected]; ok {
		expect(logTerm, args, term, fmt.Sprintf("entry %d was from term %d", expected, term))
	}
}

func (m *messageGuesses) checkAppend(g *rpcGuesses, args reflect.Value) {
	// The first command whose index is known tells which index precedes the entries.
	predecessor := func(f *field) (int64, bool) {
		entries := f.value(args)
		for i := 0; entries.IsValid() && i < entries.Len(); i++ {
			entry := entries.Index(i)
			if command := commandField(f.typ.Elem()); command != nil {
				entry = command.value(entry)
			}
			if index, ok := m.run.indexes[commandNumber(entry)]; ok {
				return index - int64(i) - 1, true
			}
		}
		return 0, false
	}
	if len(m.run.indexes) == 0 {
		return
	}
	for _, entries := range g.entries.candidates {
		if index, ok := predecessor(entries); ok {
			g.entries.confirm(func(f *field) bool { return f == entries })
			m.checkEntry(g.index, g.logTerm, args, index)
			return
		}
	}
	if index := g.index.best(); index != nil && m.run.isSettled {
		g.hasSeenHeartbeat = true
		m.checkEntry(g.heartbeatIndex, g.heartbeatLogTerm, args, index.number(args).Value)
	}
}

func (g *rpcGuesses) checkReply(kind kind, n *node, reply reflect.Value) {
	// Many handlers leave the term at 0 in some cases, or set it before they update their own.
	if n.term > 0 {
		g.replyTerm.confirm(equals(reply, n.term))
	}
	if kind != snapshotKind && kind != heartbeatKind {
		g.ok.confirm(func(f *field) bool { return f.flag(reply).Value })
	}
}

// trustSuccess is for a cluster that replicates nothing. Its followers may have rejected every
// AppendEntries, so the paper's name is all there is to go by.
func (m *messageGuesses) trustSuccess() {
	for rpc, g := range m.byRPC {
		if rpc.kind == appendKind && g.ok.hasFailed() {
			g.ok.confirm(func(f *field) bool { return f.Name == "Success" })
		}
	}
}

func (m *messageGuesses) conclude(p *profile) (unknowns []unknown) {
	p.Messages = map[string]*messageLayout{}
	byKey := func(a, b rpc) int { return cmp.Compare(a.key(), b.key()) }
	for _, rpc := range slices.SortedFunc(maps.Keys(m.byRPC), byKey) {
		g := m.byRPC[rpc]
		if len(g.lowercase) > 0 {
			p.Notes = append(p.Notes, fmt.Sprintf("labrpc doesn't send fields with lowercase names, "+
				"and %s has some: %s.", rpc.method, strings.Join(g.lowercase, ", ")))
		}
		if !g.fitsKind || rpc.kind == otherKind {
			continue
		}
		layout := &messageLayout{
			Term: g.term.best(), Index: g.index.best(), LogTerm: g.logTerm.best(),
			Entries: g.entries.best(), Commit: g.commit.best(),
			ReplyTerm: g.replyTerm.best(), OK: g.ok.best(),
		}
		layout.ChecksHeartbeats.IsKnown = g.hasSeenHeartbeat
		layout.ChecksHeartbeats.Value = slices.Contains(g.heartbeatIndex.verified(), layout.Index) &&
			(layout.LogTerm == nil || slices.Contains(g.heartbeatLogTerm.verified(), layout.LogTerm))
		p.Messages[rpc.key()] = layout
		unknowns = append(unknowns, g.unknowns(rpc)...)
	}
	return unknowns
}

func (g *rpcGuesses) unknowns(rpc rpc) (unknowns []unknown) {
	parts := []struct {
		name, meaning string
		guess         *guess[*field]
	}{
		{"term", "the term", g.term}, {"index", "the log index", g.index},
		{"logTerm", "the log term", g.logTerm}, {"commit", "leaderCommit", g.commit},
		{"ok", "the result", g.ok},
	}
	for _, part := range parts {
		if part.guess.hasFailed() && (rpc.kind != heartbeatKind || part.name == "term") {
			name, meaning := rpc.method+"."+part.name, part.meaning+" of "+rpc.method
			unknowns = append(unknowns, part.guess.unknown(name, meaning))
		}
	}
	return unknowns
}
