package raftstore

// The region worker and the log GC worker. They run one task at a time, when Raftarium says so.

import (
	"strings"

	zzrunner "raftarium/lab/kv/raftstore/runner"
	zzworker "raftarium/lab/kv/util/worker"
	zzpb "raftarium/pb"
	zzprotocol "raftarium/shared/protocol"
)

type zzTasks struct {
	regionQueue, gcQueue, ignored chan zzworker.Task
	regionTasks, gcTasks          []zzworker.Task
	regionWorker                  *zzThread // nil until its first task
	blockedAt                     []string  // where the region worker waits, if it does
	blockedSteps                  int       // for how long another task has waited behind it
}

func zzNewTasks() zzTasks {
	return zzTasks{
		regionQueue: make(chan zzworker.Task, 128), gcQueue: make(chan zzworker.Task, 128),
		ignored: make(chan zzworker.Task, 128),
	}
}

// collect empties the channels that the raft worker writes to.
func (n *zzNode) collect() {
	for len(n.regionQueue) > 0 {
		task := <-n.regionQueue
		if apply, ok := task.(*zzrunner.RegionTaskApply); ok {
			n.received = apply.SnapMeta.GetIndex()
		}
		n.regionTasks = append(n.regionTasks, task)
	}
	for len(n.gcQueue) > 0 {
		n.gcTasks = append(n.gcTasks, <-n.gcQueue)
	}
	for len(n.ignored) > 0 {
		<-n.ignored
	}
	for ticks := n.store.ctx.tickDriverSender; len(ticks) > 0; {
		<-ticks
	}
}

func (n *zzNode) hasRegionTask() bool {
	n.collect()
	return len(n.regionTasks) > 0 && !n.regionWorker.isBusy()
}

func (n *zzNode) hasSnapshotToApply() bool {
	n.collect()
	for _, task := range n.regionTasks {
		if zzTaskName(task) == "apply" {
			return true
		}
	}
	return n.regionWorker.isBusy()
}

func zzTaskName(task zzworker.Task) string {
	switch task.(type) {
	case *zzrunner.RegionTaskGen:
		return "generate"
	case *zzrunner.RegionTaskApply:
		return "apply"
	}
	return "clear"
}

// taskNames lists the tasks that can run.
func (n *zzNode) taskNames() (names []string) {
	if n.hasRegionTask() {
		for _, task := range n.regionTasks {
			names = append(names, zzTaskName(task))
		}
	} else if len(n.regionTasks) > 0 {
		// Some solutions read the notifier only in a later Ready.
		n.blockedSteps++
		if n.blockedSteps > 50 {
			n.failRegionWorker()
		}
	}
	for range n.gcTasks {
		names = append(names, "gc")
	}
	return names
}

func (n *zzNode) failRegionWorker() {
	n.fail("deadlock", "the region worker can't report that it has applied a snapshot, because the "+
		"Notifier that ApplySnapshot gave it is nil or is never read", n.blockedAt)
}

// runTask runs the next task, and lets the raft worker go on if it has waited for that.
func (n *zzNode) runTask() bool {
	wasWaiting := n.isWaiting()
	switch {
	case len(n.answer.Problems) > 0:
		return false
	case n.hasRegionTask():
		n.runRegionTask()
	case len(n.gcTasks) > 0 && !wasWaiting:
		task := n.gcTasks[0]
		n.gcTasks, n.report.Ran = n.gcTasks[1:], &zzprotocol.Task{Name: "gc"}
		n.call(func() { zzrunner.NewRaftLogGCTaskHandler().Handle(task) })
	default:
		return false
	}
	if wasWaiting && len(n.answer.Problems) == 0 {
		n.awaitRaftWorker()
	}
	return true
}

func (n *zzNode) runRegionTask() {
	if n.regionWorker == nil {
		n.regionWorker = zzNewThread()
	}
	n.regionWorker.start(n.nextRegionTask())
	if stack := n.regionWorker.wait(func() bool { return true }); stack != "" {
		n.measure(n.report.Ran)
		n.blockedAt, n.blockedSteps = zzLocations(stack), 0
		if strings.Contains(stack, "(nil chan)") {
			n.failRegionWorker()
		}
	}
	n.takeProblem(n.regionWorker)
}

// nextRegionTask takes a task from the queue, and returns the function that runs it.
func (n *zzNode) nextRegionTask() func() {
	task := n.regionTasks[0]
	ran := &zzprotocol.Task{Name: zzTaskName(task)}
	n.regionTasks, n.report.Ran = n.regionTasks[1:], ran
	if apply, ok := task.(*zzrunner.RegionTaskApply); ok {
		ran.Index, ran.Term = apply.SnapMeta.GetIndex(), apply.SnapMeta.GetTerm()
	} else {
		ran.Index, ran.Term = n.disk.apply.AppliedIndex, n.disk.term(n.disk.apply.AppliedIndex)
	}
	n.createFolder()
	return func() {
		zzrunner.NewRegionTaskHandler(n.engines, n.store.ctx.snapMgr).Handle(task)
		n.measure(ran)
	}
}

func (n *zzNode) measure(snapshot *zzprotocol.Task) {
	pairs := zzReadAll(n.engines.Kv.NewTransaction(false))
	snapshot.Keys, snapshot.Bytes = len(pairs)/2, len(strings.Join(pairs, ""))
}

func (n *zzNode) createFolder() {
	if !n.hasFolder {
		n.hasFolder = true
		zzMust(n.store.ctx.snapMgr.Init())
	}
}

type zzSnapshot = zzpb.Snapshot

// Snapshot wraps the skeleton's method, which the build has renamed. That gives a finished snapshot
// only to the first follower that needs one, and the order of a map would decide who that is.
func (ps *PeerStorage) Snapshot() (zzSnapshot, error) {
	n := zzCurrent
	if n.snapshot != nil {
		return *n.snapshot, nil
	}
	// A solution that asks in a loop relies on the region worker running meanwhile.
	n.snapshotRequests++
	if n.snapshotRequests > 2*n.count && n.hasRegionTask() && !n.hasSnapshotToApply() {
		n.nextRegionTask()()
	}
	snapshot, err := ps.zzSnapshot()
	if err == nil {
		n.snapshot = &snapshot
	}
	return snapshot, err
}
