#pragma once
/// @file
/// Forwarding header: new code should include rendering/annotated.h.

#include <string>

#include "rendering/annotated.h"

namespace raft {

using ToldOptions = AnnotatedOptions;
inline std::string told(const Trace& trace, const ToldOptions& options = {}) {
  return annotated(trace, options);
}

}  // namespace raft
