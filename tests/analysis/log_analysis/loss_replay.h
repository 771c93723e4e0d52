#pragma once
// Plays each "can be lost" on chapter 4's program, as it is before the no-op is added. A scenario
// has one batch size, but a delayed request may need a larger one than the rest of its run. So this
// drives the servers itself. It sends only messages that they wrote.

#include <gtest/gtest.h>

#include <map>
#include <utility>
#include <vector>

#include "analysis/log_analysis/analysis.h"
#include "sim/plain_host/switchable/before_no_op.h"

namespace raft::log_analysis {

class PlainCluster {
 public:
  explicit PlainCluster(std::size_t size) {
    std::set<unsigned> ids;
    for (unsigned id = 0; id < size; ++id) ids.insert(id);
    for (const unsigned id : ids) servers_.emplace_back(id, ids, id + 1);
  }

  std::vector<Log> logs() const {
    std::vector<Log> result(servers_.size());
    for (const Node& node : servers_) {
      for (std::size_t i = 1; i < node.log.size(); ++i) result[node.id].push_back(node.log[i].term);
    }
    return result;
  }

  void play(const Leadership& step) {
    Node& leader = servers_[step.leader];
    while (leader.current_term < step.term) leader.start_election();
    for (const Server voter : step.voters) exchange(last_message(leader, voter));
    ASSERT_EQ(leader.role, plain_before_no_op::Role::leader);
    ASSERT_EQ(leader.current_term, step.term);
    for (std::size_t i = 0; i < step.appended(); ++i) leader.propose("x");
    for (Server server = 0; server < servers_.size(); ++server) {
      if (server == step.leader || step.after[server] == step.before[server]) continue;
      exchange(request_for(step.leader, server, step.after[server]));
    }
    EXPECT_EQ(logs(), step.after);
  }

  // The request that would give the follower this log. The follower rejects the ones before it.
  plain_before_no_op::Message request_for(Server from, Server to, const Log& log) {
    Node& leader = servers_[from];
    const std::size_t common = common_length(logs()[to], log);
    const auto follower = static_cast<unsigned>(to);
    for (std::size_t tries = 0; tries <= max_entries + max_last_term; ++tries) {
      const std::size_t previous = leader.next_index[follower] - 1;
      leader.settings.max_entries_per_message = previous <= common ? log.size() - previous : 0;
      leader.send_append_entries(follower);
      if (previous <= common) break;
      exchange(last_message(leader, to));
    }
    return last_message(leader, to);
  }

  void deliver(const plain_before_no_op::Message& message) {
    servers_[message.to].receive(message);
  }
  bool propose(Server server) { return servers_[server].propose("late").has_value(); }

 private:
  using Node = plain_before_no_op::Server;

  static plain_before_no_op::Message last_message(const Node& from, Server to) {
    return *std::find_if(from.outbox.rbegin(), from.outbox.rend(),
                         [&](const auto& message) { return message.to == to; });
  }

  void exchange(const plain_before_no_op::Message& request) {
    deliver(request);
    deliver(last_message(servers_[request.to], request.from));
  }

  std::vector<Node> servers_;
};

inline void check_loss(const Drawing& drawing, const DelayedLoss& loss) {
  PlainCluster cluster(drawing.size());
  std::map<Server, plain_before_no_op::Message> in_flight;
  for (const Leadership& step : loss.past) {
    cluster.play(step);
    for (const auto& [term, leader, server, log] : loss.changes) {
      if (term != step.term || !starts_with(step.after[leader], log)) continue;
      in_flight[server] = cluster.request_for(leader, server, log);
    }
  }
  ASSERT_EQ(cluster.logs(), drawing.given());
  for (const auto& [term, leader, server, log] : loss.changes) {
    if (server == leader) {
      EXPECT_TRUE(cluster.propose(leader));
    } else {  // a request with an entry that was appended just now was not in flight yet
      cluster.deliver(in_flight.contains(server) ? in_flight[server]
                                                 : cluster.request_for(leader, server, log));
    }
    EXPECT_EQ(cluster.logs()[server], log);
  }
  for (const Leadership& step : loss.future) cluster.play(step);
  for (const Log& log : cluster.logs()) EXPECT_FALSE(starts_with(log, loss.lost));
}

// Replays the loss with a delay and the one without, if the answer has them.
inline void check_losses(const Analysis& analysis) {
  if (!analysis.safety) return;
  if (const auto& loss = analysis.safety->loss) {
    EXPECT_LE(loss->past.back().term, analysis.last_term);
    check_loss(analysis.drawing, *loss);
  }
  const Safety& textbook = *analysis.textbook;
  if (starts_with(textbook.safe, textbook.on_majority)) return;
  const Log lost = first_entries(textbook.on_majority, textbook.safe.size() + 1);
  check_loss(analysis.drawing, {lost, analysis.run, {}, textbook.loss});
}

}  // namespace raft::log_analysis
