#pragma once
/// @file
/// Chapter 6: a client of the cluster. It asks one server; if that server does not lead, it asks
/// whom it is pointed to, or the next one; if no answer comes, it does not know whether its command
/// was executed, says so, and goes on with something else. Paper section 8; dissertation chapter 6.
///
/// Chapter 9: it may ask again instead, and again, until its patience ends. If each of its commands
/// is one of a session (clients/sessions.h), that does no harm.

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "raft/clients/session_text.h"
#include "raft/core/random.h"
#include "raft/core/server_set.h"
#include "raft/node/input.h"

namespace raft {

/// What clients want, and how patient they are.
struct Workload {
  std::chrono::microseconds think_min{std::chrono::milliseconds(5)};  ///< between two operations
  std::chrono::microseconds think_max{std::chrono::milliseconds(25)};
  std::chrono::microseconds patience{std::chrono::milliseconds(400)};  ///< then: outcome unknown
  std::chrono::microseconds pause{std::chrono::milliseconds(20)};      ///< after a refusal
  std::chrono::microseconds retry{0};  ///< no answer for so long: the same again; 0: never
  std::uint32_t keys = 3;              ///< how many keys all clients share: x, y, z, ...
  std::uint32_t reads = 400'000;       ///< how many of a million operations only read
  /// Reads take no entry in the log, and are kept from being old in this way; none: they are
  /// commands like any others.
  std::optional<ReadPolicy> read_policy = {};
  std::uint32_t compare_and_sets = 0;  ///< how many of a million write only over what they expect
  std::uint32_t additions = 0;         ///< how many of a million add to a counter: X, Y, Z, ...
  bool sessions = false;               ///< each client has one, and its commands belong to it

  friend bool operator==(const Workload&, const Workload&) = default;
};

/// One client: a regular value without clock or network; whoever hosts it carries its requests.
class Client {
 public:
  Client(std::uint32_t number, const Workload& workload, std::uint64_t seed)
      : number_(number), workload_(workload), random_(seed) {}

  const Workload& workload() const { return workload_; }

  /// Thinks of the next operation, and of how long it will think before it calls. What is no read,
  /// compare-and-set or addition is a put.
  std::string next_command();
  std::chrono::microseconds thinking_time();

  /// The key, if this command of its only reads, and shall take no entry in the log.
  std::optional<std::string> reads(const std::string& command) const;
  /// What it says to a server that wants `command` executed, its last one; or it has yet to open
  /// the session to which that shall belong.
  std::string request(const std::string& command);
  /// How many requests it has made. Only the last one is made again if it was refused.
  std::uint64_t requests() const { return requests_; }
  /// This session was opened. False if it has one already: it had asked twice.
  bool begin_session(std::uint64_t session);

  /// The answer to the last command. Of a key that it has read or written a client expects, when it
  /// compares and sets, the value that it saw last; others may have written another one since.
  void answered(const std::string& result);

  /// Whom to ask first: the server that answered last, or any of `servers`. What every server can
  /// answer, a read that is verified or local, goes to any.
  ServerId server(ServerSet servers);
  /// That server did not lead; `leader` is whom it pointed to.
  void pointed_to(std::optional<ServerId> leader) { favourite_ = leader, any_.reset(); }
  /// No answer came: better ask another one next time.
  void disappointed() { favourite_.reset(), any_.reset(); }

  friend bool operator==(const Client&, const Client&) = default;

 private:
  std::uint32_t number_;
  Workload workload_;
  Random random_;
  std::optional<ServerId> favourite_;
  bool asks_any_ = false;        // the last command can be answered by every server
  std::optional<ServerId> any_;  // whom it is asked of
  std::uint64_t requests_ = 0;
  std::optional<std::uint64_t> session_;
  std::uint64_t command_ = 0;  // the number of the last one in its session
  std::uint64_t writes_ = 0;
  std::string key_;                          // of the last command
  std::string value_;                        // that it puts if it is answered "ok"; "": it reads
  std::map<std::string, std::string> seen_;  // the last value of each key
};

inline std::chrono::microseconds Client::thinking_time() {
  return random_.between(workload_.think_min, workload_.think_max);
}

inline std::string Client::next_command() {
  ++command_;
  const auto nth = random_.between(0, workload_.keys == 0 ? 0 : workload_.keys - 1);
  key_ = std::string(1, static_cast<char>('a' + (nth + 23) % 26));  // x, y, z, a, b, ...
  value_.clear();
  const std::uint64_t chance = random_.between(0, 999'999);
  const std::uint64_t reads = workload_.reads;
  const std::uint64_t compare_and_sets = reads + workload_.compare_and_sets;
  const std::uint64_t additions = compare_and_sets + workload_.additions;
  asks_any_ =
      chance < reads && workload_.read_policy.value_or(ReadPolicy::lease) != ReadPolicy::lease;
  any_.reset();
  const bool adds = chance >= compare_and_sets && chance < additions;
  // Numbers are added to counters of their own, since what is put is no number. Half of the reads
  // are of counters, if there are any.
  if (adds || (chance < reads / 2 && workload_.additions > 0)) {
    key_[0] = static_cast<char>(key_[0] - 'a' + 'A');
  }
  if (chance < reads) return "get " + key_;
  if (adds) return "add " + key_ + " " + std::to_string(number_);
  // Every write is of a value that no other write has, so that a read tells which write it saw.
  value_ = std::to_string(number_) + "." + std::to_string(++writes_);
  if (chance >= additions) return key_ + "=" + value_;
  const auto seen = seen_.find(key_);
  return "cas " + key_ + " " + (seen == seen_.end() ? "nothing" : seen->second) + " " + value_;
}

inline std::optional<std::string> Client::reads(const std::string& command) const {
  constexpr std::string_view get = "get ";
  if (!workload_.read_policy || !command.starts_with(get)) return std::nullopt;
  return command.substr(get.size());
}

inline std::string Client::request(const std::string& command) {
  ++requests_;
  if (!workload_.sessions || reads(command)) return command;
  if (!session_) return std::string(open_session);
  return to_string(SessionCommand{*session_, command_, command});
}

inline bool Client::begin_session(std::uint64_t session) {
  if (session_) return false;
  session_ = session;
  command_ = 1;
  return true;
}

inline void Client::answered(const std::string& result) {
  if (says_session_has_ended(result)) return session_.reset();
  if (value_.empty()) {
    seen_[key_] = result;
  } else if (result == "ok") {
    seen_[key_] = value_;
  }
}

inline ServerId Client::server(ServerSet servers) {
  std::optional<ServerId>& asked = asks_any_ ? any_ : favourite_;
  if (asked && servers.contains(*asked)) return *asked;
  auto nth = random_.between(0, servers.empty() ? 0 : servers.size() - 1);
  for (const ServerId server : servers) {
    if (nth-- == 0) asked = server;
  }
  return asked.value_or(ServerId{});
}

}  // namespace raft
