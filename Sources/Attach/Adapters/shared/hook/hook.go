// The build lays this file into each of the user's packages. See protocol.Fatal.
package hook

import zzprotocol "raftarium/shared/protocol"

var zzFatal, zzFatalf, zzExit = zzprotocol.Fatal, zzprotocol.Fatalf, zzprotocol.Exit
