#include "frame.h"
#include "plain_cluster.h"

namespace plain {
namespace {

bool is_pin(const std::string& text) {
  const long long number = to_integer(text).value_or(0);
  return text.size() == 6 && number >= 100000;
}

TEST(APinRequest, returns_six_digits_and_stores_them) {
  TestCluster cluster;
  const std::string pin = cluster.call(1, "pin Ada");
  ASSERT_TRUE(is_pin(pin)) << "\"pin Ada\" should return a PIN of six digits, not \"" << pin
                           << "\".";
  ASSERT_EQ(cluster.call(1, "get Ada"), pin);
  for (int customer = 1; customer <= 200; ++customer) {
    const std::string next = cluster.call(1, "pin C" + std::to_string(customer));
    ASSERT_TRUE(is_pin(next)) << "Another customer got \"" << next
                              << "\", which is not from 100000 to 999999.";
  }
}

TEST(APin, is_the_same_on_every_server) {
  TestCluster cluster;
  const std::string pin = cluster.call(1, "pin Ada");
  cluster.down = {1};
  cluster.elect(2);
  cluster.restart(1);
  cluster.run(100);
  for (const ServerId id : {2u, 3u, 1u}) {
    const std::string stored = cluster.replica(id).store.get("Ada");
    ASSERT_TRUE(stored == pin) << "Ada received " << pin << ", but S" << id
                               << " applied the same log and has " << stored << ".";
  }
}

TEST(APin, cannot_be_predicted_from_the_log) {
  std::set<std::string> pins;
  for (const unsigned seed : {1u, 2u, 3u, 4u}) {
    TestCluster cluster;
    cluster.server(1).random.seed(seed);
    pins.insert(cluster.call(1, "pin Ada"));
  }
  ASSERT_TRUE(pins.size() > 1) << "Four separate clusters all gave Ada the same PIN.";
}

TEST(AKey, gets_only_one_pin) {
  TestCluster cluster;
  cluster.submit(1, "pin Ada");
  const std::string second = cluster.call(1, "pin Ada");
  ASSERT_TRUE(second == "taken") << "Two requests for one key were in flight together, and the "
                                 << "second returned \"" << second << "\".";
  ASSERT_EQ(cluster.call(1, "get Ada"), cluster.responses[1]);
}

TEST(APin, is_not_returned_before_it_is_committed) {
  TestCluster cluster;
  cluster.down = {2, 3};
  cluster.call(1, "x=1");
  cluster.call(1, "pin Ada");
  const ClientId ada = cluster.last_client;
  cluster.down = {1};
  cluster.elect(2);
  cluster.call(2, "x=2");  // takes the index of Ada's entry
  cluster.down.clear();
  cluster.tick(2, 50);
  cluster.deliver_all();
  const std::string response = cluster.responses[ada];
  ASSERT_TRUE(response.starts_with("rejected: ") || response.starts_with("unknown: "))
      << "The next leader overwrote Ada's entry, but her response was \"" << response << "\".";
}

TEST(AnAbandonedPin, is_not_given_to_another_client) {
  TestCluster cluster;
  cluster.down = {2, 3};
  for (const char* request : {"x=1", "x=2", "pin Ada"}) cluster.call(1, request);
  cluster.down = {1};
  cluster.elect(2);
  cluster.down.clear();
  cluster.run(100);
  cluster.down = {2};
  cluster.elect(1);
  const std::string response = cluster.call(1, "x=3");
  ASSERT_TRUE(response == "ok") << "x=3 has the index of a lost pin request, and returned \""
                                << response << "\".";
}

TEST(OtherRequests, work_as_before) {
  TestCluster cluster;
  ASSERT_EQ(cluster.call(2, "pin Ada"), "rejected: the leader is S1");
  ASSERT_EQ(cluster.call(1, "pin=1"), "ok");
  ASSERT_EQ(cluster.call(1, "book 7A 123456"), "ok");
  for (const char* request : {"pin", "pin Ada Bob", "pin Ada=1"}) {
    ASSERT_TRUE(cluster.call(1, request).starts_with("error: "))
        << '"' << request << "\" should return an error.";
  }
}

// Whether the chapter's server would have put this request in its log as it is.
bool could_be_old(const std::string& command) {
  return command == join(split(command)) && !command.starts_with("raft ") && !check_line(command) &&
         !check_command(command);
}

// The reader may have edited store.h, so we can't ask Store.
bool was_a_write(const std::string& command) {
  const std::vector<std::string> words = split(command);
  if (command.find('=') != std::string::npos) return words.size() == 1;
  if (words[0] == "cas") return words.size() == 4;
  return (words[0] == "book" || words[0] == "add") && words.size() == 3;
}

TEST(AnOldEntry, keeps_its_meaning) {
  TestCluster upgraded;
  upgraded.call(1, "pin Ada");
  const std::string logged = upgraded.server(1).log.back().command;
  for (const std::string& command : {std::string("pin Ada"), logged}) {
    if (!could_be_old(command) || was_a_write(command)) continue;
    TestCluster cluster;
    cluster.server(1).propose(command);
    cluster.run(100);
    ASSERT_TRUE(cluster.replica(1).store.values.empty())
        << "An old log may have the entry \"" << command
        << "\". It used to be an error, but applying it now changes the store.";
  }
}

}  // namespace
}  // namespace plain
