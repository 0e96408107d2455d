package raftstore

import (
	"fmt"
	"os"
	"runtime"
	"strings"

	zzbadger "raftarium/badger"
	zzconfig "raftarium/lab/kv/config"
	zzmessage "raftarium/lab/kv/raftstore/message"
	zzsnap "raftarium/lab/kv/raftstore/snap"
	zzengine "raftarium/lab/kv/util/engine_util"
	zzmetapb "raftarium/lab/proto/pkg/metapb"
	zzprotocol "raftarium/shared/protocol"
)

// zzNode is a server. Its own fields survive a restart.
type zzNode struct {
	id, count, logLimit int
	isStrict            bool
	engines             *zzengine.Engines
	disk                zzDisk
	// The folder for snapshot files, which is created when it is first needed.
	folder         string
	hasFolder      bool
	hasWrittenData bool
	// The client's command in each entry. Solutions encode entries differently, so we never decode one.
	commands map[zzPosition]int64
	*zzLife
	zzStep
}

// zzLife is what a restart loses.
type zzLife struct {
	isDown     bool
	store      *Raftstore
	peer       *peer
	raftWorker *zzThread
	zzTasks
	isInBatch   bool   // whether HandleRaftReady has yet to finish for the latest message
	hasSnapshot bool   // whether that batch has one
	received    uint64 // the index of the last snapshot that the region worker was given
	applied     uint64
	last        uint64 // of the log in memory
	handed      zzHanded
	wasLeader   bool
	crashIn     int // which of the next writes does not happen; 0 for none
	calls       []zzCall
	reported    zzprotocol.Store
}

var zzNodeCount int

func zzNewNode(request *zzprotocol.Request) *zzNode {
	zzNodeCount++
	n := &zzNode{
		id: request.Node, count: request.Nodes, logLimit: request.SnapshotEvery, isStrict: request.Strict,
		engines:  zzengine.NewEngines(new(zzbadger.DB), new(zzbadger.DB), "", ""),
		disk:     zzDisk{terms: map[uint64]uint64{}},
		folder:   fmt.Sprint("snapshots-", os.Getpid(), "-", zzNodeCount),
		commands: map[zzPosition]int64{},
	}
	n.engines.Kv.BeforeWrite = func(writes []*zzbadger.Item) { n.write("kv", writes) }
	n.engines.Raft.BeforeWrite = func(writes []*zzbadger.Item) { n.write("raft", writes) }
	return n
}

func (n *zzNode) bootstrap() {
	region := &zzmetapb.Region{Id: zzRegion, RegionEpoch: zzEpoch()}
	for id := uint64(1); id <= uint64(n.count); id++ {
		region.Peers = append(region.Peers, &zzmetapb.Peer{Id: id, StoreId: id})
	}
	zzMust(BootstrapStore(n.engines, 1, uint64(n.id)))
	zzMust(PrepareBootstrapCluster(n.engines, region))
	zzMust(ClearPrepareBootstrapState(n.engines))
}

func zzEpoch() *zzmetapb.RegionEpoch { return &zzmetapb.RegionEpoch{Version: 1, ConfVer: 1} }

func (n *zzNode) boot(isNew bool) {
	n.stop()
	n.zzLife = &zzLife{raftWorker: zzNewThread(), zzTasks: zzNewTasks()}
	config := zzconfig.NewTestConfig()
	if n.logLimit > 0 {
		config.RaftLogGcCountLimit = uint64(n.logLimit)
	}
	// CreateRaftstore would allocate and clear 3 MB of channel buffers.
	routes := &router{peerSender: make(chan zzmessage.Msg, 64), storeSender: make(chan zzmessage.Msg, 8)}
	n.store = &Raftstore{router: routes, ctx: &GlobalContext{
		cfg: config, engine: n.engines, store: &zzmetapb.Store{Id: uint64(n.id)}, storeMeta: newStoreMeta(),
		snapMgr: zzsnap.NewSnapManager(n.folder), router: routes, trans: zzTransport{n, n.zzLife},
		regionTaskSender: n.regionQueue, raftLogGCTaskSender: n.gcQueue, schedulerTaskSender: n.ignored,
		splitCheckTaskSender: n.ignored, tickDriverSender: make(chan uint64, 8),
	}}
	n.call(func() {
		if isNew {
			n.bootstrap()
		}
		n.handed = n.disk.handed()
		peers, err := n.store.loadPeers()
		if err != nil { // The lab's cluster panics too.
			n.fail("panic", "the store can't start, because loadPeers returned an error: "+err.Error(), nil)
			return
		}
		if len(peers) != 1 {
			n.fail("invalid", fmt.Sprint("loadPeers finds ", len(peers), " regions in the kv engine"), nil)
			return
		}
		n.peer = peers[0]
		routes.register(n.peer)
	})
	n.turn(&zzmessage.Msg{Type: zzmessage.MsgTypeStart}, false)
}

