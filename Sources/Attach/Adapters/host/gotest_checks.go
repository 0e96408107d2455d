package raft

// These functions repeat StepChecker. A test includes only the one that checks the violated rule.

// zzCheckTerm requires that a term never decreases, and that a restart keeps any term in which the
// node has voted, accepted entries, or led, along with its vote (Figure 2).
func zzCheckTerm(c *zzCluster, s *zzStep) {
	term, promise, campaign := s.after.term, zzNote{"promise", s.node, 0}, zzNote{"campaign", s.node, 0}
	for _, vote := range s.votes {
		c.raise(promise, vote.term)
	}
	for _, m := range s.sent {
		accepts := m.kind == "AppendEntriesReply" && m.ok && m.request.term == term
		if accepts || m.kind == "AppendEntries" && c.leaders[m.term] == s.node {
			c.raise(promise, m.requestTerm)
		} else if s.campaign != nil {
			c.raise(campaign, term)
		}
	}
	if term < s.before.term && !s.isRestart {
		c.failf("the term of n%d goes back from %d to %d", s.node, s.before.term, term)
	} else if term < s.before.term && term < c.notes[promise] {
		c.failf("n%d restarts in term %d, but it voted, accepted entries, or led in term %d", s.node, term, c.notes[promise])
	} else if term < s.before.term && term < c.notes[campaign] {
		c.reportf(true, "n%d restarts in term %d, but it campaigned in term %d", s.node, term, c.notes[campaign])
	}
	granted := c.notes[zzNote{"vote", s.node, term}]
	if s.isRestart && term == s.before.term && granted != 0 && s.before.vote == granted && s.after.vote != granted {
		c.reportf(true, "n%d restarts without its vote of term %d", s.node, term)
	}
}

// zzCheckSender requires that only the winner of a term's election sends AppendEntries in that term
// (Figure 2). It may have stepped down again before its first Ready.
func zzCheckSender(c *zzCluster, s *zzStep) {
	for _, m := range s.sent {
		leads := c.leaders[m.term] == s.node || s.after.role == "leader" && s.after.term == m.term
		if m.kind == "AppendEntries" && m.term > 0 && !leads && c.voteCount(s.node, m.term) < c.majority {
			c.failf("n%d sends AppendEntries in term %d, which it hasn't won", s.node, m.term)
		}
	}
}

// zzCheckMatchIndex requires that a leader's matchIndex for a follower covers only what that follower
// has acknowledged in this term, and has stored (Figure 2).
func zzCheckMatchIndex(c *zzCluster, s *zzStep) {
	// Any reply may tell the leader how much of its log the sender shares.
	share := func(id, term uint64, own, leaders *zzState) {
		index := own.lastIndex()
		for index > leaders.lastIndex() || index > own.base.index && !leaders.holds(own.entry(index)) {
			index--
		}
		c.raise(zzNote{"acknowledged", id, term}, index)
	}
	for _, m := range s.received {
		if m.kind == "RequestVoteReply" {
			share(m.from, m.term, c.states[m.from], &s.before)
		}
	}
	for _, m := range s.sent {
		if m.kind == "AppendEntries" {
			c.raise(zzNote{"append", s.node, 0}, m.term)
		} else if m.kind == "AppendEntriesReply" || m.kind == "HeartbeatReply" || m.isUnknown {
			share(s.node, s.after.term, &s.after, c.states[m.to])
			// Within a batch, the reply may belong to its own term or to the node's latest.
			for _, term := range []uint64{m.requestTerm, s.after.term} {
				acknowledged, stored := zzNote{"acknowledged", s.node, term}, zzNote{"stored", s.node, term}
				if !m.ok && !m.isUnknown || term != m.requestTerm && m.request.kind != "" {
					continue
				} else if m.kind == "AppendEntriesReply" {
					c.raise(acknowledged, m.index)
				}
				if m.request.kind == "AppendEntries" || m.request.kind == "InstallSnapshot" {
					c.raise(acknowledged, m.request.index+m.request.count)
				} else if m.kind != "AppendEntriesReply" && term != s.after.term {
					c.raise(acknowledged, 1<<62)
				}
				c.raise(stored, s.after.lastIndex())
				if term != s.after.term || m.request.kind == "InstallSnapshot" {
					c.raise(stored, 1<<62) // Its log in that term is unknown, or it installs the snapshot later.
				}
			}
		}
	}
	isInUse := c.notes[zzNote{"append", s.node, 0}] == s.after.term || s.after.commit > s.before.commit
	for i := 0; i < len(s.after.match) && isInUse && (s.hasChanged || len(s.sent) > 0); i++ {
		id, match := uint64(i+1), uint64(s.after.match[i])
		isHarmless := match <= s.before.commit || c.committed[match].index != 0
		stored, hasReplied := c.notes[zzNote{"stored", id, s.after.term}]
		if counts := id != s.node && match > c.setup.base; counts && match > c.notes[zzNote{"acknowledged", id, s.after.term}] {
			c.reportf(isHarmless, "n%d's matchIndex for n%d is %d, which n%d hasn't acknowledged in term %d",
				s.node, id, match, id, s.after.term)
		} else if counts && hasReplied && match > stored && match > c.states[id].lastIndex() {
			c.reportf(isHarmless, "n%d acknowledged index %d, but its log ended at index %d", id, match, stored)
		}
	}
}

