#pragma once
/// @file
/// Forwarding header: new code should include trace/json_fields.h.

#include "trace/json_fields.h"
#include "trace/message_kind.h"

namespace raft {

namespace json {
inline constexpr auto message_types = message_names;
}  // namespace json

}  // namespace raft
