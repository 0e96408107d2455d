package raft

// A test includes only the one function of this file that checks the violated rule.

// zzCheckTerm requires that a term never decreases, and that a restart keeps any term in which the
// node has voted or accepted entries (Figure 2).
func zzCheckTerm(c *zzCluster, s *zzStep) {
	if !s.isRestart && s.after.term < s.before.term {
		c.failf("the term of n%d goes back from %d to %d", s.node, s.before.term, s.after.term)
	}
	if !s.isRestart {
		return
	}
	for _, earlier := range c.steps {
		for _, m := range earlier.messages {
			isPromise := m.kind == "AppendEntries" || m.ok && (m.kind == "RequestVoteReply" || m.kind == "AppendEntriesReply")
			if m.from == s.node && isPromise && m.term > s.after.term {
				c.failf("n%d restarts in term %d, but it sent %s in term %d", s.node, s.after.term, m.kind, m.term)
			}
		}
	}
}

// zzCheckCampaignSaved requires that a candidate saves its term before it asks for votes (Figure 2).
func zzCheckCampaignSaved(c *zzCluster, s *zzStep) {
	if s.isRestart && s.before.role == "candidate" && s.after.term < s.before.term {
		c.failf("n%d restarts in term %d, but it campaigned in term %d", s.node, s.after.term, s.before.term)
	}
}

// zzCheckRequestVote requires that a RequestVote names the candidate's last entry (section 5.4.1).
func zzCheckRequestVote(c *zzCluster, s *zzStep) {
	last := s.after.entry(s.after.lastIndex())
	for _, m := range s.messages {
		if m.kind == "RequestVote" && s.after.role == "candidate" && (m.index != last.index || m.logTerm != last.term) {
			c.failf("n%d asks for votes with index %d of term %d, but its log ends with index %d of term %d",
				s.node, m.index, m.logTerm, last.index, last.term)
		}
	}
}

// zzCheckSender requires that only the leader of a term sends AppendEntries in it (Figure 2).
func zzCheckSender(c *zzCluster, s *zzStep) {
	for _, m := range s.messages {
		leads := c.leaders[m.term] == s.node || s.after.role == "leader" && s.after.term == m.term
		if m.kind == "AppendEntries" && m.term > 0 && !leads {
			c.failf("n%d sends AppendEntries in term %d, which it doesn't lead", s.node, m.term)
		}
	}
}

// zzCheckAcknowledgment requires that a follower acknowledges only entries that it has (section 5.3).
func zzCheckAcknowledgment(c *zzCluster, s *zzStep) {
	for _, m := range s.messages {
		if m.kind == "AppendEntriesReply" && m.ok && m.term == s.after.term && m.index > s.after.lastIndex() {
			c.failf("n%d acknowledges index %d, but its log ends at index %d", s.node, m.index, s.after.lastIndex())
		}
	}
}

// zzCheckMatchIndex requires that a leader's matchIndex for a follower covers only what that follower
// had when it replied in this term (Figure 2).
func zzCheckMatchIndex(c *zzCluster, s *zzStep) {
	for i, match := range s.after.match {
		id, index := uint64(i+1), uint64(match)
		isKnown := id == s.node || index <= c.setup.base
		for j := len(c.steps) - 1; j >= 0 && !isKnown; j-- {
			if step := c.steps[j]; step.node == id && step.after.term == s.after.term {
				for _, m := range step.messages {
					isHeld := index <= s.after.lastIndex() && step.after.lastIndex() >= index &&
						(index <= s.after.base.index || step.after.holds(s.after.entry(index)))
					isKnown = isKnown || m.kind != "RequestVoteReply" && isHeld ||
						m.kind == "AppendEntriesReply" && m.ok && m.index >= index
				}
			}
		}
		if !isKnown {
			c.failf("n%d's matchIndex for n%d is %d, which n%d hasn't acknowledged in term %d",
				s.node, id, index, id, s.after.term)
		}
	}
}