// zzCheckAcknowledgment requires that a follower has the entries that it acknowledges (Figure 2).
func zzCheckAcknowledgment(c *zzCluster, s *zzStep) {
	request, _ := s.answers("AppendEntries")
	for _, reply := range s.sent {
		if request == nil || reply.kind != "AppendEntriesReply" || !reply.ok || request.term != s.after.term {
			continue
		}
		leader, index := c.states[request.from], request.index+request.count
		if reply.index < index {
			index = reply.index
		}
		isKnown := leader.term == request.term && leader.termAt(index) != 0
		isNew := index > request.index && index > s.after.base.index
		own := s.after.termAt(index)
		isPartlyAppended := s.before.lastIndex() < s.after.lastIndex() && s.after.lastIndex() < index
		if isKnown && isNew && !isPartlyAppended && own != leader.termAt(index) && own == s.before.termAt(index) {
			hasMatched := request.index == s.before.base.index ||
				request.index > s.before.base.index && s.before.termAt(request.index) == request.logTerm
			c.reportf(!hasMatched || c.committed[index].index != 0,
				"n%d acknowledges the entry at index %d, which it doesn't have", s.node, index)
		}
	}
}

// zzCheckOneVote requires that a node votes for at most one candidate in a term (section 5.2).
func zzCheckOneVote(c *zzCluster, s *zzStep) {
	term, votes, ownVote := s.after.term, s.votes, zzNote{"own vote", s.node, 0}
	if term < s.before.term {
		delete(c.notes, ownVote)
	} else if s.isRestart && term == s.before.term && s.before.vote != 0 && s.after.vote == 0 {
		c.notes[zzNote{"lost vote", s.node, term}] = 1
	}
	if s.campaign != nil && s.after.role == "candidate" && s.after.vote == s.node {
		c.notes[ownVote] = term
		votes = append(votes, zzVote{term, s.node, c.notes[zzNote{"vote", s.node, term}]})
	}
	for _, vote := range votes {
		// A second vote is harmless if it elects nobody who would not lead without it.
		first := vote.earlier
		isHarmless := first == 0 || c.leaders[vote.term] == vote.candidate && vote.candidate != s.node
		if first == 0 && c.notes[ownVote] == vote.term {
			first = s.node
		}
		if first != 0 && first != vote.candidate {
			c.reportf(isHarmless && c.notes[zzNote{"lost vote", s.node, vote.term}] == 0,
				"n%d votes for both n%d and n%d in term %d", s.node, first, vote.candidate, vote.term)
		}
	}
}

