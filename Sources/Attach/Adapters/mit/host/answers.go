//go:build go1.25

package host

import (
	"fmt"
	"strings"

	"raftarium/shared/protocol"
)

// The lab's tester believes what Start and GetState return. This file checks that those answers
// agree with what the node does.

// A startResult is what Start returned for one command.
type startResult struct {
	index, term int64
	isLeader    bool
}

// isSkeletons reports whether Start has claimed a command with the index that the skeleton returns.
func (r startResult) isSkeletons() bool { return r.isLeader && r.index == -1 }

// How many ticks the role field may disagree with GetState, in case it is updated separately.
const roleLagTicks = 8

// misreport takes a sentence that begins with the name of the method.
func (n *node) misreport(format string, values ...any) {
	n.addProblem(protocol.Problem{Kind: "misreport", Function: strings.Fields(format)[0], Message: fmt.Sprintf(format, values...)})
}

// checkStart looks at a call of Start during which nothing else happened to the node.
func (n *node) checkStart(result startResult, wasLeader bool, termBefore int64) {
	switch {
	case !result.isLeader || n.term != termBefore:
	case result.index < 1 && n.lab.profile.Written == "elections":
	case !wasLeader && !n.isLeader:
		n.misreport("Start returns isLeader=true, but GetState says that the node isn't the leader")
	case result.term != n.term:
		n.misreport("Start returns term %d, but GetState returns term %d", result.term, n.term)
	}
}

// checkApplied compares a command that the node applies with what its Start returned for it.
func (n *node) checkApplied(index, command int64) {
	n.lock.Lock()
	result, ok := n.started[command]
	n.lock.Unlock()
	switch {
	case !ok:
	case !result.isLeader:
		n.misreport("Start returned isLeader=false for a command that the node has now applied at index %d", index)
	case result.index != index:
		n.misreport("Start returned index %d for a command that the node has now applied at index %d",
			result.index, index)
	}
}

// checkGetState looks at a node whose state is consistent, after it has sent its messages.
func (n *node) checkGetState(beganCampaign bool) {
	if n.isLeader && beganCampaign && n.server.clusterSize > 1 {
		n.misreport("GetState returns isLeader=true in term %d, although the node has only just asked for votes",
			n.term)
	}
	field, role := n.lab.profile.Role, ""
	if field != nil && n.isLeader {
		role = field.Roles[field.value(n)]
	}
	if role == "" || role == protocol.Leader {
		n.roleAgreedAt = n.ticks
	} else if n.ticks-n.roleAgreedAt > roleLagTicks {
		n.misreport("GetState returns isLeader=true, but the field %s says that the node is a %s",
			field.Field.Name, role)
	}
}
