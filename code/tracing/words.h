#pragma once
/// @file
/// Forwarding header: new code should include rendering/words.h.

#include <string_view>

#include "rendering/words.h"
#include "text/readable.h"
#include "trace/message_kind.h"
#include "tracing/replay.h"

namespace raft {

inline std::string_view type_of(const Message& message) { return name_of(kind_of(message)); }

}  // namespace raft
