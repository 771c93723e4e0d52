#include "raftd/store/words.h"

#include <cstddef>
#include <variant>
#include <vector>

namespace raft::store {
namespace {

std::string cut(const std::string& text) {
  constexpr std::size_t most = 24;
  return text.size() <= most ? text : text.substr(0, most) + "...";
}

// Only what writes is worth its room.
struct Teller {
  std::string operator()(const Put& put) const { return cut(put.key) + "=" + cut(put.value); }
  std::string operator()(const DeleteRange& deleted) const {
    return "delete " + cut(deleted.key) +
           (deleted.range_end.empty() ? "" : " to " + cut(deleted.range_end));
  }
  std::string operator()(const Range& range) const { return "read " + cut(range.key); }
  std::string operator()(const Txn& txn) const {
    const std::string then = list(txn.success);
    if (txn.compare.empty()) return then;
    const std::string otherwise = list(txn.failure);
    return "if " + cut(txn.compare.front().key) + " is so: " + then +
           (otherwise.empty() ? "" : "; else: " + otherwise);
  }
  std::string operator()(const Compact& compact) const {
    return "compact " + std::to_string(compact.revision);
  }
  std::string operator()(const LeaseGrant& grant) const {
    return "lease for " + std::to_string(grant.ttl) + " s";
  }
  std::string operator()(const LeaseRevoke&) const { return "end of a lease"; }
  std::string operator()(const LeaseCheckpoint&) const { return "time of leases"; }
  std::string operator()(const RaiseAlarm&) const { return "alarm"; }
  std::string operator()(const ClearAlarm&) const { return "end of an alarm"; }

  std::string list(const std::vector<Operation>& operations) const {
    std::string text;
    for (const Operation& one : operations) {
      text += (text.empty() ? "" : ", ") + std::visit(*this, one.request);
    }
    return text;
  }
};

}  // namespace

std::string in_words(const Request& command) { return std::visit(Teller{}, command); }
std::string in_words(const Question& question) { return std::visit(Teller{}, question); }

}  // namespace raft::store
