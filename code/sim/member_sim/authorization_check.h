#pragma once
/// @file
/// The permissions that each request requires, and whether the model agrees with a member's
/// decision to allow or deny it.

#include <cstddef>
#include <optional>

#include "sim/member_sim/model.h"

namespace raft::member_sim {

/// @param keys  the store's keys, because access to a lease requires access to those attached to it
Requirement requirement_of(const store::Request& request, const Model::Keys& keys);

/// Whether the error means that authentication or authorization has failed.
bool is_denial(store::Error error);

/// The states of the model in which a member may have decided. They end with the latest one.
struct DecisionWindow {
  std::size_t first_position = 0;
  std::optional<store::Revision> revision = {};  ///< if set, only the states with this revision
};

/// Whether some state in the window gives this decision. A watch counts as a read of its keys only
/// if it is passed as a ReadRequest, because its stream reports that denial.
bool model_can_decide(const Model& model, const DecisionWindow& window,
                      const member::Credentials& credentials, const member::Request& request,
                      Denial decision);
/// Whether some state in the window denies the request, for any reason.
bool model_can_deny(const Model& model, const DecisionWindow& window,
                    const member::Credentials& credentials, const member::Request& request);

}  // namespace raft::member_sim
