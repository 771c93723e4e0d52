#include "frame.h"
#include "term_rule.h"

using raft::ServerId;

TEST(AHigherTerm, is_adopted) {
  Server server{.term = 4};
  EXPECT_TRUE(term_rule(server, 7, true) == Then::handle)
      << "A server in term 4 receives a request with term 7. The result should be Then::handle.";
  EXPECT_EQ(server.term, 7u) << "The server should adopt the request's term.";
  EXPECT_TRUE(term_rule(server, 8, false) == Then::handle)
      << "A server in term 7 receives a reply with term 8. The result should be Then::handle, "
         "because the reply is current once the server adopts its term.";
  EXPECT_EQ(server.term, 8u) << "The server should adopt the reply's term.";
}

TEST(AHigherTerm, clears_the_vote) {
  Server server{.term = 4, .voted_for = ServerId{2}};
  term_rule(server, 5, true);
  EXPECT_TRUE(!server.voted_for)
      << "The server voted for S2 in term 4 and moves to term 5. voted_for should be empty, "
         "because the vote of the old term no longer applies.";
}

TEST(AHigherTerm, makes_the_server_a_follower) {
  for (const Role role : {Role::leader, Role::candidate}) {
    Server server{.term = 4, .voted_for = {}, .role = role};
    term_rule(server, 5, false);
    EXPECT_TRUE(server.role == Role::follower)
        << "A " << (role == Role::leader ? "leader" : "candidate")
        << " in term 4 receives a reply with term 5. It should become a follower.";
  }
}

TEST(TheSameTerm, changes_nothing) {
  Server server{.term = 4, .voted_for = ServerId{2}, .role = Role::leader};
  EXPECT_TRUE(term_rule(server, 4, false) == Then::handle)
      << "A reply with the server's own term should get Then::handle.";
  EXPECT_TRUE(term_rule(server, 4, true) == Then::handle)
      << "A request with the server's own term should get Then::handle.";
  EXPECT_TRUE(server.voted_for == ServerId{2} && server.role == Role::leader)
      << "A message with the server's own term should leave its vote and role unchanged.";
}

TEST(AStaleTerm, is_rejected_and_changes_nothing) {
  Server server{.term = 4, .voted_for = ServerId{2}, .role = Role::candidate};
  EXPECT_TRUE(term_rule(server, 3, true) == Then::refuse)
      << "A server in term 4 receives a request with term 3. The result should be Then::refuse, so "
         "that the sender learns the higher term.";
  EXPECT_TRUE(term_rule(server, 3, false) == Then::ignore)
      << "A server in term 4 receives a reply with term 3. The result should be Then::ignore.";
  EXPECT_TRUE(server.term == 4 && server.voted_for == ServerId{2} && server.role == Role::candidate)
      << "A message with a stale term should leave the server's term, vote and role unchanged.";
}

Handling on_term(Standing& mine, std::uint64_t term, bool is_request) {
  // Whether it stands or leads makes no difference to the rule.
  Server server{mine.term, mine.voted_for, mine.follows ? Role::follower : Role::leader};
  const Then then = term_rule(server, term, is_request);
  mine = {server.term, server.voted_for, server.role == Role::follower};
  return static_cast<Handling>(then);
}

TEST(AClusterWithYourCode, passes_randomized_simulations) {
  expect_no(trouble_in_the_whole_node({.on_term = on_term}));
}
