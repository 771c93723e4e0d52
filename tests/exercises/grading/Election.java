// The election handlers that java_test.py puts in place of the Java starter's empty ones.

final class Server {
  void onStart(Saved saved) {
    state.currentTerm = saved.currentTerm();
    state.votedFor = saved.votedFor();
    resetElectionTimer();
  }

  void onWake() {
    if (state.role == Role.LEADER) onHeartbeatTimeout();
    else onElectionTimeout();
  }

  void onElectionTimeout() {
    if (state.role == Role.LEADER) return;
    become(Role.CANDIDATE, NONE);
    setTermAndVote(state.currentTerm + 1, id);
    resetElectionTimer();
    broadcast(new RequestVote(state.currentTerm, 0, 0, false));
    countVote(id);
  }

  void onHeartbeatTimeout() {
    if (state.role != Role.LEADER) return;
    broadcast(new AppendEntries(state.currentTerm, 0, 0, List.of(), 0));
    reply.wakeAt = now + settings.heartbeatInterval();
  }

  void onMessage(int from, Message message) {
    if (message.term() > state.currentTerm) {
      if (state.role == Role.LEADER) resetElectionTimer();
      become(Role.FOLLOWER, NONE);
      setTermAndVote(message.term(), NONE);
    }
    boolean current = message.term() == state.currentTerm;
    if (message instanceof RequestVote) {
      boolean grant = current && (state.votedFor == NONE || state.votedFor == from);
      if (grant) {
        setTermAndVote(message.term(), from);
        resetElectionTimer();
      }
      send(from, new RequestVoteReply(state.currentTerm, grant));
    } else if (message instanceof RequestVoteReply vote) {
      if (current && vote.voteGranted() && state.role == Role.CANDIDATE) countVote(from);
    } else if (message instanceof AppendEntries) {
      if (current) {
        become(Role.FOLLOWER, from);
        resetElectionTimer();
      }
      send(from, new AppendEntriesReply(state.currentTerm, current, 0, 0, 0, 0));
    }
  }

  void become(Role role, int leader) {
    state.role = role;
    state.leader = leader;
    state.votes.clear();
  }

  void setTermAndVote(long term, int vote) {
    save().currentTerm = state.currentTerm = term;
    save().votedFor = state.votedFor = vote;
  }

  void resetElectionTimer() {
    reply.wakeAt =
        now + random.nextInt(settings.electionTimeoutMin(), settings.electionTimeoutMax() + 1);
  }

  void broadcast(Message message) {
    for (int peer : voters) {
      if (peer != id) send(peer, message);
    }
  }

  void countVote(int voter) {
    state.votes.add(voter);
    if (2 * state.votes.size() > voters.size()) {
      become(Role.LEADER, id);
      onHeartbeatTimeout();
    }
  }
}
