#pragma once
/// @file
/// Requests, questions and answers as bytes, for the log and for the seam between a server and its
/// state machine. How, is said in store/fields_as_bytes.h.

#include <expected>
#include <string>
#include <string_view>

#include "raftd/store/requests.h"
#include "raftd/store/responses.h"

namespace raft::store {

/// A command for the log.
std::string encoded(const Request& request);
/// For Store::get.
std::string encoded(const Question& question);
std::string encoded(const Answer& answer);

/// Back again. Takes any bytes, and says in a sentence why they are none.
std::expected<Request, std::string> request_in(std::string_view bytes);
std::expected<Question, std::string> question_in(std::string_view bytes);
std::expected<Answer, std::string> answer_in(std::string_view bytes);

}  // namespace raft::store
