#include "sim/simulation/dynamic_host.h"

#include <optional>
#include <vector>

#include "sim/simulation/dynamic_node.h"
#include "sim/simulation/part_adapter.h"

namespace raft {
namespace {

class DynamicHost final : public Host {
 public:
  DynamicHost(std::span<const PartType* const> parts, const Setup& setup) : node_(parts, setup) {}

  void step(const Input& input, Effects& effects, Occurrences& occurrences) override {
    record_in(&occurrences);
    node_.step(input, effects);
    record_in(nullptr);
  }
  void hear(const ServerEvent& event, Effects& effects, Occurrences& occurrences) override {
    record_in(&occurrences);
    node_.step(event, effects);
    record_in(nullptr);
  }
  bool restore(const Saved& saved, Effects& effects, Occurrences& occurrences) override {
    record_in(&occurrences);
    const bool valid = node_.restore(saved, effects);
    record_in(nullptr);
    return valid;
  }

  MemberId holder(ServerId seat) const override {
    const Membership* membership = node_.shared().membership;
    return membership ? membership->roster().holder(seat) : MemberId{};
  }
  std::optional<Snapshot> snapshot_after(LogIndex applied) const override {
    const Compaction* compaction = node_.shared().compaction;
    return compaction ? compaction->snapshot_after(applied, node_) : std::nullopt;
  }
  View view() const override {
    // view_of sees every member of DynamicNode, so take back what came from a placeholder.
    View view = view_of(node_);
    if (!node_.shared().membership) view.members = {.voters = node_.voters};
    if (!node_.shared().compaction) view.snapshot = nullptr;
    return view;
  }
  StateSummary summary() const override { return summary_of(node_); }
  const Log& log() const override { return node_.log; }

  std::unique_ptr<Host> clone() const override { return std::make_unique<DynamicHost>(*this); }
  std::uint64_t digest() const override { return fingerprint(Digest{}); }
  std::uint64_t digest(const Relabelling& names) const override {
    return fingerprint(RelabelledDigest(names));
  }
  bool treats_all_alike() const override { return true; }

 private:
  void record_in(Occurrences* occurrences) {
    node_.shared().observer->notebook.pages = occurrences;
  }
  std::uint64_t fingerprint(auto digest) const {
    for (const Cloned<DynamicPart>& part : node_.parts()) part->add_to(digest);
    return digest.value();
  }

  DynamicNode node_;
};

}  // namespace

std::unique_ptr<Host> assemble_host(std::span<const PartType* const> parts, const Setup& setup) {
  std::vector<const PartType*> observed = {&part_type<Observer>()};
  observed.insert(observed.end(), parts.begin(), parts.end());
  return std::make_unique<DynamicHost>(observed, setup);
}

}  // namespace raft
