#pragma once
/// @file
/// Forwarding header: new code should include rendering/svg_elements.h.

#include <string>
#include <string_view>

#include "rendering/svg_elements.h"
#include "text/as_xml.h"
#include "tracing/replay.h"

namespace raft {

namespace svg_element {
inline std::string escaped(std::string_view text) { return as_xml(text); }
}  // namespace svg_element

}  // namespace raft