// zzCheckOneVote requires that a node votes for at most one candidate in a term (section 5.2).
func zzCheckOneVote(c *zzCluster, s *zzStep) {
	if len(s.messages) == 0 {
		return
	}
	votes := map[uint64]uint64{}
	for _, step := range c.steps {
		for _, m := range step.messages {
			candidate, term := m.to, m.term
			if m.from != s.node {
				continue
			} else if m.kind == "RequestVote" {
				candidate = m.from
			} else if m.kind != "RequestVoteReply" || !m.ok {
				continue
			} else if request, _ := step.answers("RequestVote"); request != nil {
				term = request.term
			}
			if first := votes[term]; first != 0 && first != candidate {
				c.failf("n%d votes for both n%d and n%d in term %d", s.node, first, candidate, term)
			}
			votes[term] = candidate
		}
	}
}

// zzCheckVoteTerm requires that a node grants no vote for a term older than its own (section 5.1).
func zzCheckVoteTerm(c *zzCluster, s *zzStep) {
	if m, ok := s.answers("RequestVote"); ok && m.term < s.before.term {
		c.failf("n%d is in term %d, but votes for n%d in term %d", s.node, s.before.term, m.from, m.term)
	}
}

// zzCheckCandidateLog requires that a node votes only for a candidate whose log is at least as
// up-to-date as its own (section 5.4.1).
func zzCheckCandidateLog(c *zzCluster, s *zzStep) {
	m, ok := s.answers("RequestVote")
	own := s.before.entry(s.before.lastIndex())
	if !ok || own.term >= m.term {
		return
	}
	for _, step := range c.steps {
		if step.node != m.from || step.after.term != m.term {
			continue
		}
		theirs := step.after.entry(step.after.lastIndex())
		if theirs.term < own.term || theirs.term == own.term && theirs.index < own.index {
			c.failf("n%d votes for n%d, whose log ends with index %d of term %d; its own ends with index %d of term %d",
				s.node, m.from, theirs.index, theirs.term, own.index, own.term)
		}
		return
	}
}

// zzCheckElection requires that a leader has the votes of a majority in its own term, and that a
// term has only one leader (section 5.2).
func zzCheckElection(c *zzCluster, s *zzStep) {
	term := s.after.term
	if s.after.role != "leader" || c.leaders[term] == s.node {
		return
	} else if other := c.leaders[term]; other != 0 {
		c.failf("n%d and n%d both lead term %d", other, s.node, term)
	}
	voters := map[uint64]bool{s.node: true}
	for _, step := range c.steps {
		for _, m := range step.received {
			if m.kind == "RequestVoteReply" && m.to == s.node && m.ok && m.requestTerm == term {
				voters[m.from] = true
			}
		}
	}
	if 2*len(voters) <= len(c.ids) {
		c.failf("n%d leads term %d, but only %d of %d nodes have voted for it in that term",
			s.node, term, len(voters), len(c.ids))
	}
}

// zzCheckLeaderCompleteness requires that a leader has all entries that were committed in earlier
// terms (section 5.4).
func zzCheckLeaderCompleteness(c *zzCluster, s *zzStep) {
	for index, entry := range c.committed {
		if s.after.role == "leader" && entry.inTerm < s.after.term && !s.after.holds(entry.zzEntry) {
			c.failf("n%d leads term %d without the committed entry at index %d", s.node, s.after.term, index)
		}
	}
}

// zzCheckAppend requires that an AppendEntries has an effect only if its term is current and the
// log has the entry before the new ones (sections 5.1 and 5.3).
func zzCheckAppend(c *zzCluster, s *zzStep) {
	m, ok := s.answers("AppendEntries")
	last := s.after.entry(s.after.lastIndex())
	if m == nil || s.after.commit <= s.before.commit && last == s.before.entry(s.before.lastIndex()) {
		return
	}
	if m.term < s.before.term {
		c.failf("n%d is in term %d, but obeys an AppendEntries of term %d", s.node, s.before.term, m.term)
	}
	if ok && m.index > s.before.base.index && s.before.termAt(m.index) != m.logTerm {
		c.failf("n%d accepts entries after index %d of term %d, which it doesn't have", s.node, m.index, m.logTerm)
	}
}