func (n *zzNode) stop() {
	if n.zzLife != nil {
		n.isDown = true
		n.raftWorker.end()
		n.regionWorker.end()
	}
}

// turn is one turn of the raft worker's loop. With hasMore, the next message joins this batch.
// The message is nil if the transport has dropped it.
func (n *zzNode) turn(message *zzmessage.Msg, hasMore bool) {
	if len(n.answer.Problems) > 0 {
		return
	}
	life := n.zzLife
	life.isInBatch = true
	n.call(func() {
		if message != nil {
			message.RegionID = zzRegion
			newPeerMsgHandler(life.peer, life.store.ctx).HandleMsg(*message)
		}
		if hasMore {
			return
		}
		for own := life.store.router.peerSender; len(own) > 0; {
			newPeerMsgHandler(life.peer, life.store.ctx).HandleMsg(<-own)
		}
		newPeerMsgHandler(life.peer, life.store.ctx).HandleRaftReady()
		life.isInBatch, life.hasSnapshot = false, false
	})
}

// call runs code on the raft worker until it ends, or waits for the region worker.
func (n *zzNode) call(body func()) {
	n.raftWorker.start(body)
	n.awaitRaftWorker()
}

func (n *zzNode) awaitRaftWorker() {
	stack := n.raftWorker.wait(n.hasRegionTask)
	if stack != "" && !n.hasRegionTask() {
		if zzApplyWorker != "" && !n.hasWrittenData && !n.hasSnapshot {
			n.refuseApplyWorker()
		} else if strings.Contains(stack, "(nil chan)") {
			n.refuseIfUnset(zzLocations(stack))
		}
		n.fail("deadlock", "the raft worker waits, and no task of the region worker can end that", zzLocations(stack))
	}
	n.takeProblem(n.raftWorker)
}

func (n *zzNode) isWaiting() bool { return n.zzLife != nil && !n.isDown && n.raftWorker.isBusy() }

func (n *zzNode) takeProblem(thread *zzThread) {
	if !n.isDown {
		n.takePanic(thread.problem)
	}
}

// takePanic makes a panic a finding, unless its stack has no line of the checkout.
func (n *zzNode) takePanic(problem *zzprotocol.Problem) {
	if problem == nil {
		return
	}
	if len(problem.Where) == 0 && len(n.answer.Problems) == 0 {
		n.refuse("the adapter failed outside your code (" + problem.Message + ")")
	} else if strings.Contains(problem.Message, "nil pointer") || strings.Contains(problem.Message, "nil map") {
		n.refuseIfUnset(problem.Where)
	}
	n.fail(problem.Kind, problem.Message, problem.Where)
}

func (n *zzNode) fail(kind, message string, where []string) {
	if len(n.answer.Problems) == 0 {
		n.answer.Problems = []zzprotocol.Problem{{Kind: kind, Message: message, Where: where}}
	}
}

// write is called before each atomic write. A crash ends the goroutine there. Its deferred calls still
// run, so whatever they write, send or answer is discarded.
func (n *zzNode) write(engine string, writes []*zzbadger.Item) {
	// The skeleton cannot finish installing a snapshot after a restart.
	if n.crashIn > 0 && !n.hasSnapshot && !n.hasSnapshotToApply() {
		n.crashIn--
		n.isDown = n.crashIn == 0
	}
	if n.isDown {
		runtime.Goexit()
	}
	for _, item := range writes {
		description, err := n.disk.take(engine, item)
		if err != nil {
			// The checks judge the disk only after the Ready, by when the record may be right.
			fmt.Fprintln(os.Stderr, "The value of", strings.Fields(description)[0], "can't be decoded:", err)
		}
		isData := strings.HasPrefix(description, "data:")
		n.hasWrittenData = n.hasWrittenData || isData
		if isData && !n.raftWorker.isBusy() && !n.regionWorker.isBusy() {
			zzCurrent.refuse("a worker of its own applies entries after HandleRaftReady has returned")
		}
		zzprotocol.Note("save", 0, strings.SplitN(description, " ", 2)[0])
		n.report.Writes = append(n.report.Writes, engine+" "+description)
	}
}

func zzMust(err error) {
	if err != nil {
		panic(err)
	}
}
