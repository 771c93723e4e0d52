#pragma once
/// @file
/// Judges the liveness demands (simulation/liveness_demand.h) while time passes on a stage.
///
/// An honest cluster must be able to meet them, so each holds only for servers that are in touch
/// (simulation/contacts.h), and only from the moment on at which they have been so for long enough.
/// Time that passes by hand counts for nothing, as no clock ticks then. What is done by hand to a
/// leader, an election that somebody causes with `timeout` included, is the servers' to survive;
/// only a message that was never sent, or is taken off its way, begins everything anew.

#include <cstdint>
#include <optional>

#include "analysis/invariants/view.h"
#include "analysis/invariants/violation.h"
#include "analysis/trace/event.h"
#include "raft/core/server_set.h"
#include "raft/core/vocabulary.h"
#include "sim/simulation/contacts.h"
#include "sim/simulation/liveness_demand.h"

namespace raft {

class Stage;

/// What is remembered of the time that has passed. A regular value. It changes nothing on the stage
/// that it looks at, so a run is the same with and without it.
class Liveness {
 public:
  /// A leader is waited for, and a commitment, for this many of the longest election timeouts.
  static constexpr std::uint32_t patience = 20;

  explicit Liveness(LivenessDemands demanded, Term handed_over = {})
      : demanded_(demanded), handed_over_(handed_over) {}

  /// Something is about to be done by hand, or time to pass by itself.
  void begin(const Stage& stage);
  /// Something was done that no demand allows for.
  void begin_anew() { *this = Liveness(demanded_, handed_over_); }
  /// Who looks like this is asked to hand its office over. If it leads it may do so at any time.
  void will_hand_over(const View& asked);
  /// This server's election timeout is ended by hand. It acts as if it had not heard its leader,
  /// and so it is no part of that leader's majority until it has heard it again.
  void will_time_out(ServerId server);
  /// More has happened than a quiet tick.
  void server_has_worked() { news_ = true; }
  /// Time may have passed. Returns the first demand that is not met. Looks once a tick, and
  /// without news only at what time alone can change.
  std::optional<Violation> look(const Stage& stage);

 private:
  using Verdict = std::optional<Violation>;

  // A leader of one term.
  struct Reign {
    ServerId leader = {};
    Term term = {};
    VirtualTime since{0};
    bool undisputed = false;  // in touch with a majority, and no later term is about
    bool settled = false;     // for so long that they have heard it
    std::optional<ServerId> challenger = {};  // the first with a later term after that
  };

  Verdict look_at_reign(const Stage& stage);
  Verdict look_at_progress(const Stage& stage);
  Verdict look_at_memory(const Stage& stage) const;
  Verdict look_at_memory_of(const Stage& stage, ServerId leader) const;

  // They have been in touch with it for so long that they have heard it.
  ServerSet hearers(const Stage& stage, ServerId leader) const;
  bool is_settled(const Stage& stage, const Reign& reign) const;
  Verdict deposed(const Stage& stage, const Reign& reign) const;
  ServerSet answering(const Stage& stage, ServerId leader) const;
  bool goes_on(const Stage& stage);
  ServerSet majority_in_touch(const Stage& stage, VirtualTime time) const;
  Verdict nobody_leads(ServerSet majority) const;
  Verdict leader_is_stuck(const Stage& stage, ServerId leader, ServerSet majority) const;

  LivenessDemands demanded_;
  Term handed_over_;
  VirtualTime now_{0};         // of the time that has passed by itself
  VirtualTime seen_{0};        // the stage's, at the last look
  VirtualTime round_trip_{0};  // at most; it changes by hand only
  bool news_ = true;           // since the last look
  bool goes_on_ = false;       // at the last news
  Contacts contacts_;
  std::optional<Reign> reign_;
  VirtualTime went_on_{0};  // when a leader last committed what it had, or had nothing to commit
  LogIndex committed_;      // how far that was
};

}  // namespace raft
