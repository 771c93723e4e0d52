#pragma once
// Chapter 11: revisions, watches and leases.

#include "live_cluster.h"

namespace chapter_tests {

// Each is part of another, or differs from it only in case or in one character.
inline const std::vector<std::string> similar_words = {
    "seat", "seat/", "seat/1", "seat/10", "seat/2", "seat0", "Seat/1", "my/seat/1", "eat/1"};

inline void for_each_pair_of_words(void (*check)(const std::string&, const std::string&)) {
  for (const std::string& stored : similar_words) {
    for (const std::string& other : similar_words) check(stored, other);
  }
}

// Runs the command on a copy of the store.
inline void expect_result(Store store, const std::string& command, const std::string& expected) {
  expect("the result of \"" + command + "\"", without_revision(store.apply(command)), expected);
}

inline Store store_after(const std::string& command) {
  situation = "the only command so far is " + command;
  Store store;
  store.apply(command);
  return store;
}

// This comes first, because the other tests of the server rely on the name of its file.
SECTION(11, "Leases in snapshots");

PROGRAM_TEST(the_server_leaves_the_file_of_chapter_10_alone) {
  LiveCluster cluster;
  cluster.start(1);
  cluster.await("status", "S1 ");
  expect("whether ./server 1 creates service1.data", access("service1.data", F_OK) == 0, true);
  expect("whether it creates server1.data", access("server1.data", F_OK) == 0, false);
}

SECTION(11, "Revisions");

TEST(each_change_gets_the_next_revision) {
  Database database({1});
  database.expect_response("x=1", "ok at revision 1");
  database.expect_response("book 7A Ada", "ok at revision 2");
  database.expect_response("book 7A Bob", "taken");
  database.expect_response("add n 1", "1");
  database.expect_response("cas 7A Ada Eve", "ok at revision 4");
  database.expect_response("get x", "1 at revision 1");
  database.expect_response("get n", "1 at revision 3");
  database.expect_response("del x", "ok at revision 5");
  database.expect_response("get x", "nothing at revision 0");
}

TEST(keys_and_values_must_match_exactly) {
  for_each_pair_of_words([](const std::string& stored, const std::string& other) {
    const bool same = stored == other;
    const Store store = store_after(stored + "=5");
    expect_result(store, "get " + other, same ? "5" : "nothing");
    expect_result(store, "del " + other, same ? "ok" : "nothing");
    expect_result(store, "add " + other + " 1", same ? "6" : "1");
    expect_result(store, "book " + other + " Ada", same ? "taken" : "ok");
    expect_result(store_after("x=" + stored), "cas x " + other + " new", same ? "ok" : "failed");
  });
}

SECTION(11, "Conditional writes");

TEST(a_condition_compares_the_revision) {
  Database database({1});
  database.expect_response("if x 0 x=1", "ok at revision 1");
  database.expect_response("if x 0 x=2", "failed");
  database.expect_response("if x 1 if y 1 x=2", "failed");
  database.expect_response("if x 1 if y 0 del x", "ok at revision 2");
  for (const char* command : {"x=1", "y=1"}) database.ask(command);
  database.expect_response("if x 2 x=2", "failed");
  database.expect_response("if x 4 x=2", "failed");
  database.expect_response("if x 3 x=2", "ok at revision 5");
  database.expect_response("del z", "nothing");
  database.expect_response("z=1", "ok at revision 6");
}

TEST(a_condition_needs_the_exact_key_and_revision) {
  for_each_pair_of_words([](const std::string& stored, const std::string& other) {
    const Store store = store_after(stored + "=0");
    expect_result(store, "if " + other + " 1 x=1", stored == other ? "ok" : "failed");
    expect_result(store, "if " + other + " 0 x=1", stored == other ? "failed" : "ok");
  });
  situation = "x was last written at revision 12";
  Store store;
  for (int i = 1; i <= 13; ++i) store.apply(i <= 12 ? "x=" + Value(100 + i).text : "y=1");
  for (const std::string revision : {"0", "1", "2", "11", "12", "13", "112", "120", "4294967308"}) {
    expect_result(store, "if x " + revision + " y=2", revision == "12" ? "ok" : "failed");
  }
}

TEST(a_mistake_behind_a_condition_never_reaches_the_log) {
  Database database({1});
  for (const char* command : {"if x 0 x+=1", "if x 0 if y 0 book x nothing", "lease 1 x=nothing",
                              "if x 0 book x Ada Lovelace"}) {
    database.expect_response(command, "error:");
  }
  expect("the last index after these requests", database.raft(1).last_index(), 1);
}

SECTION(11, "Watches");

TEST(the_history_gives_the_next_change_with_a_prefix) {
  Store store;
  for (const char* command : {"seat/1=Ada", "x=1", "del seat/1"}) store.apply(command);
  expect("the change to seat/ after revision 0", store.next_change("seat/", 0),
         "seat/1=Ada at revision 1");
  expect("the change after revision 1", store.next_change("seat/", 1),
         "seat/1 deleted at revision 3");
  expect("the change after revision 3", store.next_change("seat/", 3), "none");
  expect("the change after a future revision", store.next_change("seat/", 9), "none");
}

TEST(a_change_matches_only_if_its_key_starts_with_the_prefix) {
  for_each_pair_of_words([](const std::string& key, const std::string& prefix) {
    Store store = store_after(key + "=" + prefix);
    expect("whether next_change finds it with the prefix " + prefix,
           store.next_change(prefix, 0).has_value(), key.starts_with(prefix));
    store.apply("del " + key);
    expect("whether it then finds the key's deletion with the prefix " + prefix,
           store.next_change(prefix, 1).has_value(), key.starts_with(prefix));
  });
}

SECTION(11, "Compacting the history");

TEST(a_client_learns_that_it_has_missed_changes) {
  Store store;
  store.history_limit = 2;
  for (const char* command : {"x=1", "x=2", "x=3"}) store.apply(command);
  if (store.history.size() > 2) book_choice = "The history never exceeds history_limit.";
  expect_prefix("the change after revision 0, when the history has only 2 and 3",
                store.next_change("x", 0).value_or("none"), "compacted:");
  expect("the change after revision 1", store.next_change("x", 1), "x=2 at revision 2");
  expect("the change after revision 2", store.next_change("x", 2), "x=3 at revision 3");
  expect("a change to a key that starts with x=", store.next_change("x=", 1), "none");
}

TEST(a_listing_has_the_keys_with_a_prefix_and_the_revision) {
  Database database({1});
  for (const char* command : {"seat/2=Bob", "seat/1=Ada", "a=1", "x=1"}) database.ask(command);
  database.expect_response("list seat/", "seat/1=Ada seat/2=Bob at revision 4");
  database.expect_response("list y", "nothing at revision 4");
}

TEST(a_listing_leaves_out_keys_that_nearly_match) {
  for_each_pair_of_words([](const std::string& key, const std::string& prefix) {
    const std::string item = key + "=" + prefix;
    expect_result(store_after(item), "list " + prefix, key.starts_with(prefix) ? item : "nothing");
  });
  situation = "the keys are " + join(similar_words);
  Database database({1});
  for (const std::string& key : similar_words) database.ask(key + "=1");
  database.expect_response("list seat/", "seat/=1 seat/1=1 seat/10=1 seat/2=1");
  database.expect_response("list seat/1", "seat/1=1 seat/10=1");
}

SECTION(11, "Waiting for a change");

TEST(a_watch_waits_for_a_change_even_on_a_follower) {
  Database database;
  const ClientId client = database.send("watch x 0", 2);
  database.ask("y=1");
  database.tick(60);
  expect("the response to \"watch x 0\" before x changes", database.responses[client],
         "no response");
  database.ask("x=1");
  database.tick(60);
  expect("the response after it changes", database.responses[client], "x=1 at revision 2");
}

TEST(a_waiting_watch_moves_past_other_keys) {
  Database database({1});
  database.s(1).store.history_limit = 2;
  const ClientId client = database.send("watch locker 0");
  for (int i = 0; i < 5; ++i) {
    database.ask("add coats 1");
    database.tick(1);
  }
  expect("the response to a watch within the client's timeout, after five changes to other keys",
         database.await(client, 990), "nothing new at revision 5");
}

TEST(each_watch_keeps_its_own_place) {
  Database database({1});
  const ClientId ahead = database.send("watch x 7");
  const ClientId of_x = database.send("watch x 0");
  const ClientId of_y = database.send("watch y 0");
  database.tick(100);
  for (const char* command : {"y=1", "x=1", "x=2"}) database.ask(command);
  database.await(ahead, 900);
  expect("the response to \"watch x 0\"", database.responses[of_x], "x=1 at revision 2");
  expect("the response to \"watch y 0\"", database.responses[of_y], "y=1 at revision 1");
  expect("the response to \"watch x 7\" at revision 3", database.responses[ahead],
         "nothing new at revision 7");
  const ClientId next = database.send("watch x 2");
  expect("the response to \"watch x 2\"", database.await(next, 50), "x=2 at revision 3");
}

SECTION(11, "Serving watches");

TEST(a_server_without_a_leader_rejects_a_watch) {
  Database database;
  database.expect_response("watch x", "error:");
  database.restart(2);
  database.expect_response("watch x 0", "rejected: no leader yet", 2);
}

TEST(a_watch_ignores_keys_that_nearly_match) {
  Database database({1});
  const ClientId client = database.send("watch seat/ 0");
  for (const char* command : {"seat=1", "seats=1", "my/seat/1=1", "x=seat/", "seat/1=Ada"})
    database.ask(command);
  expect("the response to \"watch seat/ 0\"", database.await(client, 50),
         "seat/1=Ada at revision 5");
}

PROGRAM_TEST(the_server_responds_to_a_watch) {
  LiveCluster cluster;
  cluster.start_alone();
  cluster.await("x=1", "ok");
  cluster.await("watch x 0", "x=1 at revision 1");
}

SECTION(11, "Leases and locks");

CHOICE_TEST(leases_are_numbered_from_1) {
  const std::string first = Store{}.apply("grant 5");
  if (first.starts_with("lease ")) book_choice = "Leases get the IDs 1, 2, 3 and so on.";
  expect("the result of the first grant", first, "lease 1");
}

TEST(a_lease_takes_its_keys_with_it) {
  Database database({1});
  database.expect_response("lease 1 x=1", "no such lease");
  database.expect_response("grant 5", "lease 1");
  database.expect_response("lease 1 x=1", "ok at revision 1");
  for (const char* command : {"lease 1 y=1", "y=2", "lease 1 z=1", "del z", "z=2"}) {
    database.ask(command);
  }
  database.expect_response("expire 1 0", "ok");
  database.expect_response("get x", "nothing");
  expect("y, which was rewritten without the lease", database.ask("get y"), "2 at revision 3");
  expect("z, which was deleted and rewritten", database.ask("get z"), "2 at revision 6");
  database.expect_response("renew 1", "no such lease");
  database.expect_response("grant 5", "lease 2");
}

TEST(a_key_belongs_to_the_lease_of_its_last_put) {
  for (const bool restarts : {false, true}) {
    for (const std::string lease : {"1", "2"}) {
      situation =
          std::string(restarts ? "after a restart from a snapshot, " : "") + "lease " + lease +
          " expires;\nka and kb have lease 1, kc has moved from 1 to 2, and kd from 2 to none";
      Database database({1});
      for (const char* command : {"grant 60", "grant 7", "grant 9", "lease 2 kd=4", "lease 1 kc=3",
                                  "lease 1 ka=1", "lease 1 ka=1", "lease 1 kb=2"}) {
        database.ask(command);
      }
      if (restarts) {
        database.s(1).take_snapshot();
        database.restart_and_elect();
      }
      for (const char* command : {"lease 2 kc=3", "kd=4", "ka=bad:", "ka=b d"}) {
        database.ask(command);
      }
      database.expect_response("expire " + lease + " 0", "ok");
      database.expect_response(
          "list k", lease == "1" ? "kc=3 kd=4 at revision 9" : "ka=1 kb=2 kd=4 at revision 8");
      database.expect_response("expire " + lease + " 0", "no such lease");
      database.expect_response("renew 3", "ok");
      database.expect_response("expire 3 2", "failed");
    }
  }
}

TEST(an_expiry_spares_similar_keys_and_leases) {
  for (const std::string& expired : similar_words) {
    situation = "lease 1 of " + expired + " has expired, and the other keys have lease 11";
    Store store;
    for (int i = 0; i < 11; ++i) store.apply("grant 5");
    for (const std::string& key : similar_words)
      store.apply((key == expired ? "lease 1 " : "lease 11 ") + key + "=1");
    store.apply("expire 1 0");
    for (const std::string& key : similar_words)
      expect_result(store, "get " + key, key == expired ? "nothing" : "1");
    for (const char* command : {"renew 0", "renew 1", "renew 12", "lease 1 x=1", "expire 1 0"})
      expect_result(store, command, "no such lease");
  }
}

TEST(a_lease_without_keys_can_be_renewed_and_expire) {
  Store store;
  store.apply("grant 5");
  for (const std::string command : {"renew 1", "renew 1", "expire 1 2"}) {
    expect("the result of " + command, store.apply(command), "ok");
  }
  expect("a put with the expired lease", store.apply("lease 1 x=1"), "no such lease");
}

TEST(a_malformed_command_changes_nothing) {
  Store store;
  for (const char* command : {"grant 5", "lease 1 x=1"}) store.apply(command);
  const std::string before = store.snapshot();
  const std::string commands =
      ",if,if x,if x 1,if x one y=1,if x -1 y=1,if x 1 nonsense,grant,grant 0,grant 86401,"
      "grant 5 5,grant five,lease,lease 1,lease 1 x,lease 1 x=,lease 1 =1,lease 1 x=1 2,"
      "lease 1 del x,lease x=1,renew,renew 1 1,expire 1,expire 1 0 0,list,list a b";
  for (Reader in{commands}; in.more();) {
    const std::string command(in.word(","));
    book_choice = command == "grant 86401" ? "A lease lasts for at most 86400 seconds." : "";
    expect_prefix("the result of \"" + command + "\"", store.apply(command), "error:");
    expect("the store's snapshot after \"" + command + "\"", store.snapshot(), before);
  }
}

TEST(a_lease_can_last_for_a_day) {
  book_choice = "A lease lasts for at most 86400 seconds.";
  expect_result({}, "grant 86400", "lease 1");
}

SECTION(11, "Lease expiry");

inline std::string holder(Database& database, ServerId id = 1) {
  return without_revision(database.s(id).store.get("lock"));
}

TEST(a_lease_expires_soon_after_its_ttl) {
  Database database({1});
  for (const char* command : {"grant 1", "lease 1 lock=Ada"}) database.ask(command);
  database.tick(700);
  database.expect_response("renew 1", "ok");
  database.tick(1000);
  expect("the lock 1000 ticks after its lease of 1 second is renewed", holder(database), "Ada");
  database.tick(500);
  expect("the lock 500 ticks later", holder(database), "nothing");
}

TEST(an_expiry_is_proposed_once) {
  Database database;
  database.ask("grant 1");
  database.tick_until([&] { return database.raft(1).last_index() > 2; }, 1500);
  database.down = {2, 3};
  database.tick(100);
  expect("the uncommitted entries 100 ticks after a lease times out",
         database.raft(1).last_index() - database.raft(1).commit_index, 1);
}

SECTION(11, "Two ways to expire too early");

TEST(a_renewal_defeats_an_expiry_that_follows_it) {
  Store store;
  for (const char* command : {"grant 5", "lease 1 lock=Ada", "renew 1"}) store.apply(command);
  expect("the result of \"expire 1 0\" after a renewal", store.apply("expire 1 0"), "failed");
  expect("the lock", store.get("lock"), "Ada at revision 1");
}

TEST(a_new_leader_gives_each_lease_its_whole_ttl) {
  Database database;
  for (const char* command : {"grant 1", "lease 1 lock=Ada"}) database.ask(command);
  for (const ServerId next : {2U, 1U}) {
    database.tick(700);
    database.ask("transfer " + Value(next).text, 3 - next);
  }
  database.tick(900);
  expect("the lock 900 ticks after a change of leader, with a TTL of 1000", holder(database),
         "Ada");
  database.tick(600);
  expect("the lock 600 ticks later", holder(database), "nothing");
}

SECTION(11, "Leases and locks");

TEST(no_stored_word_looks_like_a_status) {
  Database database({1});
  database.ask("grant 5");
  for (const char* command : {"x=unknown:", "rejected:=1", "book x error:", "lease 1 x=compacted:",
                              "cas x nothing unknown:", "add rejected: 1"}) {
    database.expect_response(command, "error:");
  }
  database.expect_response("host:port=a:1", "ok at revision 1");
}

SECTION(11, "Leases in snapshots");

TEST(a_session_keeps_no_listing) {
  Database database({1});
  for (const char* request : {"open session", "1#1 x=Ada"}) database.ask(request);
  database.expect_response("1#2 list x", "x=Ada at revision 1");
  database.expect_response("1#3 if x 1 list x", "x=Ada at revision 1");
  expect("whether the sessions' snapshot has a listing",
         has(database.s(1).sessions.snapshot(), "Ada"), false);
  database.expect_response("1#4 list", "error:");
}

TEST(a_key_or_value_may_resemble_a_keyword) {
  for (const std::string& word : split("if list watch grant lease renew expire get status voters "
                                       "transfer raft key event id owner error")) {
    Database database({1});
    database.ask("open session");
    const std::vector<std::string> commands = {word + "=" + word, word + "s=nothing2",
                                               "if " + word + " 1 " + word + "2=1",
                                               "cas " + word + " " + word + " new"};
    for (std::size_t i = 1; i <= commands.size(); ++i) {
      for (const char* attempt : {"the first attempt", "a retry after a restart from a snapshot"}) {
        situation = attempt;
        database.expect_response("1#" + Value(i).text + " " + commands[i - 1],
                                 "ok at revision " + Value(i).text);
        database.s(1).take_snapshot();
        database.restart_and_elect();
      }
    }
  }
}

TEST(revisions_history_and_leases_survive_a_snapshot) {
  Store store;
  Store other;
  for (const char* command :
       {"grant 5", "grant 5", "expire 2 0", "lease 1 x=1", "renew 1", "y=2", "w=3"}) {
    store.apply(command);
  }
  for (const char* command : {"grant 9", "grant 9", "lease 1 y=0", "v=0"}) other.apply(command);
  const std::string snapshot = store.snapshot();
  Reader in{snapshot};
  other.restore(in);
  expect("a snapshot of the restored store", other.snapshot(), snapshot);
  expect("the restored TTL of lease 1", other.leases.at(1).ttl, 5);
  expect("a restored change to a key that starts with y=", other.next_change("y=", 0), "none");
  expect("the restored history of y", other.next_change("y", 0), "y=2 at revision 2");
  expect("the restored history", other.next_change("x", 0), "x=1 at revision 1");
  for (const std::string command : {"get x", "z=1", "grant 5", "expire 1 1", "get x", "get y"}) {
    expect("the restored store's result for " + command, other.apply(command),
           store.apply(command));
  }
}

TEST(many_leases_expire_on_time_and_once_each) {
  Database database;
  for (ServerId id = 1; id <= 3; ++id) {
    for (int i = 0; i < 40; ++i) database.s(id).store.apply("grant 1");
  }
  database.tick(1500);
  expect("the leases that are left 500 ticks after 40 time out", database.s(1).store.leases.size(),
         0);
  expect_between("the entries that end them", database.raft(1).last_index() - 1, 1, 40);
}

TEST(a_tick_expires_a_limited_number_of_leases) {
  Database database({1});
  for (int i = 0; i < 200; ++i) database.s(1).store.apply("grant 1");
  book_choice = "A tick checks only a few leases, so that it stays quick.";
  for (int i = 0; i < 1500; ++i) {
    const Index before = database.raft(1).last_index();
    database.tick(1);
    expect_between("the proposals in one tick while 200 leases expire",
                   database.raft(1).last_index() - before, 0, 199);
  }
}

}  // namespace chapter_tests
