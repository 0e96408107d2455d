//go:build go1.25

package host

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"raftarium/shared/protocol"
)

// A name may be a path such as "votedFor.candidateId".
var (
	roleName     = spelled(`(role|state|status|identity|type|mode|character)$`)
	votedForName = spelled(`(^|\.)voted?$|voted?(for|to)(id)?$|voted?for\.\w*(id|who|server|peer)$`)
	voteTermName = spelled(`vote.*term$`)
	commitName   = spelled(`(^|\.)(last|max|highest)?(log)?commit(t?ed)?(log)?(index|idx|id)?$`)
)

// stateGuesses finds the fields of the Raft struct.
type stateGuesses struct {
	options     fieldOptions
	role        *guess[*roleLayout]
	vote        *guess[*voteLayout]
	commit      *guess[*field]
	log         *logGuesses
	match, next progressGuess
	// The term of each node's latest election, by node number.
	campaigns map[int]int64
}

// newStateGuesses takes a node that has just started.
func newStateGuesses(n *node, options fieldOptions) *stateGuesses {
	fields := fieldsIn(n.raft)
	var roles []*roleLayout
	for _, f := range options.pick("role", fields, canBeRole, roleName) {
		role := &roleLayout{f, map[string]string{}}
		role.learn(n, protocol.Follower)
		roles = append(roles, role)
	}
	var votes []*voteLayout
	// The lab counts nodes from 0, and the protocol from 1.
	for _, f := range withOffsets(options.pick("vote", fields, isInteger, votedForName), 1, 0) {
		for _, term := range append(pick(fields, isInteger, voteTermName), nil) {
			votes = append(votes, &voteLayout{f, term})
		}
	}
	return &stateGuesses{
		options:   options,
		role:      newGuess(roles),
		vote:      newGuess(votes),
		commit:    newGuess(withOffsets(options.pick("commit", fields, isInteger, commitName), 0, 1, -1)),
		log:       newLogGuesses(n, fields, options),
		match:     newProgressGuess(fields, options, "match", matchName, 0),
		next:      newProgressGuess(fields, options, "next", nextName, 1),
		campaigns: map[int]int64{},
	}
}

func canBeRole(t reflect.Type) bool {
	return isInteger(t) || isInterface(t) || t.Kind() == reflect.String
}

// checkSent looks at a node that has just sent a message, in case that starts an election.
func (g *stateGuesses) checkSent(n *node, message protocol.Message) {
	rpc, _ := unpack(message.Data)
	isCandidate := n.campaign.role == protocol.Candidate && n.campaign.term == n.term
	if rpc.kind != voteKind || message.Call == 0 || !n.probe.isDone || !isCandidate ||
		n.term <= g.campaigns[n.server.id] {
		return
	}
	g.campaigns[n.server.id] = n.term
	g.vote.explain(func(v *voteLayout) string {
		value, _ := integer(v.Field.value(n.raft))
		return fmt.Sprintf("n%d had asked for votes, but its %s was %d", n.server.id, v.Field.Name, value)
	}).check(true, func(v *voteLayout) bool { return v.read(n) == int64(n.server.id) })
	g.role.check(true, func(r *roleLayout) bool { return r.learn(n, protocol.Candidate) })
}

// checkSettled looks at a node that has committed and applied its whole log.
func (g *stateGuesses) checkSettled(n *node, terms map[int64]int64) {
	g.role.require(func(r *roleLayout) bool {
		if n.isLeader {
			return r.learn(n, protocol.Leader)
		}
		return r.Roles[r.value(n)] != protocol.Leader
	})
	if n.isLeader { // in case candidates hold their lock until they have won
		g.vote.confirm(func(v *voteLayout) bool { return v.read(n) == int64(n.server.id) })
	}
	if len(terms) > 0 {
		// Some solutions leave commitIndex behind when they install a snapshot.
		if applied := n.service.applied(); applied > n.service.installedIndex {
			expect(g.commit, n.raft, applied, fmt.Sprint("an idle node had applied its last entry at index ", applied))
		}
		g.log.check(n, terms)
	} else if n.service.applied() == 0 && len(g.log.commands(n)) == 0 {
		g.checkEmpty(n)
	}
}

// checkEmpty looks at a node without entries. An index that counts from 0 must be -1 now. Otherwise
// it may merely lag by one, and the offset would turn its initial 0 into a claim about entry 1.
func (g *stateGuesses) checkEmpty(n *node) {
	g.commit.require(func(f *field) bool { return f.Offset <= 0 || f.number(n.raft).Value == 0 })
	g.match.require(func(p *progressLayout) bool {
		return !n.isLeader || p.Element.Offset <= 0 || !slices.Contains(p.values(n), 1)
	})
}

// checkUnapplied looks at a leader whose commands the cluster hasn't applied, as is usual halfway
// through part B. Its log and its commitIndex then tell the student how far those commands got.
func (g *stateGuesses) checkUnapplied(leader *node, terms, indexes map[int64]int64) {
	last := int64(len(indexes))
	g.log.plain.check(true, func(layout *logLayout) bool {
		log := layout.read(leader)
		holds := log != nil && int64(len(log.Commands)) == last
		for i := int64(0); holds && i < last; i++ {
			holds = indexes[log.Commands[i]] == i+1 && terms[i+1] == log.Terms[i]
		}
		return holds
	})
	// A log with a placeholder counts from 1, so that no offset can apply.
	if log := g.log.plain.best(); log != nil && log.Placeholders == 1 {
		g.commit.confirm(func(f *field) bool { return f.Offset == 0 && equals(leader.raft, last)(f) })
	}
}

// learn records the value for a role. It returns false if that value stood for another role.
func (r *roleLayout) learn(n *node, role string) bool {
	value := r.value(n)
	if r.Roles[value] == "" && !strings.HasPrefix(value, "<") {
		r.Roles[value] = role
	}
	return r.Roles[value] == role
}

func (g *stateGuesses) conclude(p *profile) (unknowns []unknown) {
	unknowns = g.log.conclude(p)
	p.Role, p.Vote, p.Commit = g.role.best(), g.vote.best(), g.commit.best()
	if field, ok := g.options["role"]; ok && g.role.hasFailed() {
		p.Notes = append(p.Notes, "In a calm run, the field "+field+" didn't behave like the role, so "+
			"that is inferred from GetState and the RPCs.")
	}
	if g.vote.hasFailed() {
		unknowns = append(unknowns, g.vote.unknown("vote", "votedFor"))
	}
	if g.commit.hasFailed() {
		unknowns = append(unknowns, g.commit.unknown("commit", "commitIndex"))
	}
	p.Match, p.Next = g.match.best(), g.next.best()
	if g.match.hasFailed() {
		unknowns = append(unknowns, g.match.unknown("match", "matchIndex"))
	}
	// No check depends on nextIndex.
	if _, isChosen := g.options["next"]; isChosen && g.next.hasFailed() {
		unknowns = append(unknowns, g.next.unknown("next", "nextIndex"))
	}
	return unknowns
}
