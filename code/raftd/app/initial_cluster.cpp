#include "raftd/app/initial_cluster.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "raft/storage/file_disk.h"
#include "raftd/datadir/identity.h"

namespace raft::service {
namespace {

std::set<std::string> peer_urls_of(const AddressBook& book, bool with_names) {
  std::set<std::string> urls;
  for (const AddressBook::Entry& entry : book.members()) {
    for (const std::string& url : entry.peer_urls) {
      urls.insert(with_names ? entry.name + "=" + url : url);
    }
  }
  return urls;
}

}  // namespace

std::optional<std::string> initial_cluster_warning(const Options& options) {
  if (!options.has_initial_cluster) return std::nullopt;
  const auto disk = storage::FileDisk::open_to_read(options.member.directory);
  if (!disk) return std::nullopt;
  const auto identity = read_identity(*disk);
  if (!identity || !*identity) return std::nullopt;
  const Identity& first = **identity;
  const auto stored = peer_urls_of(first.book, first.founder);
  const auto given = peer_urls_of(options.member.book, first.founder);
  // To join, a member needs only some of the others' URLs, and their names don't matter.
  if (first.founder ? given == stored : std::ranges::includes(stored, given)) return std::nullopt;
  return fmt::format(
      "--initial-cluster is ignored after the first start, and it differs from the members that {} "
      "started with ({}). To change the members, use 'etcdctl member'; to join another cluster, "
      "use an empty data directory",
      options.member.directory, fmt::join(peer_urls_of(first.book, true), ","));
}

}  // namespace raft::service
