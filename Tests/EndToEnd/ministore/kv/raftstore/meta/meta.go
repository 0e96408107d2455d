// Package meta knows under which keys a region's records are.
package meta

import (
	"encoding/binary"

	"example.com/minikv/eraftpb"
	"example.com/minikv/kv/util/engine_util"
	"example.com/minikv/proto/pkg/metapb"
	rspb "example.com/minikv/proto/pkg/raft_serverpb"
	"github.com/Connor1996/badger"
)

// Every log begins after this index, with this term.
const RaftInitLogIndex, RaftInitLogTerm = 5, 5

// RegionStatePrefix begins every RegionStateKey.
var RegionStatePrefix = []byte{0, 'r'}

// The keys differ from TinyKV's on purpose: the adapter must ask for them.
func key(kind byte, region uint64) []byte {
	return binary.BigEndian.AppendUint64(append(make([]byte, 0, 18), 0, kind), region)
}

func RegionStateKey(region uint64) []byte { return key('r', region) }
func RaftStateKey(region uint64) []byte   { return key('s', region) }
func ApplyStateKey(region uint64) []byte  { return key('a', region) }
func RaftLogPrefix(region uint64) []byte  { return key('e', region) }

func RaftLogKey(region, index uint64) []byte {
	return binary.BigEndian.AppendUint64(RaftLogPrefix(region), index)
}

func GetRegionLocalState(kv *badger.DB, region uint64) (*rspb.RegionLocalState, error) {
	state := new(rspb.RegionLocalState)
	return state, engine_util.GetMeta(kv, RegionStateKey(region), state)
}

func GetRaftLocalState(raft *badger.DB, region uint64) (*rspb.RaftLocalState, error) {
	state := new(rspb.RaftLocalState)
	return state, engine_util.GetMeta(raft, RaftStateKey(region), state)
}

func GetApplyState(kv *badger.DB, region uint64) (*rspb.RaftApplyState, error) {
	state := new(rspb.RaftApplyState)
	return state, engine_util.GetMeta(kv, ApplyStateKey(region), state)
}

func GetRaftEntry(raft *badger.DB, region, index uint64) (*eraftpb.Entry, error) {
	entry := new(eraftpb.Entry)
	return entry, engine_util.GetMeta(raft, RaftLogKey(region, index), entry)
}

func WriteRegionState(kvWB *engine_util.WriteBatch, region *metapb.Region, state rspb.PeerState) {
	kvWB.SetMeta(RegionStateKey(region.Id), &rspb.RegionLocalState{State: state, Region: region})
}
