#pragma once
/// @file
/// The simulator converts each message to its own type and back, which would silently drop whatever
/// a reader has added. These checks make that a compile error.

#include <cstddef>
#include <utility>
#include <variant>

#include "sim/plain_host/translation.h"

namespace raft::mine {

/// Stands for the initializer of one field, of any type.
template <std::size_t position>
struct AnyField {
  template <class Field>
  operator Field() const;
};

template <class Aggregate, std::size_t... positions>
constexpr bool accepts_fields(std::index_sequence<positions...> /*positions*/) {
  return requires { Aggregate{AnyField<positions>{}...}; };
}

/// Whether the struct has at most `count` fields.
template <class Aggregate, std::size_t count>
constexpr bool fits = !accepts_fields<Aggregate>(std::make_index_sequence<count + 1>{});

/// Compiles only if the messages of `Server` have nothing that this chapter's don't.
template <class Server, unsigned chapter>
constexpr bool check_messages() {
  using Messages = plain_host::Messages<Server>;
  using Body = typename Messages::Body;
  using std::variant_alternative_t;
  constexpr auto since = [](unsigned first, std::size_t count) {
    return chapter >= first ? count : 0;
  };
  static_assert(std::variant_size_v<Body> == 4 + since(8, 1) + since(9, 2) + since(10, 3),
                "Body has another number of message types");
  static_assert(fits<typename Messages::Plain, 4>, "Message has an extra field");
  static_assert(fits<variant_alternative_t<0, Body>, since(4, 2) + since(10, 1)>,
                "RequestVote has an extra field, or is not first in Body");
  static_assert(fits<variant_alternative_t<1, Body>, 1>,
                "RequestVoteReply has an extra field, or is not second in Body");
  static_assert(fits<variant_alternative_t<2, Body>, since(3, 4)>,
                "AppendEntries has an extra field, or is not third in Body");
  static_assert(fits<variant_alternative_t<3, Body>, since(3, 2) + since(5, 1)>,
                "AppendEntriesReply has an extra field, or is not fourth in Body");
  if constexpr (chapter >= 3) {
    using Entries = decltype(variant_alternative_t<2, Body>::entries);
    static_assert(fits<typename Entries::value_type, 2 + since(5, 1)>, "Entry has an extra field");
  }
  if constexpr (chapter >= 8) {
    static_assert(fits<variant_alternative_t<4, Body>, 3>, "InstallSnapshot has an extra field");
  }
  if constexpr (chapter >= 9) {
    static_assert(
        fits<variant_alternative_t<5, Body>, 1> && fits<variant_alternative_t<6, Body>, 1>,
        "VerifyLeader or its reply has an extra field");
  }
  if constexpr (chapter >= 10) {
    static_assert(
        fits<variant_alternative_t<7, Body>, 3> && fits<variant_alternative_t<8, Body>, 2>,
        "RequestPreVote or its reply has an extra field");
    static_assert(fits<variant_alternative_t<9, Body>, 0>, "TimeoutNow has an extra field");
  }
  return true;
}

}  // namespace raft::mine
