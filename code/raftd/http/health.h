#pragma once
/// @file
/// etcd's health endpoints, for load balancers and supervisors:
///
///     /health                  no alarm is active, and a linearizable read succeeds
///     /livez                   the member responds. If it does not, restart it
///     /readyz                  it can serve clients. If it cannot, use another member
///     /livez/NAME, /readyz/NAME    a single check

#include <memory>
#include <string_view>

#include "raftd/http/http_listener.h"
#include "raftd/runtime/runtime.h"

namespace raft::service {

bool is_health_path(std::string_view path);

/// Runs the checks on the member's thread, and responds with 200 or 503.
/// @param path   one that is_health_path() accepts
/// @param query  the parameters, without the question mark
void serve_health(Runtime& runtime, std::string_view path, std::string_view query,
                  const std::shared_ptr<HttpAnswer>& answer);

}  // namespace raft::service
