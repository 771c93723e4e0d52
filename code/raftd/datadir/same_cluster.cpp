#include "raftd/datadir/same_cluster.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "analysis/text/readable.h"

namespace raft::service {
namespace {

// Without the scheme, which changes when a cluster moves to TLS.
std::set<std::string> peer_addresses_in(const AddressBook& book) {
  std::set<std::string> addresses;
  for (const AddressBook::Entry& entry : book.members()) {
    for (const std::string& url : entry.peer_urls) {
      addresses.insert(member::host_and_port(url).value_or(url));
    }
  }
  return addresses;
}

}  // namespace

// A member that is started without --initial-cluster gets a list of one, from default URLs.
std::expected<void, std::string> check_same_cluster(const MemberSettings& settings,
                                                    const Identity& identity,
                                                    const AddressBook& latest) {
  if (settings.book.members().size() < 2) return {};
  const std::set<std::string> current = peer_addresses_in(latest);
  const std::set<std::string> first = peer_addresses_in(identity.book);
  const auto is_known = [&](const std::string& address) {
    return current.contains(address) || first.contains(address);
  };
  if (std::ranges::any_of(peer_addresses_in(settings.book), is_known)) return {};
  return std::unexpected(fmt::format(
      "{} belongs to another cluster: its members are at {}, and --initial-cluster lists none of "
      "them.\nNothing was changed. Start this member with its own directory (--data-dir). If all "
      "machines have moved, start one with its new URLs and --force-new-cluster, and add the "
      "others again.",
      settings.directory, readable(fmt::to_string(fmt::join(current, ", ")))));
}

}  // namespace raft::service
