//go:build go1.25

package host

import (
	"fmt"
	"reflect"
	"slices"

	"raftarium/shared/protocol"
)

// Code that changes its role in one critical section and prepares for it in the next has a gap in
// between. The calm run lists the pause points in such gaps, and the fuzzer tries each of them.

// Code with many small accessors has many points, and those that come first matter most.
const pointsPerRole = 12

var leaderFlagName = spelled(`isleader$`)

// standingFields returns the fields that may hold the role or the term. They need no verification,
// because they only decide where a goroutine waits.
func standingFields(raft reflect.Type) []*field {
	fields := fieldsOf(raft)
	return slices.Concat(pick(fields, canBeRole, roleName), pick(fields, isInteger, ownTermName),
		pick(fields, isBool, leaderFlagName))
}

// standing returns a string that changes with the node's role or term.
func (n *node) standing() (text string) {
	for _, f := range n.lab.standingFields {
		v := f.value(n.raft)
		number, _ := integer(v)
		text += fmt.Sprint(number, isTrue(v), v.String())
	}
	return text
}

// changePoints has the points that follow a change, by the role after it.
type changePoints map[string][]protocol.Point

func (c changePoints) learn(n *node) {
	role := protocol.Follower
	if n.isLeader {
		role = protocol.Leader
	} else if n.campaign.role != "" && n.campaign.term == n.term {
		role = protocol.Candidate
	}
	for _, point := range n.monitor.PointsSinceChange() {
		point.After = role
		if len(c[role]) < pointsPerRole && !slices.Contains(c[role], point) {
			c[role] = append(c[role], point)
		}
	}
}

func (c changePoints) all() []protocol.Point {
	return slices.Concat(c[protocol.Leader], c[protocol.Candidate], c[protocol.Follower])
}
