// The election handlers that go_test.py puts in place of the Go starter's empty ones.

package main

func (s *Server) onStart(saved Saved) {
	s.Role, s.CurrentTerm, s.VotedFor = Follower, saved.CurrentTerm, saved.VotedFor
	s.resetElectionTimer()
}

func (s *Server) onWake() {
	if s.Role == Leader {
		s.onHeartbeatTimeout()
	} else {
		s.onElectionTimeout()
	}
}

func (s *Server) onElectionTimeout() {
	if s.Role == Leader {
		return
	}
	s.Role, s.Leader, s.Votes = Candidate, None, nil
	s.setTermAndVote(s.CurrentTerm+1, s.id)
	s.resetElectionTimer()
	s.broadcast(RequestVote)
	s.countVote(s.id)
}

func (s *Server) onHeartbeatTimeout() {
	if s.Role == Leader {
		s.broadcast(AppendEntries)
		s.reply.WakeAt = s.now + s.settings.HeartbeatInterval
	}
}

func (s *Server) onMessage(m Message) {
	if m.Term > s.CurrentTerm {
		if s.Role == Leader {
			s.resetElectionTimer()
		}
		s.Role, s.Leader, s.Votes = Follower, None, nil
		s.setTermAndVote(m.Term, None)
	}
	current := m.Term == s.CurrentTerm
	switch m.Type {
	case RequestVote:
		grant := current && (s.VotedFor == None || s.VotedFor == m.From)
		if grant {
			s.setTermAndVote(m.Term, m.From)
			s.resetElectionTimer()
		}
		s.send(Message{Type: RequestVoteReply, To: m.From, Term: s.CurrentTerm, VoteGranted: grant})
	case RequestVoteReply:
		if current && m.VoteGranted && s.Role == Candidate {
			s.countVote(m.From)
		}
	case AppendEntries:
		if current {
			s.Role, s.Leader = Follower, m.From
			s.resetElectionTimer()
		}
		s.send(Message{Type: AppendEntriesReply, To: m.From, Term: s.CurrentTerm, Success: current})
	}
}

func (s *Server) setTermAndVote(term, vote int) {
	s.CurrentTerm, s.VotedFor = term, vote
	s.reply.Save = &Save{CurrentTerm: term, VotedFor: vote}
}

func (s *Server) resetElectionTimer() {
	low, high := s.settings.ElectionTimeoutMin, s.settings.ElectionTimeoutMax
	s.reply.WakeAt = s.now + low + s.random.Intn(high-low+1)
}

func (s *Server) broadcast(kind MessageType) {
	for _, peer := range s.voters {
		if peer != s.id {
			s.send(Message{Type: kind, To: peer, Term: s.CurrentTerm})
		}
	}
}

func (s *Server) countVote(voter int) {
	for _, counted := range s.Votes {
		if counted == voter {
			return
		}
	}
	s.Votes = append(s.Votes, voter)
	if 2*len(s.Votes) > len(s.voters) {
		s.Role, s.Leader = Leader, s.id
		s.onHeartbeatTimeout()
	}
}