// zzCheckDeletion requires that a node deletes only entries that conflict with the leader's
// (section 5.3). A committed entry never does, and neither does one of the current term.
func zzCheckDeletion(c *zzCluster, s *zzStep) {
	for _, entry := range s.before.log {
		if s.after.holds(entry) {
			continue
		}
		known := c.committed[entry.index]
		isCommitted := known.term == entry.term && (known.inTerm <= s.after.term || entry.index <= s.before.commit)
		staysLeader := s.before.role == "leader" && s.after.role == "leader" && s.before.term == s.after.term
		if s.isRestart && isCommitted && !c.majorityHolds(entry) ||
			!s.isRestart && (isCommitted || staysLeader || entry.term == s.after.term) {
			c.failf("n%d loses the entry at index %d of term %d, which doesn't conflict with the leader's log",
				s.node, entry.index, entry.term)
		}
	}
}

// zzCheckLogMatching requires that an index and a term identify one command and one entry before
// it (section 5.3).
func zzCheckLogMatching(c *zzCluster, s *zzStep) {
	for _, entry := range s.after.log {
		previous := s.after.entry(entry.index - 1)
		if s.before.termAt(entry.index) == entry.term && s.before.entry(entry.index) == entry {
			continue
		}
		for _, step := range c.steps {
			if other := &step.after; other.termAt(entry.index) == entry.term &&
				(other.entry(entry.index) != entry || other.entry(previous.index).term != previous.term) {
				c.failf("n%d and n%d both have index %d of term %d, but their logs differ up to there",
					s.node, step.node, entry.index, entry.term)
			}
		}
	}
}

// zzCheckCommitOrder requires that commitIndex never decreases while a node runs (Figure 2).
func zzCheckCommitOrder(c *zzCluster, s *zzStep) {
	if !s.isRestart && s.after.commit < s.before.commit {
		c.failf("the commitIndex of n%d goes back from %d to %d", s.node, s.before.commit, s.after.commit)
	}
}

// zzCheckCommit requires that a node commits only entries that it has, that a majority has, and
// that its leader has (section 5.3).
func zzCheckCommit(c *zzCluster, s *zzStep) {
	if last := s.after.lastIndex(); s.after.commit > last {
		c.failf("n%d commits index %d, but its log ends at index %d", s.node, s.after.commit, last)
	}
	leader := c.states[c.leaders[s.after.term]]
	for _, entry := range s.newlyCommitted() {
		known, isKnown := c.committed[entry.index]
		if isKnown && known.term != entry.term || leader != nil && leader.term == s.after.term && !leader.holds(entry) {
			c.failf("n%d commits index %d of term %d, which isn't the leader's entry", s.node, entry.index, entry.term)
		}
		if !isKnown && !c.majorityHolds(entry) {
			c.failf("n%d commits index %d of term %d, which no majority has", s.node, entry.index, entry.term)
		}
	}
}

// zzCheckCommitTerm requires that a leader commits only entries of its own term by counting
// replicas (section 5.4.2).
func zzCheckCommitTerm(c *zzCluster, s *zzStep) {
	_, isKnown := c.committed[s.after.commit]
	term := s.after.termAt(s.after.commit)
	if s.before.role == "leader" && s.after.role == "leader" && s.after.commit > s.before.commit &&
		!isKnown && term != 0 && term < s.after.term {
		c.failf("n%d leads term %d, but commits index %d of term %d", s.node, s.after.term, s.after.commit, term)
	}
}

// zzCheckApplying requires that every node applies the same entries, each once and in order
// (section 5.4.3).
func zzCheckApplying(c *zzCluster, s *zzStep) {
	applied := s.before.applied
	if s.snapshot.index != 0 {
		if s.snapshot.index < applied {
			c.failf("n%d installs a snapshot at index %d after applying index %d", s.node, s.snapshot.index, applied)
		}
		applied = s.snapshot.index
	}
	for _, entry := range s.committed {
		if entry.index != applied+1 {
			c.failf("n%d applies index %d after index %d", s.node, entry.index, applied)
		}
		if known, ok := c.committed[entry.index]; ok && known.data != entry.data {
			c.failf("n%d applies %q at index %d, but %q is committed there", s.node, entry.data, entry.index, known.data)
		}
		applied++
	}
}
