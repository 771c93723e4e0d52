// Any text as --initial-cluster. Each member reads its own command line, so the same members must
// become the same cluster in whatever order they stand; and the log must say the same of them.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "raft/core/ensure.h"
#include "raftd/base/addresses.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace raft;
  using namespace raft::service;
  const std::string_view input(reinterpret_cast<const char*>(data), size);
  const auto book = AddressBook::parse(input, "token");
  std::vector<std::string> members = split_at_commas(input);
  std::ranges::reverse(members);
  std::string other_way_round;
  for (const std::string& member : members) other_way_round += member + ",";
  const auto same = AddressBook::parse(other_way_round, "token");
  ensure(book.has_value() == same.has_value(), "the same opinion of the same members");
  if (!book) {
    ensure(!book.error().empty(), "a sentence for a refusal");
    return 0;
  }
  ensure(*book == *same, "the same cluster");
  ensure(AddressBook(book->cluster(), book->roster()) == *book, "the same in the log");
  for (const AddressBook::Entry& member : book->members()) {
    ensure(book->find(member.id) == &member && book->find(member.name) == &member,
           "members that can be told apart");
    for (const std::string& url : member.peer_urls) {
      ensure(host_and_port(url).has_value(), "members that can be reached");
    }
  }
  return 0;
}