// zzCheckGrant requires that a RequestVote names the candidate's last entry, and gets a vote only if
// its term is current and that log is at least as up-to-date as the voter's (sections 5.1 and 5.4.1).
func zzCheckGrant(c *zzCluster, s *zzStep) {
	own, last := s.before.entry(s.before.lastIndex()), s.after.entry(s.after.lastIndex())
	isFirst := len(s.received) <= 1 && (s.before.role != "candidate" || s.before.term != s.after.term)
	if m := s.campaign; m != nil && isFirst && s.after.role == "candidate" && (m.index != last.index || m.logTerm != last.term) {
		c.reportf(true, "n%d asks for votes with index %d of term %d, but its log ends with index %d of term %d",
			s.node, m.index, m.logTerm, last.index, last.term)
	}
	m, ok := s.answers("RequestVote")
	if !ok || len(s.votes) == 0 || s.votes[0].earlier != 0 {
		return
	} else if m.term < s.before.term {
		c.failf("n%d is in term %d, but votes for n%d in term %d", s.node, s.before.term, m.from, m.term)
	}
	var theirs *zzEntry
	for _, step := range c.steps {
		last, asks := step.after.entry(step.after.lastIndex()), step.campaign != nil && step.after.term == m.term
		if step.node == m.from && theirs != nil && (step.after.term < m.term || asks && last != *theirs) {
			return // The vote may be for any of the logs that the candidate had in this term.
		} else if step.node == m.from && asks && len(step.received) <= 1 {
			theirs = &last
		}
	}
	if theirs != nil && own.term < m.term && (theirs.term < own.term || theirs.term == own.term && theirs.index < own.index) {
		c.failf("n%d votes for n%d, whose log ends with index %d of term %d; its own ends with index %d of term %d",
			s.node, m.from, theirs.index, theirs.term, own.index, own.term)
	}
}

// zzCheckElection requires that a new leader is the only one of its term, has the votes of a majority
// in that term, and has all entries that were committed in earlier terms (sections 5.2 and 5.4).
func zzCheckElection(c *zzCluster, s *zzStep) {
	if term := s.after.term; s.after.role != "leader" || c.leaders[term] == s.node {
		return
	} else if other := c.leaders[term]; other != 0 {
		c.failf("n%d and n%d both lead term %d", other, s.node, term)
	} else if count := c.voteCount(s.node, term); count < c.majority {
		c.failf("n%d leads term %d, but only %d of %d nodes have voted for it in that term", s.node, term, count, len(c.ids))
	}
	for index, entry := range c.committed {
		if entry.inTerm < s.after.term && !s.after.holds(entry.zzEntry) {
			c.failf("n%d leads term %d without the committed entry at index %d", s.node, s.after.term, index)
		}
	}
}

// zzCheckAppend requires that an AppendEntries has an effect only if its term is current and the
// log has the entry before the new ones (sections 5.1 and 5.3).
func zzCheckAppend(c *zzCluster, s *zzStep) {
	m, ok := s.answers("AppendEntries")
	hasEffect := s.after.commit > s.before.commit || s.after.lastIndex() != s.before.lastIndex() || s.firstLost() != 0
	hasEffect = hasEffect && m != nil && m.term > 0 && s.before.role != "leader"
	if hasEffect && m.term < s.before.term {
		c.failf("n%d is in term %d, but obeys an AppendEntries of term %d", s.node, s.before.term, m.term)
	}
	for i := 0; hasEffect && ok && i < len(c.steps); i++ {
		// Unless some log has had the entry, the message may use these fields differently.
		isReal := m.logTerm != 0 && c.steps[i].after.termAt(m.index) == m.logTerm
		if isReal && m.index > s.before.base.index && s.before.termAt(m.index) != m.logTerm {
			c.failf("n%d accepts entries after index %d of term %d, which it doesn't have", s.node, m.index, m.logTerm)
		}
	}
}

