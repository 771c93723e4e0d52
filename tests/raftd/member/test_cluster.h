#pragma once
// A simulated cluster that a test drives one request at a time.

#include <gtest/gtest.h>

#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "raftd/store/encoding.h"
#include "sim/member_sim/simulated_cluster.h"

namespace raft::member {

using member_sim::ClusterSettings;
using member_sim::Host;
using member_sim::Millis;
using member_sim::Packet;
using std::chrono::seconds;

// Applies a request directly, to prepare the state that a cluster starts from.
template <class AnyRequest>
void prepare(security::GuardedStore& state, const AnyRequest& request) {
  const std::string bytes = encoded(request);
  ASSERT_TRUE(store::answer_in(state.apply(security::signed_by(security::TheCluster{}, bytes))));
}

inline const RequestContext as_root{CommonName{"root"}};
inline const RequestContext as_alice{CommonName{"alice"}};

// Authentication is on, and alice has a role without permissions.
inline security::GuardedStore state_with_alice() {
  security::GuardedStore state;
  for (const std::string name : {"root", "alice"}) {
    prepare(state, security::UsersRequest(security::AddUser{name, "hash"}));
    prepare(state, security::UsersRequest(security::AddRole{name}));
    prepare(state, security::UsersRequest(security::GrantRole{name, name}));
  }
  prepare(state, security::UsersRequest(security::EnableAuth{}));
  return state;
}

inline std::optional<store::Error> error_of(const Response& response) {
  return response.result ? std::nullopt : std::optional(response.result.error());
}

template <class Body>
Body body_of(const Response& response) {
  return std::get<Body>(std::get<store::Response>(response.result.value()).body);
}

// The responses to one request. There must never be two.
using Responses = std::shared_ptr<std::vector<Response>>;

struct WithReport {
  member_sim::Report report;
};

// It has a leader once it is constructed.
class TestCluster : public WithReport, public member_sim::SimulatedCluster {
 public:
  explicit TestCluster(const ClusterSettings& settings = {},
                       const security::GuardedStore* state = nullptr)
      : SimulatedCluster(settings, report, {}, state) {
    run_until([this] { return leader() != nullptr; });
    run_for(Millis(200));
  }
  ~TestCluster() override { EXPECT_FALSE(report.failure) << report.failure->detail; }

  void run_for(Millis duration) { run_to(now() + duration); }
  void run_until(const std::function<bool()>& condition) {
    for (const Millis limit = now() + seconds(30); !condition(); run_for(Millis(1))) {
      if (now() >= limit || report.failure) throw std::runtime_error("the condition never held");
    }
  }

  // The running members other than the leader, in the order of their slots.
  Host& follower(std::size_t index = 0) {
    for (Host& host : hosts()) {
      if (host.member && &host != leader() && index-- == 0) return host;
    }
    throw std::runtime_error("no such follower");
  }

  Responses submit(Host& host, Request request, RequestContext context = {}) {
    auto responses = std::make_shared<std::vector<Response>>();
    input(host, [this, responses, request = std::move(request),
                 context = std::move(context)](Member& member) {
      last_request = member.submit(request, context, [responses](Response response) {
        EXPECT_TRUE(responses->empty());
        responses->push_back(std::move(response));
      });
    });
    return responses;
  }
  Response await(const Responses& responses) {
    run_until([&] { return !responses->empty(); });
    return responses->front();
  }
  Response call(Host& host, Request request, RequestContext context = {}) {
    return await(submit(host, std::move(request), std::move(context)));
  }

  Response put(Host& host, std::string key, std::string value = "v") {
    return call(host, WriteRequest{store::Put{std::move(key), std::move(value)}});
  }
  // How often the key has been written, according to a linearizable read.
  std::int64_t version_of(const std::string& key) {
    const auto range =
        body_of<store::RangeResponse>(call(*leader(), ReadRequest{store::Range{key}}));
    return range.kvs.empty() ? 0 : range.kvs.front()->version;
  }

  RequestId last_request = 0;
};

// Null unless the packet is a peer message of this type.
template <class Type>
const Type* peer_message_in(const Packet& packet) {
  const auto* const message = std::get_if<PeerMessage>(&packet);
  return message != nullptr ? std::get_if<Type>(message) : nullptr;
}

}  // namespace raft::member
