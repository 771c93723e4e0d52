#pragma once
/// @file
/// One store and somebody who uses it, for tests that tell what happens. Each request goes through
/// the log's bytes, as it would in a cluster.

#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "raftd/store/encoding.h"
#include "raftd/store/store.h"

namespace raft::store {

struct Client {
  Store store = {};

  Answer ask(const Request& request) {
    const auto answer = answer_in(store.apply(encoded(request)));
    EXPECT_TRUE(answer) << answer.error();
    return *answer;
  }
  /// What was answered; the test fails if it was an error or something else.
  template <class Body>
  Body ask(const Request& request) {
    return body<Body>(ask(request));
  }
  /// Fails the test if the store rejects the request.
  void apply(const Request& request) {
    const Answer answer = ask(request);
    EXPECT_TRUE(answer) << describe(answer.error()).text;
  }
  /// Why it was refused; the test fails if it was not.
  Error refused(const Request& request) {
    const Store before = store;
    const Answer answer = ask(request);
    EXPECT_FALSE(answer) << "this was to be refused";
    EXPECT_EQ(store, before) << "an error changes nothing";
    return answer ? Error{} : answer.error();
  }

  Revision put(std::string key, std::string value = "v", LeaseId lease = 0) {
    return ask(Put{.key = std::move(key), .value = std::move(value), .lease = lease})
        .value()
        .revision;
  }
  std::int64_t remove(std::string key, std::string range_end = "") {
    return ask<DeleteRangeResponse>(
               DeleteRange{.key = std::move(key), .range_end = std::move(range_end)})
        .deleted;
  }

  Answer look(const Question& question) const {
    const auto answer = answer_in(store.get(encoded(question)));
    EXPECT_TRUE(answer) << answer.error();
    return *answer;
  }
  RangeResponse range(const Range& range) const { return body<RangeResponse>(look(range)); }
  /// The key; everything is 0 if it is not there.
  KeyValue get(std::string key, Revision revision = 0) const {
    const auto found = range({.key = std::move(key), .revision = revision}).kvs;
    return found.empty() ? KeyValue{} : *found.front();
  }
  /// The keys that were found, in the order in which they came.
  std::string names(const Range& range) const {
    std::string names;
    for (const auto& kv : this->range(range).kvs) names += (names.empty() ? "" : " ") + kv->key;
    return names;
  }

  template <class Body>
  static Body body(const Answer& answer) {
    EXPECT_TRUE(answer) << describe(answer.error()).text;
    if (!answer) return {};
    const Body* const body = std::get_if<Body>(&answer->body);
    EXPECT_NE(body, nullptr) << "another answer was expected";
    return body == nullptr ? Body{} : *body;
  }
};

/// All keys.
inline const std::string from_the_first{'\0'};
inline const std::string to_the_last{'\0'};

}  // namespace raft::store
