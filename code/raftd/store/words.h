#pragma once
/// @file
/// A command or question in a few words, for logs and pictures: "greeting=hello".

#include <string>

#include "raftd/store/requests.h"

namespace raft::store {

/// Long keys and values are cut.
std::string in_words(const Request& command);
std::string in_words(const Question& question);

}  // namespace raft::store