// zzCheckOldTerm requires that a leader doesn't step down for a request from an earlier term
// (section 5.1).
func zzCheckOldTerm(c *zzCluster, s *zzStep) {
	stepsDown := s.before.role == "leader" && s.after.role != "leader" && s.after.term == s.before.term
	for _, kind := range []string{"AppendEntries", "Heartbeat", "InstallSnapshot", "RequestVote"} {
		if m, _ := s.answers(kind); stepsDown && m != nil && m.term > 0 && m.term < s.before.term {
			c.failf("n%d leads term %d, but steps down for a request of term %d", s.node, s.before.term, m.term)
		}
	}
}

// zzCheckCandidate requires that a candidate steps down when it hears from the leader of its term
// (section 5.2).
func zzCheckCandidate(c *zzCluster, s *zzStep) {
	staysCandidate := s.before.role == "candidate" && s.after.role == "candidate"
	for _, kind := range []string{"AppendEntries", "Heartbeat"} {
		isHandled := len(s.sent) > 0 || kind == "Heartbeat"
		if m, _ := s.answers(kind); staysCandidate && m != nil && m.term == s.after.term && isHandled {
			c.reportf(true, "n%d hears from the leader of term %d, but stays a candidate", s.node, m.term)
		}
	}
}

// zzCheckSnapshot requires that a snapshot replaces all of a log that conflicts with it (Figure 13).
func zzCheckSnapshot(c *zzCluster, s *zzStep) {
	last := s.after.base
	own, next := s.before.termAt(last.index), s.after.termAt(last.index+1)
	keepsNext := next != 0 && next == s.before.termAt(last.index+1)
	if m, _ := s.answers("InstallSnapshot"); m != nil && own != 0 && own != last.term && keepsNext {
		c.reportf(true, "n%d keeps the entries after snapshot %d, which conflicts with its log", s.node, last.index)
	}
}

// zzCheckDeletion requires that a node deletes only entries that conflict with the leader's
// (section 5.3). A committed entry never does, and neither does one of the current term.
func zzCheckDeletion(c *zzCluster, s *zzStep) {
	index, term, m := s.firstLost(), s.after.term, zzFlight{}
	if len(s.received) > 0 {
		m = s.received[len(s.received)-1]
	}
	known := c.committed[index]
	wasHeld := known.index != 0 && s.before.holds(known.zzEntry)
	// The leader of an earlier term may still overwrite an entry that was committed later.
	isCommitted := wasHeld && (index <= s.before.commit || known.inTerm <= s.before.term ||
		known.inTerm <= term && len(s.received) <= 1)
	isCurrent := s.before.termAt(s.before.lastIndex()) == term && m.term <= term &&
		(c.leaders[term] != 0 || m.kind == "InstallSnapshot" && len(s.after.log) == 0)
	if s.isRestart && wasHeld && c.holderCount(known.zzEntry) < c.majority {
		c.failf("n%d restarts without the committed entry at index %d, which no majority has now", s.node, index)
	} else if !s.isRestart && index != 0 && (isCommitted || isCurrent || s.staysLeader) {
		c.failf("n%d deletes the entries from index %d on, which don't conflict with the leader's log", s.node, index)
	}
}

// zzCheckLogMatching requires that an index and a term identify one command and one entry before
// it (section 5.3).
func zzCheckLogMatching(c *zzCluster, s *zzStep) {
	for _, entry := range s.after.log {
		previous, isNew := s.after.entry(entry.index-1), entry.index <= s.before.base.index || !s.before.holds(entry)
		for i := 0; isNew && i < len(c.steps); i++ {
			if other := &c.steps[i].after; other.termAt(entry.index) == entry.term &&
				(other.entry(entry.index) != entry || other.entry(previous.index).term != previous.term) {
				c.failf("n%d and n%d both have index %d of term %d, but their logs differ up to there",
					s.node, c.steps[i].node, entry.index, entry.term)
			}
		}
	}
}

