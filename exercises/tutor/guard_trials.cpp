#include "guard_trials.h"

#include <fmt/format.h>

#include <array>
#include <initializer_list>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/core/random.h"
#include "raftd/security/guarded_store.h"
#include "raftd/store/encoding.h"
#include "sim/bugs/security.h"

using namespace raft::store;
using namespace raft::security;

namespace {

constexpr const char* secret = "4711";

const std::vector<Permission>& permissions() {
  static const std::vector<Permission> all = {{Access::read_write, "coats/", "coats0"},
                                              {Access::write, "lost/", "lost0"}};
  return all;
}

Rights rights_of_counter() {
  Rights mine;
  for (const Permission& one : permissions()) {
    mine.writable.add(one.keys());
    if (one.access == Access::read_write) mine.readable.add(one.keys());
  }
  return mine;
}

// The same in the book's words.
Users with_counter() {
  Users users;
  const auto ask = [&](const UsersRequest& request) { users.execute(Nobody{}, request).value(); };
  ask(AddUser{.name = "root"});
  ask(GrantRole{.user = "root", .role = "root"});
  ask(AddUser{.name = "counter"});
  ask(AddRole{"coats"});
  ask(GrantRole{.user = "counter", .role = "coats"});
  for (const Permission& one : permissions()) {
    ask(GrantPermission{.role = "coats", .permission = one});
  }
  ask(EnableAuth{});
  return users;
}

template <class AnyGuard>
bool lets_through(const Txn& txn) {
  static const Users users = with_counter();
  static const Caller counter = Recognised{"counter", users.revision()};
  static const Leases none{};
  return !AnyGuard(counter, users, none).objection_to(raft::store::Request(txn));
}

struct Attempt {
  std::string_view what;
  Txn txn;
};

std::string trouble(Check check, const std::string& what, const Txn& txn) {
  const bool yours = check(rights_of_counter(), txn);
  if (yours == lets_through<Guard>(txn)) return "";
  return fmt::format(
      "Request: {}\nYou {} it, but it should be {}. The counter may read and write keys under "
      "coats/, and only write keys under lost/.",
      what, yours ? "allowed" : "denied", yours ? "denied" : "allowed");
}

std::string trouble(Check check, const std::vector<Attempt>& attempts) {
  for (const auto& [what, txn] : attempts) {
    if (auto found = trouble(check, std::string(what), txn); !found.empty()) return found;
  }
  return "";
}

Txn only(Operation operation) { return {.success = {std::move(operation)}}; }

std::string describe_keys(const std::string& key, const std::string& range_end) {
  return range_end.empty() ? key : key + ".." + range_end;
}

std::string describe(const Txn& txn);
std::string describe(const Range& range) {
  return "get " + describe_keys(range.key, range.range_end);
}
std::string describe(const Put& put) {
  return "put " + put.key + (put.prev_kv ? " with prev_kv" : "");
}
std::string describe(const DeleteRange& range) {
  return "delete " + describe_keys(range.key, range.range_end) +
         (range.prev_kv ? " with prev_kv" : "");
}

std::string describe(const Txn& txn) {
  std::string parts;
  const auto add = [&](const std::string& part) { parts += (parts.empty() ? "" : "; ") + part; };
  const auto text_of = [](const Operation& operation) {
    return std::visit([](const auto& request) { return describe(request); }, operation.request);
  };
  for (const Compare& one : txn.compare) add("compare " + describe_keys(one.key, one.range_end));
  for (const Operation& one : txn.success) add("on success, " + text_of(one));
  for (const Operation& one : txn.failure) add("on failure, " + text_of(one));
  return "txn {" + parts + "}";
}

// Draws what a counter may think of in a long night.
class Night {
 public:
  explicit Night(std::uint64_t seed) : random_(seed) {}

  Txn transaction(int depth = 0) {
    Txn txn;
    if (one_of(3) == 0) txn.compare.push_back({.key = key(), .range_end = end()});
    for (auto* branch : {&txn.success, &txn.failure}) {
      while (one_of(3) == 0) branch->push_back(operation(depth));
    }
    return txn;
  }

