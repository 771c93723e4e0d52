#pragma once
/// @file
/// Requests and responses as short text, for plans, traces and failures.

#include <string>

#include "raftd/member/request.h"

namespace raft::member_sim {

/// "put k1=v7 with lease 3f2a".
std::string describe(const member::Request& request);
/// "revision 9: k1=v7@9", or the error's message.
std::string describe(const store::Answer& answer);
std::string describe(const member::Response& response);
/// "alice", "alice with a JWT" or "an anonymous client".
std::string describe(const member::Credentials& credentials);
/// "k1=v7@9", or "delete k1@9".
std::string describe(const store::KeyValue& kv);
/// "k1", or "k1..k5".
std::string describe_keys(const std::string& key, const std::string& range_end);
/// "lease 3f2a": only the first hexadecimal digits.
std::string describe_lease(store::LeaseId id);

}  // namespace raft::member_sim
