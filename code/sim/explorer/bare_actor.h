#pragma once
/// @file
/// A node, and what its disk holds. It has saved each step as soon as it is taken, so a power
/// failure comes between two steps.

#include <algorithm>
#include <cstdint>
#include <memory>

#include "sim/explorer/actor.h"
#include "sim/simulation/host.h"

namespace raft {

class BareActor final : public Actor {
 public:
  BareActor(std::shared_ptr<const Host> host, std::shared_ptr<const Saved> disk);

  Next take(const Input& input, Wake& wake) const override;
  Next restart(const NodeType& node, const Setup& setup, unsigned operations,
               Wake& wake) const override;

  View view() const override { return host_->view(); }
  Term earliest(bool may_crash) const override {
    return may_crash ? std::min(term(), disk_->term_and_vote.current_term) : term();
  }
  std::uint64_t look(bool with_disk) const override;
  std::uint64_t digest(const Permutation& permutation, bool with_disk) const override;

 private:
  std::shared_ptr<const Host> host_;
  std::shared_ptr<const Saved> disk_;
  std::uint64_t look_;
  KnownDigests host_digests_;
  KnownDigests disk_digests_;
};

}  // namespace raft
