#pragma once
/// @file
/// The JSON interface described for tools that make clients, forms or tests of it.

#include <string>

namespace raft::service {

/// An OpenAPI 3 document of all paths (http/http_paths.h). It is made of the same descriptions
/// as the messages themselves, so it cannot say anything else than they do.
std::string openapi();

}  // namespace raft::service
