package raftstore

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"strconv"
	"strings"

	zzbadger "raftarium/badger"
	zzmeta "raftarium/lab/kv/raftstore/meta"
	zzserverpb "raftarium/lab/proto/pkg/raft_serverpb"
	zzpb "raftarium/pb"
	zzprotocol "raftarium/shared/protocol"
)

type zzPosition struct{ index, term uint64 }

// zzOwnCommand stands for an entry that the store has proposed by itself, which is CompactLog.
const zzOwnCommand = -1

// zzDisk follows the writes to both engines.
type zzDisk struct {
	local zzserverpb.RaftLocalState
	apply zzserverpb.RaftApplyState
	terms map[uint64]uint64 // of the entries, by their indexes
}

var (
	zzLogKey    = zzmeta.RaftLogKey(zzRegion, 0)
	zzLocalKey  = zzmeta.RaftStateKey(zzRegion)
	zzApplyKey  = zzmeta.ApplyStateKey(zzRegion)
	zzRegionKey = zzmeta.RegionStateKey(zzRegion)
)

// zzClientKey names a key in one of the column families as the protocol does: x, lock:x or write:x.
func zzClientKey(stored []byte) (key string, ok bool) {
	family, rest, ok := bytes.Cut(stored, []byte("_"))
	switch string(family) {
	case "default":
		return zzWord(rest), ok
	case "lock", "write":
		return string(family) + ":" + zzWord(rest), ok
	}
	return "", false
}

// zzNameRecord names a key as the protocol does.
func zzNameRecord(key []byte) string {
	clientKey, isClients := zzClientKey(key)
	switch prefix := len(zzLogKey) - 8; {
	case len(key) == len(zzLogKey) && bytes.HasPrefix(key, zzLogKey[:prefix]):
		return "entry:" + zzNumbers(binary.BigEndian.Uint64(key[prefix:]))
	case bytes.Equal(key, zzLocalKey):
		return "RaftLocalState"
	case bytes.Equal(key, zzApplyKey):
		return "RaftApplyState"
	case bytes.Equal(key, zzRegionKey):
		return "RegionLocalState"
	case isClients:
		return "data:" + clientKey
	}
	return fmt.Sprintf("other:%x", key)
}

// take notes one write, and describes its key and its value as the protocol does. It fails
// for a record that a restart could not read.
func (d *zzDisk) take(engine string, item *zzbadger.Item) (description string, err error) {
	key := item.Key()
	data, _ := item.Value()
	name, value := zzNameRecord(key), zzNumbers(uint64(len(data)))
	switch kind, _, _ := strings.Cut(name, ":"); kind {
	case "entry":
		var entry zzpb.Entry
		err = entry.Unmarshal(data)
		index := binary.BigEndian.Uint64(key[len(key)-8:])
		if engine == "raft" && item.IsDeleted() {
			delete(d.terms, index)
		} else if engine == "raft" {
			d.terms[index] = entry.Term
		}
		value = zzNumbers(entry.Term)
	case "RaftLocalState":
		var state zzserverpb.RaftLocalState
		err = state.Unmarshal(data)
		if engine == "raft" {
			d.local = state
		}
		hard := state.HardState
		value = zzNumbers(hard.GetTerm(), hard.GetVote(), hard.GetCommit(), state.LastIndex, state.LastTerm)
	case "RaftApplyState":
		var state zzserverpb.RaftApplyState
		err = state.Unmarshal(data)
		if engine == "kv" {
			d.apply = state
		}
		value = zzNumbers(state.AppliedIndex, state.TruncatedState.GetIndex(), state.TruncatedState.GetTerm())
	case "data":
		value = zzWord(data)
	}
	if item.IsDeleted() {
		return name, nil
	}
	return name + " " + value, err
}

func (d *zzDisk) term(index uint64) uint64 {
	if index == d.apply.TruncatedState.GetIndex() {
		return d.apply.TruncatedState.GetTerm()
	}
	return d.terms[index]
}

// log returns what a restart would load, up to the first entry that is missing.
func (d *zzDisk) log(commands map[zzPosition]int64) *zzprotocol.Log {
	base := d.apply.TruncatedState.GetIndex()
	log := &zzprotocol.Log{Base: int64(base), BaseTerm: zzprotocol.Known(int64(d.term(base)))}
	for index := base + 1; index <= d.local.LastIndex && d.terms[index] != 0; index++ {
		log.Terms = append(log.Terms, int64(d.terms[index]))
		log.Commands = append(log.Commands, commands[zzPosition{index, d.terms[index]}])
	}
	return log
}

// zzNumbers shows an unsigned number that has underflowed as a negative one.
func zzNumbers(numbers ...uint64) string {
	var text []byte
	for _, number := range numbers {
		text = strconv.AppendInt(append(text, ','), int64(number), 10)
	}
	return string(text[1:])
}

// zzWord makes a key or a value one word of ASCII.
func zzWord(data []byte) string {
	quoted := strconv.QuoteToASCII(string(data))
	if len(data) > 0 {
		quoted = quoted[1 : len(quoted)-1]
	}
	return strings.ReplaceAll(quoted, " ", `\x20`)
}

// zzReadAll returns the clients' keys, each followed by its value.
func zzReadAll(txn *zzbadger.Txn) (pairs []string) {
	keys := txn.NewIterator(zzbadger.DefaultIteratorOptions)
	defer keys.Close()
	for keys.Seek(nil); keys.Valid(); keys.Next() {
		if key, ok := zzClientKey(keys.Item().Key()); ok {
			value, _ := keys.Item().Value()
			pairs = append(pairs, key, zzWord(value))
		}
	}
	return pairs
}
