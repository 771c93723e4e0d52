#pragma once
/// @file
/// A guarded store, and users who ask it for things. Each request goes through the log's bytes, as
/// it would in a cluster.

#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raftd/security/guarded_store.h"
#include "raftd/store/encoding.h"

namespace raft::security {

inline const std::string zero(1, '\0');  ///< as range_end: all keys behind

struct Guarded {
  GuardedStore machine = {};

  /// Somebody who was recognised a moment ago.
  Caller known(const std::string& user) const {
    if (user.empty()) return Nobody{};
    return Recognised{user, machine.users().revision()};
  }

  store::Answer ask(const Caller& caller, const store::Request& request) {
    return answer(machine.apply(signed_by(caller, store::encoded(request))));
  }
  store::Answer ask(const Caller& caller, const UsersRequest& request) {
    return answer(machine.apply(signed_by(caller, encoded(request))));
  }
  store::Answer look(const Caller& caller, const store::Question& question) const {
    return answer(machine.get(signed_by(caller, store::encoded(question))));
  }

  /// Why not; nothing, if it was done.
  std::optional<store::Error> refusal(const std::string& user, const store::Request& request) {
    return error_of(ask(known(user), request));
  }
  std::optional<store::Error> refusal(const std::string& user, const UsersRequest& request) {
    return error_of(ask(known(user), request));
  }
  std::optional<store::Error> refusal_to_read(const std::string& user,
                                              const store::Question& question) const {
    return error_of(look(known(user), question));
  }
  /// The test fails if it is refused.
  void must(const std::string& user, const UsersRequest& request) {
    const auto error = refusal(user, request);
    EXPECT_FALSE(error) << store::describe(*error).text;
  }
  void must(const std::string& user, const store::Request& request) {
    const auto error = refusal(user, request);
    EXPECT_FALSE(error) << store::describe(*error).text;
  }

  /// A user with a role of his own name, which may do this.
  void add(const std::string& user, const std::vector<Permission>& permissions = {}) {
    must("root", AddUser{.name = user, .password_hash = "a hash"});
    must("root", AddRole{user});
    must("root", GrantRole{.user = user, .role = user});
    for (const Permission& one : permissions) {
      must("root", GrantPermission{.role = user, .permission = one});
    }
  }

  /// With root, and everybody has to say who he is.
  static Guarded locked() {
    Guarded guarded;
    guarded.must("", AddUser{.name = "root", .password_hash = "a hash"});
    guarded.must("", GrantRole{.user = "root", .role = "root"});
    guarded.must("", EnableAuth{});
    return guarded;
  }

  static std::optional<store::Error> error_of(const store::Answer& answer) {
    return answer ? std::nullopt : std::optional(answer.error());
  }

 private:
  static store::Answer answer(const std::string& bytes) {
    auto read = store::answer_in(bytes);
    EXPECT_TRUE(read) << read.error();
    return *std::move(read);
  }
};

}  // namespace raft::security
