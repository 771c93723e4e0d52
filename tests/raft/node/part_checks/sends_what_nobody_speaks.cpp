// A message that no part of the node speaks cannot be sent by it.
#include "good.h"

namespace raft {

struct Rule {
  using hears = Events<Elected>;

  explicit Rule(const Setup&) {}

  void on(const Elected&, auto& node) { node.send({2}, InstallSnapshot{}); }
};

void put_together() { run<Rule>(); }

}  // namespace raft
