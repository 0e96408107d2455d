// An adapter for the code in traces. A request names the method to call.
package main

import (
	"reflect"

	"lab/raft"
	"raftarium/shared/protocol"
)

func main() {
	var node *raft.Raft
	protocol.Serve(nil, func(request *protocol.Request, _ *protocol.Answer) {
		if request.Do == "start" {
			node = raft.Make()
		} else {
			reflect.ValueOf(node).MethodByName(request.Do).Call(nil)
		}
	})
}
