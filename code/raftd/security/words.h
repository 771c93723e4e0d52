#pragma once
/// @file
/// A command in a few words, for logs and pictures: "alice: greeting=hello". What is
/// secret about users is not in them.

#include <string>
#include <string_view>

namespace raft::security {

/// Of a command as it stands in the log (security/guarded_store.h). Takes any bytes.
std::string command_in_words(std::string_view command);

}  // namespace raft::security
