#pragma once
/// @file
/// Chapter 9 on the stage, for a node that is no whole server: a host that answers reads, or has
/// sessions of its own. The book's nodes need none of it, as a whole server does both. It is for a
/// Raft that comes from elsewhere, a reader's for instance.

#include <optional>
#include <string>

#include "raft/background/key_value_store.h"
#include "raft/clients/session_text.h"
#include "sim/simulation/host.h"

namespace raft {

/// A host that the stepwise driver lets serve clients.
class ServingHost : public Host {
 public:
  /// Whether read() leads to anything.
  virtual bool answers_reads() const = 0;
  /// A client wants to read. A step like any other; the answer with this ticket, in this step or in
  /// a later one, is a ReadAt or a Refused.
  virtual void read(Ticket ticket, Effects& effects, Occurrences& occurrences) = 0;
  /// A command of a session is committed, and not always for the first time. What its client is to
  /// be told; none, if the driver's own machine shall see to it (clients/sessions.h).
  virtual std::optional<std::string> execute(const SessionCommand& said, KeyValueStore& store) = 0;
};

/// The same host, if it is one of these. The WebAssembly modules are compiled without the types
/// that this takes at run time, so each defines serving_without_rtti() for the hosts that it has.
inline ServingHost* serving([[maybe_unused]] Host* host) {
#ifdef __cpp_rtti
  return dynamic_cast<ServingHost*>(host);
#else
  ServingHost* serving_without_rtti(Host*);
  return serving_without_rtti(host);
#endif
}

}  // namespace raft