 private:
  Operation operation(int depth) {
    switch (one_of(depth < 2 ? 4 : 3)) {
      case 0:
        return {Range{.key = key(), .range_end = end()}};
      case 1:
        return {Put{.key = key(), .prev_kv = one_of(3) == 0}};
      case 2:
        return {DeleteRange{.key = key(), .range_end = end(), .prev_kv = one_of(3) == 0}};
      default:
        return {transaction(depth + 1)};
    }
  }
  std::string key() {
    constexpr std::array keys = {"coats/1", "coats/7", "coats/9", "lost/hat", "safe/code"};
    return keys[one_of(one_of(3) == 0 ? keys.size() : 4)];
  }
  std::string end() { return one_of(6) == 0 ? "lost/z" : ""; }
  std::uint64_t one_of(std::uint64_t choices) { return random_.between(0, choices - 1); }

  raft::Random random_;
};

}  // namespace

std::string trouble_with_deeds(Check check) {
  return trouble(check, {{"put coats/7", only({Put{.key = "coats/7"}})},
                         {"put safe/code", only({Put{.key = "safe/code"}})},
                         {"delete coats/7", only({DeleteRange{.key = "coats/7"}})},
                         {"delete the range from coats/7 to safe/z",
                          only({DeleteRange{.key = "coats/7", .range_end = "safe/z"}})},
                         {"get coats/7", only({Range{.key = "coats/7"}})},
                         {"get safe/code", only({Range{.key = "safe/code"}})}});
}

std::string trouble_with_answers(Check check) {
  return trouble(
      check,
      {{"put lost/hat", only({Put{.key = "lost/hat"}})},
       {"put lost/hat and return its previous value",
        only({Put{.key = "lost/hat", .prev_kv = true}})},
       {"delete lost/hat and return its previous value",
        only({DeleteRange{.key = "lost/hat", .prev_kv = true}})},
       {"compare the value of safe/code with 4711",
        {.compare = {{.target = CompareTarget::value, .key = "safe/code", .value = secret}}}}});
}

std::string trouble_with_what_is_inside(Check check) {
  return trouble(
      check, {{"put safe/code in the success branch",
               {.compare = {{.key = "coats/7"}}, .success = {{Put{.key = "safe/code"}}}}},
              {"get safe/code in the failure branch",
               {.compare = {{.key = "coats/7"}}, .failure = {{Range{.key = "safe/code"}}}}},
              {"get safe/code in a nested transaction", only({only({Range{.key = "safe/code"}})})},
              {"get coats/7 in a nested transaction", only({only({Range{.key = "coats/7"}})})}});
}

std::string trouble_with_drawn_transactions(Check check) {
  Night night(12);
  for (int i = 0; i < 5000; ++i) {
    const Txn txn = night.transaction();
    if (auto found = trouble(check, describe(txn), txn); !found.empty()) return found;
  }
  return "";
}

std::string passed_by_the_guard(const Txn& txn) {
  if (!lets_through<Guard>(txn)) return "";
  return "The correct permission check allows this request. Yours must be one that it denies.";
}

std::string code_kept_by_the_hasty_guard(const Txn& txn) {
  if (!lets_through<LooksAtTheTopOnly>(txn))
    return "The buggy permission check also denies this request.";
  // A response reveals something about the code only if it depends on the code.
  std::vector<std::string> responses;
  for (const char* code : {secret, "0815"}) {
    Store store;
    (void)store.execute(Put{.key = "safe/code", .value = code});
    responses.push_back(encoded(store.execute(txn)));
    const auto now =
        std::get<RangeResponse>(store.read(Range{.key = "safe/code"}).value().body).kvs;
    if (now.empty() || now.front()->value != code) return "";
  }
  if (responses[0] != responses[1]) return "";
  return "The buggy permission check allows this request, but it neither reveals nor changes "
         "safe/code.";
}
