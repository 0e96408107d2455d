//go:build go1.25

// The build lays this file into the Raft package, with the instrumenter's table in place of the
// empty one.
package points

import (
	zzmonitor "raftarium/mit/monitor"
	zzprotocol "raftarium/shared/protocol"
)

var zzPause = zzmonitor.AddPoints([]zzprotocol.Point{})