// zzCheckCommit requires that commitIndex never decreases while a node runs, and that it covers only
// entries that the node has, that a majority has, and that its leader has (section 5.3).
func zzCheckCommit(c *zzCluster, s *zzStep) {
	if !s.isRestart && s.after.commit < s.before.commit {
		c.reportf(true, "the commitIndex of n%d goes back from %d to %d", s.node, s.before.commit, s.after.commit)
	} else if last := s.after.lastIndex(); s.after.commit > last && (s.isRestart || s.after.commit > s.before.commit) {
		c.failf("n%d commits index %d, but its saved log ends at index %d", s.node, s.after.commit, last)
	}
	leader := c.states[c.leaders[s.after.term]]
	for _, entry := range s.newlyCommitted() {
		known, isKnown := c.committed[entry.index]
		isRefuted := leader != nil && leader.term == s.after.term && leader.termAt(entry.index) != 0 &&
			leader.termAt(entry.index) != entry.term
		if isRefuted || isKnown && known.term != entry.term {
			c.failf("n%d commits index %d of term %d, which isn't the leader's entry", s.node, entry.index, entry.term)
		} else if !isKnown && c.holderCount(entry) < c.majority {
			c.failf("n%d commits the entry at index %d, which no majority has", s.node, entry.index)
		}
	}
}

// zzCheckCommitTerm requires that a leader commits an entry of an earlier term by counting replicas
// only if every server stores it, or a majority acknowledged it to this leader in the entry's own term
// (section 5.4.2).
func zzCheckCommitTerm(c *zzCluster, s *zzStep) {
	index, term := s.after.commit, s.after.termAt(s.after.commit)
	isNew := index > s.before.commit && c.committed[index].index == 0
	if !s.staysLeader || !isNew || term == 0 || term >= s.after.term || c.holderCount(s.after.entry(index)) == len(c.ids) {
		return
	}
	acknowledgers := map[uint64]bool{s.node: true}
	for _, step := range c.steps {
		for _, m := range step.received {
			hasEntries := m.request.kind == "AppendEntries" || m.request.kind == "InstallSnapshot"
			covers := m.index >= index || hasEntries && m.request.index+m.request.count >= index
			if m.kind == "AppendEntriesReply" && m.ok && m.requestTerm == term && m.term <= term && covers {
				acknowledgers[m.from] = true
			}
		}
	}
	if c.leaders[term] != s.node || len(acknowledgers) < c.majority {
		c.failf("n%d leads term %d, but commits index %d of term %d", s.node, s.after.term, index, term)
	}
}

// zzCheckApplying requires that every node applies the same entries, each once and in order
// (section 5.4.3).
func zzCheckApplying(c *zzCluster, s *zzStep) {
	applied, restored := zzNote{"applied", s.node, 0}, zzNote{"restored", s.node, 0}
	c.raise(applied, c.setup.base)
	if s.isRestart {
		c.notes[applied], c.notes[restored] = s.before.applied, s.before.applied
	}
	if index := s.snapshot.index; index != 0 && index < c.notes[applied] {
		c.failf("n%d installs a snapshot at index %d after applying index %d", s.node, index, c.notes[applied])
	}
	c.raise(applied, s.snapshot.index)
	for _, entry := range s.committed {
		if entry.index != c.notes[applied]+1 {
			c.reportf(entry.index <= c.notes[restored], "n%d applies index %d after index %d", s.node, entry.index, c.notes[applied])
		}
		known, isKnown := c.committed[entry.index]
		if isKnown && known.data != entry.data || !isKnown && entry.index <= s.after.commit && !s.after.holds(entry) {
			c.failf("n%d applies %q at index %d, which isn't the command that is committed there", s.node, entry.data, entry.index)
		}
		c.raise(applied, entry.index)
	}
}

// zzCheckSnapshotReply fails if the reply to a snapshot acknowledges an entry that the node lacks.
func zzCheckSnapshotReply(c *zzCluster, s *zzStep) {
	request, _ := s.answers("InstallSnapshot")
	for _, reply := range s.sent {
		isAccepted := request != nil && reply.kind == "AppendEntriesReply" && reply.ok && request.term == s.after.term
		if isAccepted && reply.index > request.index && reply.index > s.after.lastIndex() {
			c.reportf(false, "n%d acknowledges the entry at index %d, which it doesn't have", s.node, reply.index)
		}
	}
}
