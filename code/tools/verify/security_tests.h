#pragma once
// Chapter 12: TLS, authenticated peers and permissions.

#include "live_cluster.h"

namespace chapter_tests {

inline const std::string denied = permission_denied;

// Alice may use the keys that start with safe/, and sends the following requests.
inline Database database_for_alice(const Ids& voters = {1}) {
  Database database(voters);
  for (const char* command : {"may/alice=safe/", "secret=1"}) database.ask(command);
  database.user = "alice";
  return database;
}

inline const std::vector<std::string> keys_outside_safe = {
    "s", "safe", "safe0", "safer/x", "Safe/x", "afe/", "/safe/x", "unsafe/x", "x/safe/"};

SECTION(12, "TLS in the server");

PROGRAM_TEST(the_server_ignores_a_caller_without_tls) {
  LiveCluster cluster;
  cluster.start_alone();
  expect("whether the server gives its status without TLS",
         has(cluster.ask_without_tls(1, "status"), "leader"), false);
  cluster.await("status", "is the leader");
}

PROGRAM_TEST(the_server_rejects_a_certificate_from_another_ca) {
  LiveCluster cluster;
  cluster.start_alone();
  const std::string real_ca = read_file("certs/ca.crt");
  unlink("certs");
  certify({"root"});
  write_file("certs/ca.crt", read_file("certs/ca.crt") + real_ca);  // the client accepts both
  expect("whether a homemade certificate for root gets the status",
         has(cluster.ask(1, "status"), "is the leader"), false);
}

PROGRAM_TEST(other_accounts_cannot_read_the_data_file) {
  LiveCluster cluster;
  umask(022);
  cluster.start(1);
  cluster.await("status", "S1 ");
  struct stat file = {};
  stat(data_file.c_str(), &file);
  expect("whether only its owner can read " + data_file, (file.st_mode & 0777) == 0600, true);
}

SECTION(12, "TLS in the client");

PROGRAM_TEST(the_client_checks_the_name_of_the_server) {
  LiveCluster cluster;
  cluster.start_alone();
  for (const ServerId id : {2U, 11U}) {
    set_address(id, cluster.ports[1]);
    expect("whether the client accepts S1 at " + name_of(id) + "'s address",
           has(cluster.ask(id, "status"), "is the leader"), false);
  }
}

PROGRAM_TEST(the_client_rejects_a_server_whose_name_is_longer) {
  LiveCluster cluster;
  certify({"S12"});
  for (const ServerId id : {1U, 2U, 12U}) set_address(id, cluster.ports[1]);
  cluster.start(12);
  cluster.await("status", "S12 has no leader");
  for (const ServerId id : {1U, 2U}) {
    expect("whether the client accepts S12 at " + name_of(id) + "'s address",
           has(cluster.ask(id, "status"), "has no leader"), false);
  }
}

PROGRAM_TEST(the_clients_exit_status_shows_whether_one_server_succeeded) {
  LiveCluster cluster;
  cluster.start(1);
  cluster.await("status", "S1 ");
  for (const std::string request : {"x+=1", "x=1", "status"}) {
    Process client({"../client", "S1", request});
    const bool failed = client.wait() != 0;
    expect("whether it exits with an error after it prints " + client.output(), failed,
           !client.output().starts_with("S1 "));
  }
}

SECTION(12, "Authenticating peers");

TEST(a_message_must_come_from_the_server_that_it_names) {
  Database database;
  const std::string forged = encode(Message{2, 1, 99, append_after(0, 0)});
  for (const std::string sender :
       {"root", "S3", "S10", "S12", "S22", "S", "2", "s2", "T2", "S02", "S2x", "xS2"}) {
    expect_prefix("the response when " + sender + " sends a message in S2's name",
                  database.ask_as(sender, forged), "error:");
  }
  expect_prefix("the response when S2 sends a message in S22's name",
                database.ask_as("S2", encode(Message{22, 1, 99, append_after(0, 0)})), "error:");
  expect("S1's term after those messages", database.raft(1).current_term, 1);
}

PROGRAM_TEST(the_server_knows_each_caller_by_its_certificate) {
  LiveCluster cluster;
  cluster.start_alone();
  cluster.await("raft 2 1 99 AppendEntries 0 0 0", "error:");
  cluster.await("status", "is the leader in term 1,");
  cluster.await("x=1", "ok");
  setenv("RAFT_USER", "alice", 1);
  cluster.await("x=2", denied);
}

SECTION(12, "Users and roles");

TEST(a_user_may_use_only_the_keys_with_their_prefix) {
  Database database = database_for_alice();
  database.expect_response("safe/x=1", "ok");
  database.expect_response("secret=2", denied);
  database.expect_response("may/alice=s", denied);
  database.user = "bob";
  database.expect_response("safe/x=2", denied);
}

TEST(a_key_must_start_with_the_whole_prefix) {
  Database database = database_for_alice();
  for (const std::string& key : keys_outside_safe) database.expect_response(key + "=safe/", denied);
  for (const char* command : {"safe/=1", "safe/a/b=secret", "safe/safe/=1"})
    database.expect_response(command, "ok");
}

TEST(a_permission_belongs_to_exactly_one_name) {
  for (const std::string user :
       {"alic", "alice2", "Alice", "malice", "lice", "Root", "groot", "S2"}) {
    Database database = database_for_alice();
    database.user = user;
    database.expect_response("safe/x=1", denied);
    database.ask_as("root", "may/" + user + "=own/");
    database.expect_response("own/x=1", "ok");
    database.user = "alice";
    database.expect_response("own/x=2", denied);
  }
  Database database = database_for_alice();
  database.user = "bob";
  database.expect_response("nothing=1", denied);  // a missing permission has the value "nothing"
}

SECTION(12, "Required permissions");

TEST(every_key_in_a_command_is_checked) {
  Database database = database_for_alice();
  for (const char* command :
       {"del secret", "book 7A Alice", "cas secret 1 2", "add secret 1", "list s",
        "if secret 2 safe/x=1", "if safe/x 0 secret=2", "if safe/x 0 get secret", "expire 1 0"}) {
    database.expect_response(command, denied);
  }
  database.expect_response("if safe/x 0 add safe/n 1", "1");
  database.expect_response("list safe/", "safe/n=1");
  database.expect_response("if safe/x 0 if secret 2 safe/x=1", denied);
  for (const char* command : {"del", "safe/x", "zzz safe/x", "safe/x=1 2"}) {
    database.expect_response(command, "error:");
  }
  for (const char* command :
       {"book safe/x A", "cas safe/x A B", "if safe/y 0 if safe/z 0 del safe/x"}) {
    database.expect_response(command, "ok");
  }
}

TEST(no_command_accepts_a_key_that_nearly_matches) {
  Database database = database_for_alice();
  for (const std::string& key : keys_outside_safe) {
    for (std::string command : {"del ?", "list ?", "add ? 1", "book ? safe/", "cas ? safe/ safe/",
                                "lease 1 ?=safe/", "if ? 0 safe/x=1", "if safe/x 0 ?=1",
                                "if safe/x 0 list ?", "if safe/x 0 if ? 0 safe/x=1"}) {
      database.expect_response(command.replace(command.find('?'), 1, key), denied);
    }
  }
}

SECTION(12, "Authorization at apply time");

TEST(a_command_is_checked_when_it_is_applied) {
  Database database = database_for_alice({1, 2, 3});
  database.user = "root";
  database.send("del may/alice");
  database.user = "alice";
  expect_prefix("Alice's write, which follows the revocation in the log", database.ask("safe/x=1"),
                denied);
}

TEST(a_session_belongs_to_its_user_even_after_a_snapshot) {
  Database database = database_for_alice();
  database.expect_response("open session", "session 1 is open");
  database.expect_response("1#1 secret=2", denied);
  database.expect_response("1#2 add safe/n 5", "5");
  database.s(1).take_snapshot();
  database.restart_and_elect();
  database.expect_response("1#2 add safe/n 5", "5");
  database.user = "bob";
  database.expect_response("1#2 add safe/n 5", denied);
}

SECTION(12, "Naming the user");

TEST(only_root_controls_the_cluster) {
  Database database = database_for_alice({1, 2, 3});
  for (const char* request : {"transfer 2", "voters 1 2", "1#1 voters 1 2"}) {
    database.expect_response(request, denied);
  }
  database.expect_response("root\tsecret=2", "error:");
  for (const std::string prefix : {"transfers/", "voters/"}) {
    database.ask_as("root", "may/alice=" + prefix);
    database.expect_response(prefix + "1=Ada", "ok");
  }
}

TEST(no_other_name_passes_for_root_or_for_the_owner_of_a_session) {
  for (const char* user :
       {"abe", "alic", "alice2", "Alice", "malice", "roo", "root2", "Root", "groot", "S2", "zoe"}) {
    Database database = database_for_alice();
    for (const char* request : {"open session", "1#1 safe/x=1"}) database.ask(request);
    const std::string sessions = database.s(1).sessions.snapshot();
    database.user = user;
    for (const char* request :
         {"get secret", "secret=2", "grant 5", "transfer 2", "1#1 safe/x=1", "1#2 safe/x=2"}) {
      database.expect_response(request, denied);
    }
    expect("the sessions after these requests", database.s(1).sessions.snapshot(), sessions);
  }
}

SECTION(12, "Reads and watches");

TEST(a_read_needs_permission) {
  Database database = database_for_alice();
  database.expect_response("get secret", denied);
  database.expect_response("get safe/x", "nothing");
  for (const std::string& key : keys_outside_safe) {
    database.expect_response("get " + key, denied);
    expect_prefix("Alice's watch of " + key,
                  database.await(database.send("watch " + key + " 0"), 50), denied);
  }
}

TEST(a_watch_needs_permission_for_as_long_as_it_waits) {
  Database database = database_for_alice();
  database.ask("safe/x=1");
  const ClientId forbidden = database.send("watch secret 0");
  const ClientId allowed = database.send("watch safe/ 0");
  const ClientId revoked = database.send("watch safe/ 3");
  database.tick(50);
  expect_prefix("Alice's watch of secret", database.responses[forbidden], denied);
  expect("Alice's watch of safe/", database.responses[allowed], "safe/x=1 at revision 3");
  for (const char* command : {"del may/alice", "safe/x=2"}) database.ask_as("root", command);
  database.tick(50);
  expect_prefix("her waiting watch after the revocation", database.responses[revoked], denied);
}

}  // namespace chapter_tests
