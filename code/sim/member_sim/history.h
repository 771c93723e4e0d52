#pragma once
/// @file
/// The committed log, as the members apply it, executed on the model. The log proposes an order of
/// the writes; the clients then check that every response fits that order.

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "sim/member_sim/host.h"
#include "sim/member_sim/model.h"
#include "sim/member_sim/report.h"

namespace raft::member_sim {

/// Checks that all members apply the same commands, and each proposal at most once.
class History {
 public:
  /// The origin and the request ID of a security::ProposalId.
  using Proposal = std::pair<std::uint64_t, std::uint64_t>;
  /// What the model made of a proposal.
  struct Outcome {
    LogIndex index = {};
    std::string_view request = {};  ///< encoded
    store::Answer answer = {};
  };

  /// @param initial  the state that the cluster starts from
  History(Model initial, Report& report)
      : initial_(initial), model_(std::move(initial)), report_(report) {}

  /// The state after every command that any member has applied.
  const Model& model() const { return model_; }
  void applied(const Host& host, LogIndex index, std::string_view command, Millis now);
  /// The model's position after the entry with this index.
  std::size_t position_at(LogIndex index) const;
  /// The highest position that the host is known to have applied, also before a restart.
  std::size_t highest_position(const Host& host) const;
  /// Null unless the proposal has been applied and authorized.
  const Outcome* outcome_of(const Proposal& proposal) const;
  /// A client was told that the proposal has had no effect, so it never may.
  void rejected(const Proposal& proposal) { rejected_.insert(proposal); }
  /// A client was told that the proposal may or may not take effect.
  void abandoned(const Proposal& proposal);
  /// The model after a prefix of the log that results in `state`, if there is one.
  std::optional<Model> prefix_with(const security::GuardedStore& state) const;

 private:
  struct Applied {
    std::string command = {};
    std::size_t position = 0;  // after it
  };

  void check_request(std::string_view request, Millis now);

  Model initial_;
  Model model_;
  Report& report_;
  std::map<LogIndex, Applied> commands_;
  std::map<std::uint64_t, LogIndex> highest_applied_;  // by member ID
  std::map<Proposal, Outcome> outcomes_;
  std::set<Proposal> rejected_;
  std::set<Proposal> abandoned_;
};

}  // namespace raft::member_sim
