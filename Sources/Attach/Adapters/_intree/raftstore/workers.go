package raftstore

// The adapter builds the router and the context itself, so it starts no worker that a solution adds.
// The build refuses the apply workers that it recognizes by name. The others show at run time.

import (
	"reflect"
	"strings"
)

func (n *zzNode) refuseWorker(sign string) {
	n.answer.Error = "Raftarium can't run this raftstore, which seems to have a worker of its own: " + sign + "."
}

// refuseIfUnset withholds a failure that a field of the solution's own may have caused by being nil.
func (n *zzNode) refuseIfUnset(failure string, where []string, kinds ...reflect.Kind) {
	for _, owner := range []interface{}{n.store.router, n.store.ctx} {
		value := reflect.ValueOf(owner).Elem()
		for i := 0; i < value.NumField(); i++ {
			for _, kind := range kinds {
				if field := value.Field(i); field.Kind() == kind && field.IsNil() {
					n.refuseWorker("Raftarium doesn't set up " + value.Type().Name() + "." +
						value.Type().Field(i).Name + ", and the code " + failure + " at " + strings.Join(where, ", "))
				}
			}
		}
	}
}
