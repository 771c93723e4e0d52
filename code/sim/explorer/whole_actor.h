#pragma once
/// @file
/// A whole server, with its disk of bytes. The disk stands still but for moves that let it end
/// operations. So the server may go on for any time while they wait, and the power may fail between
/// any two of them; then all is lost that was not synced.
///
/// Most operations end without the server noticing, as it waits for the last of several. They
/// change what a power failure leaves, and nothing else. Therefore a move ends all operations up to
/// the next of which the server hears, and a power failure comes after any number of those before.

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "sim/explorer/actor.h"
#include "sim/simulation/driver.h"

namespace raft {

class WholeActor final : public Actor {
 public:
  /// @param driver of a whole server that runs, and has done all that it can do without its disk
  explicit WholeActor(std::unique_ptr<Driver> driver);

  Next take(const Input& input, Wake& wake) const override;
  Next restart(const NodeType& node, const Setup& setup, unsigned operations,
               Wake& wake) const override;
  Next end_operations(unsigned operations, Wake& wake) const override;
  Next make_snapshot(Wake& wake) const override;
  Next read(Ticket ticket, Wake& wake) const override;

  LogIndex applied() const override { return driver_->applied(); }
  unsigned hears_after() const override;
  std::vector<unsigned> crash_points() const override;
  View view() const override { return driver_->view(); }
  Term earliest(bool may_crash) const override;
  std::uint64_t look(bool with_disk) const override;
  std::uint64_t digest(const Permutation& permutation, bool with_disk) const override;

 private:
  Next after(std::unique_ptr<Driver> driver, Wake& wake) const;
  unsigned unheard() const;
  std::uint64_t digest_of_all(const Relabelling& names, bool with_disk) const;

  std::unique_ptr<const Driver> driver_;
  KnownDigests digests_;
  KnownDigests digests_with_disk_;
  // Looked up when somebody asks.
  mutable std::optional<unsigned> unheard_;
  mutable std::optional<Term> term_on_disk_;
};

}  // namespace raft
