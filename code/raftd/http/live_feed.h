#pragma once
/// @file
/// A member's part of the run, told to a page that draws it while it goes on (code/web/live). Each
/// server-sent event is a line as in trace/json_lines.h, with the words that our renderers have.

#include <memory>

#include "raftd/http/http_listener.h"
#include "raftd/tracing/recorder.h"

namespace raft::service {

/// Tells it until the client leaves. A client that cannot follow is hung up on, and may ask again.
Recorder::Listener live_feed(std::shared_ptr<HttpAnswer> answer);

}  // namespace raft::service
