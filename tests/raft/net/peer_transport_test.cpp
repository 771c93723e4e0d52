/// @file
/// The peer transport on loopback, against itself and against raw sockets.

#include "raft/transport/peer_transport.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <atomic>
#include <future>
#include <list>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "raft/core/random.h"
#include "raft/net/fixtures.h"
#include "raft/transport/socket.h"
#include "raft/wire/framing.h"

namespace raft::net::peer_transport_test {
namespace {

using namespace std::chrono_literals;
using namespace std::string_literals;
using testing::HasSubstr;

std::string framed(std::string_view bytes) {
  std::string stream;
  wire::frame(bytes, stream);
  return stream;
}

// Records what its transport reports.
struct Peer {
  std::optional<PeerTransport> transport;
  std::uint16_t port = 0;
  std::expected<Access, std::string> verdict = Access::member;
  std::function<void()> during_hello = [] {};
  std::vector<Inbound> hellos;
  std::vector<std::string> frames;
  std::vector<std::string> replies;
  std::vector<Failure> inbound_failures;
  std::vector<Failure> outbound_failures;
  int connects = 0;
  int partial_frames = 0;
  std::string announcement;

  void announce(std::string latest) {
    announcement = std::move(latest);
    transport->update_announcements();
  }
  std::string address() const { return "127.0.0.1:" + std::to_string(port); }
};

// A connection that follows no protocol.
struct Raw {
  std::unique_ptr<Socket> socket;
  std::string received;
  bool closed = false;

  void read() {
    socket->read([this](std::string_view bytes) { received += bytes; },
                 [this](const std::string&) { closed = true; });
  }
};

class Transport : public testing::Test {
 protected:
  Transport() { loop.start({}); }
  ~Transport() override { loop.stop(); }

  template <class Function>
  auto on_loop(Function function) {
    std::packaged_task<decltype(function())()> task(std::move(function));
    auto result = task.get_future();
    loop.post(std::move(task));
    return result.get();
  }
  bool eventually(const std::function<bool()>& condition) {
    return fixtures::eventually([&] { return on_loop(condition); });
  }

  Peer& start(std::uint64_t id, TransportOptions options = {},
              const std::string& address = "127.0.0.1:0") {
    Peer& peer = peers.emplace_back();
    options.cluster = 9;
    options.self = id;
    const PeerTransport::Handlers handlers{
        [&](const Inbound& in) {
          return peer.hellos.push_back(in), peer.during_hello(), peer.verdict;
        },
        [&](const Inbound&, std::string_view frame) { peer.frames.emplace_back(frame); },
        [&](const Inbound&) { ++peer.partial_frames; },
        [&](const Inbound&, const Failure& why) { peer.inbound_failures.push_back(why); },
        [&](std::uint64_t, std::uint32_t) { return peer.announcement; },
        [&](std::uint64_t, std::uint32_t) { ++peer.connects; },
        [&](std::uint64_t, std::string_view frame) { peer.replies.emplace_back(frame); },
        [&](std::uint64_t, const Failure& why) { peer.outbound_failures.push_back(why); }};
    on_loop([&] {
      peer.transport.emplace(loop, options, handlers);
      peer.port = peer.transport->listen(address).value();
    });
    return peer;
  }

  void dial(Peer& from, std::uint64_t id, const std::string& address) {
    on_loop([&] { from.transport->set_peers({{id, {address}}}); });
  }
  bool send(Peer& from, std::uint64_t id, std::string_view frame) {
    return on_loop([&] {
      const bool queued = from.transport->send(id, frame);
      from.transport->flush();
      return queued;
    });
  }
  Failure first(const std::vector<Failure>& failures) {
    if (!eventually([&] { return !failures.empty(); })) return {.reason = "no failure"};
    return on_loop([&] { return failures.front(); });
  }

  Raw& connect_raw(const Peer& peer, const std::string& bytes) {
    Raw& raw = raws.emplace_back();
    std::promise<void> connected;
    on_loop([&] {
      raw.socket = std::make_unique<Socket>(loop);
      raw.socket->connect({"127.0.0.1", peer.port}, [&](const auto&) {
        raw.socket->write(bytes);
        raw.read();
        connected.set_value();
      });
    });
    connected.get_future().wait();
    return raw;
  }
  // Sends `greeting` on each connection, and never reads.
  std::string listen_raw(const std::string& greeting) {
    return on_loop([&] {
      listener.emplace(loop, [this, greeting](std::unique_ptr<Socket> socket) {
        socket->write(greeting);
        accepted.push_back(std::move(socket));
      });
      return "127.0.0.1:" + std::to_string(listener->listen({{"127.0.0.1", 0}}).value());
    });
  }

  TransportOptions with_tls(const TlsCertificates& files) {
    return {.tls = [context = load_tls_context(files).value()] { return context; }};
  }

  void expect_random_frames_arrive(const TransportOptions& options) {
    Peer& sender = start(1, options);
    Peer& receiver = start(2, options);
    dial(sender, 2, receiver.address());
    Random random(1);
    std::vector<std::string> sent;
    for (int i = 0; i < 200; ++i) {
      const std::uint64_t size =
          i % 70 == 9 ? 6 << 20 : random.between(1, 1 << random.between(1, 17));
      sent.push_back(std::to_string(i) + std::string(size, static_cast<char>(random.next())));
      ASSERT_TRUE(send(sender, 2, sent.back()));
    }
    ASSERT_TRUE(eventually([&] { return receiver.frames.size() >= sent.size(); }));
    EXPECT_TRUE(on_loop([&] { return receiver.frames == sent; }));
  }

  fixtures::TemporaryDirectory directory;
  EventLoop loop;
  std::list<Peer> peers;
  std::list<Raw> raws;
  std::optional<Listener> listener;
  std::vector<std::unique_ptr<Socket>> accepted;
};

TEST_F(Transport, delivers_frames_in_order) { expect_random_frames_arrive({}); }

TEST_F(Transport, delivers_frames_in_order_over_tls) {
  expect_random_frames_arrive(
      with_tls(fixtures::make_certificate(directory / "a", "IP:127.0.0.1")));
}

TEST_F(Transport, passes_the_hello_and_replies_only_on_request) {
  Peer& dialer = start(1, {.versions = {1, 3}});
  Peer& receiver = start(2, {.versions = {2, 4}});
  on_loop([&] { dialer.transport->set_hello_payload("payload"); });
  dial(dialer, 2, receiver.address());
  ASSERT_TRUE(eventually([&] { return dialer.connects == 1; }));
  const Inbound in = on_loop([&] { return receiver.hellos.at(0); });
  EXPECT_EQ(in.hello, (Hello{{1, 3}, 9, 1, 2, in.hello.instance, "payload"}));
  EXPECT_EQ(in.version, 3U);
  EXPECT_EQ(in.certificate_names, std::nullopt);

  EXPECT_FALSE(send(receiver, 1, "no outbound connection"));
  on_loop([&] { receiver.transport->reply(in.id, "re", "ply"), receiver.transport->flush(); });
  EXPECT_TRUE(eventually([&] { return dialer.replies == std::vector{"reply"s}; }));
}

TEST_F(Transport, sends_the_latest_announcement_ahead_of_each_frame) {
  const TransportOptions options{.versions = {.max = announcement_version}, .max_queued_bytes = 1};
  Peer& dialer = start(1, options);
  Peer& receiver = start(2, options);
  on_loop([&] { dialer.announce("first"); });
  dial(dialer, 2, receiver.address());
  ASSERT_TRUE(eventually([&] { return dialer.connects == 1; }));
  on_loop([&] {
    EXPECT_TRUE(dialer.transport->send(2, "fills the queue"));
    for (const char* next : {"second", "second"}) dialer.announce(next);
    dialer.transport->flush();
  });
  ASSERT_TRUE(eventually([&] { return receiver.hellos.size() >= 2; }));

  on_loop([&] {
    EXPECT_EQ(receiver.hellos.at(0).announcement, "first");
    EXPECT_EQ(receiver.hellos.back().announcement, "second");
    receiver.verdict = std::unexpected("another history");
    dialer.announce("third");
    dialer.transport->flush();
    dialer.transport->send(2, "depends on the third");
    dialer.transport->flush();
  });
  EXPECT_TRUE(eventually([&] {
    const std::vector<Failure>& failures = dialer.outbound_failures;
    return !failures.empty() && failures.back().reason == "another history";
  }));
  EXPECT_EQ(on_loop([&] { return receiver.frames; }), std::vector{"fills the queue"s});
}

TEST_F(Transport, sends_an_announcement_that_changes_during_the_handshake) {
  const TransportOptions options{.versions = {.max = announcement_version}};
  Peer& dialer = start(1, options);
  Peer& receiver = start(2, options);
  on_loop([&] {
    receiver.during_hello = [&] { dialer.announce("newer"); };
    dialer.transport->set_peers({{2, {receiver.address()}}});
    dialer.transport->send(2, "frame");
  });
  ASSERT_TRUE(eventually([&] { return !receiver.frames.empty(); }));
  EXPECT_EQ(on_loop([&] { return receiver.hellos.back().announcement; }), "newer");
}

TEST_F(Transport, sends_no_announcement_to_a_peer_of_version_1) {
  Peer& dialer = start(1, {.versions = {.max = announcement_version}});
  Peer& receiver = start(2);
  dial(dialer, 2, receiver.address());
  ASSERT_TRUE(eventually([&] { return dialer.connects == 1; }));
  on_loop([&] { dialer.announce("numbers"); });
  send(dialer, 2, "frame");
  ASSERT_TRUE(eventually([&] { return !receiver.frames.empty(); }));
  EXPECT_EQ(on_loop([&] { return receiver.frames; }), std::vector{"frame"s});
  EXPECT_EQ(on_loop([&] { return receiver.hellos.back().announcement; }), "");
}

TEST_F(Transport, accepts_no_frame_before_the_announcement) {
  Peer& receiver = start(2, {.versions = {.max = announcement_version}});
  const Hello hello{.versions = {.max = announcement_version}, .sender = 1, .receiver = 2};
  connect_raw(receiver, framed(encode(hello)) + framed("frame"));
  EXPECT_EQ(first(receiver.inbound_failures).kind, Failure::Kind::protocol);
  EXPECT_TRUE(on_loop([&] { return receiver.frames.empty(); }));
}

TEST_F(Transport, reports_the_reason_for_a_rejection_and_sends_nothing) {
  Peer& dialer = start(1);
  Peer& receiver = start(2);
  on_loop([&] {
    receiver.verdict = std::unexpected("go away");
    dialer.transport->set_peers({{2, {receiver.address()}}});
    dialer.transport->send(2, "stale");
  });
  EXPECT_EQ(first(dialer.outbound_failures).kind, Failure::Kind::rejected);
  EXPECT_EQ(first(dialer.outbound_failures).reason, "go away");
  on_loop([&] { receiver.verdict = Access::member; });
  ASSERT_TRUE(eventually([&] { return dialer.connects == 1; }));
  send(dialer, 2, "fresh");
  EXPECT_TRUE(eventually([&] { return receiver.frames == std::vector{"fresh"s}; }));
}

TEST_F(Transport, rejects_an_incompatible_version) {
  Peer& dialer = start(1, {.versions = {2, 3}});
  dial(dialer, 2, start(2).address());
  EXPECT_THAT(first(dialer.outbound_failures).reason,
              HasSubstr("dialer supports versions 2 to 3 and the listener supports version 1"));
}

TEST_F(Transport, checks_certificates_in_both_directions) {
  const auto ours = fixtures::make_certificate(directory / "ours", "IP:127.0.0.1,DNS:a.test");
  auto theirs = fixtures::make_certificate(directory / "theirs", "IP:127.0.0.1");
  theirs.trusted_ca = ours.trusted_ca;
  Peer& receiver = start(2, with_tls(ours), "0.0.0.0:0");

  Peer& stranger = start(1, with_tls(theirs));
  dial(stranger, 2, receiver.address());
  EXPECT_THAT(first(stranger.outbound_failures).reason, HasSubstr("TLS"));
  Peer& misled = start(1, with_tls(ours));
  dial(misled, 2, "127.0.0.2:" + std::to_string(receiver.port));
  EXPECT_THAT(first(misled.outbound_failures).reason, HasSubstr("IP address mismatch"));
  EXPECT_TRUE(on_loop([&] { return receiver.hellos.empty(); }));

  Peer& member = start(1, with_tls(ours));
  dial(member, 2, receiver.address());
  ASSERT_TRUE(eventually([&] { return member.connects == 1; }));
  EXPECT_EQ(on_loop([&] { return receiver.hellos.at(0).certificate_names; }),
            (std::vector{"127.0.0.1"s, "a.test"s}));
}

TEST_F(Transport, trusts_a_ca_without_its_root) {
  const auto options =
      with_tls(fixtures::make_certificate(directory / "ca", "IP:127.0.0.1", "root"));
  Peer& dialer = start(1, options);
  dial(dialer, 2, start(2, options).address());
  ASSERT_TRUE(eventually([&] { return dialer.connects > 0 || !dialer.outbound_failures.empty(); }));
  EXPECT_EQ(on_loop([&] { return dialer.connects; }), 1);
}

TEST_F(Transport, resolves_the_name_again_and_tries_every_address) {
  const auto moved = std::make_shared<std::atomic<bool>>(false);
  const auto resolver = [moved](const Address& name) -> Resolved {
    if (name.host != "peer.test") return resolve(name);
    return std::vector<Address>{{"127.0.0.9", name.port},
                                {*moved ? "127.0.0.3" : "127.0.0.2", name.port}};
  };
  Peer& dialer = start(1, {.resolver = resolver});
  Peer& before = start(2, {}, "127.0.0.2:0");
  const std::string port = std::to_string(before.port);
  dial(dialer, 2, "peer.test:" + port);
  ASSERT_TRUE(eventually([&] { return dialer.connects == 1; }));
  on_loop([&] { before.transport.reset(); });
  Peer& after = start(2, {}, "127.0.0.3:" + port);
  *moved = true;
  EXPECT_TRUE(eventually([&] { return after.hellos.size() == 1; }));
}

TEST_F(Transport, keeps_working_while_a_lookup_blocks) {
  std::promise<void> release;
  const auto resolver = [wait = release.get_future().share()](const Address& name) -> Resolved {
    if (name.host != "slow.test") return resolve(name);
    wait.wait();
    return std::unexpected("no such name");
  };
  Peer& dialer = start(1, {.resolver = resolver});
  Peer& receiver = start(3);
  on_loop([&] { dialer.transport->set_peers({{2, {"slow.test:1"}}, {3, {receiver.address()}}}); });
  EXPECT_TRUE(eventually([&] { return dialer.connects == 1; }));
  on_loop([&] { dialer.transport.reset(); });
  release.set_value();
}

TEST_F(Transport, listens_on_every_address_of_a_name) {
  const auto resolver = [](const Address&) -> Resolved {
    return std::vector<Address>{{"127.0.0.2", 0}, {"127.0.0.3", 0}};
  };
  Peer& receiver = start(2, {.resolver = resolver}, "both.test:0");
  for (const std::string host : {"127.0.0.2", "127.0.0.3"}) {
    Peer& dialer = start(peers.size() + 2);
    dial(dialer, 2, host + ":" + std::to_string(receiver.port));
    EXPECT_TRUE(eventually([&] { return dialer.connects == 1; })) << host;
  }
}

TEST_F(Transport, skips_the_backoff_when_the_peer_dials) {
  Peer& waiting = start(1, {.min_backoff = 1h, .max_backoff = 1h});
  Peer& peer = start(2);
  on_loop([&] { peer.verdict = std::unexpected("not yet"); });
  dial(waiting, 2, peer.address());
  EXPECT_EQ(first(waiting.outbound_failures).reason, "not yet");
  EXPECT_FALSE(send(waiting, 2, "dropped"));
  on_loop([&] { peer.verdict = Access::member; });
  dial(peer, 1, waiting.address());
  EXPECT_TRUE(eventually([&] { return waiting.connects == 1; }));
}

TEST_F(Transport, replaces_a_connection_to_an_earlier_instance_of_the_peer) {
  Peer& dialer = start(1, {.idle_timeout = 1h});
  dial(dialer, 2, listen_raw(framed(encode(HelloReply{.version = 1, .instance = 5}))));
  ASSERT_TRUE(eventually([&] { return dialer.connects == 1; }));
  connect_raw(dialer, framed(encode(Hello{.sender = 2, .instance = 6})));
  EXPECT_EQ(first(dialer.outbound_failures).reason, "the peer has restarted");
}

TEST_F(Transport, closes_a_silent_connection) {
  Peer& dialer = start(1, {.idle_timeout = 100ms});
  dial(dialer, 2, listen_raw(framed(encode(HelloReply{.version = 1}))));
  EXPECT_EQ(first(dialer.outbound_failures).reason, "no data received for 100 ms");
}

TEST_F(Transport, keeps_an_idle_connection_alive) {
  Peer& dialer = start(1, {.idle_timeout = 100ms});
  Peer& receiver = start(2, {.idle_timeout = 100ms});
  dial(dialer, 2, receiver.address());
  ASSERT_TRUE(eventually([&] { return dialer.connects == 1; }));
  std::this_thread::sleep_for(400ms);
  EXPECT_TRUE(on_loop([&] { return dialer.outbound_failures.empty() && receiver.frames.empty(); }));
}

TEST_F(Transport, drops_frames_when_the_peer_does_not_read) {
  Peer& dialer = start(1, {.max_queued_bytes = 1 << 20, .idle_timeout = 1h});
  dial(dialer, 2, listen_raw(framed(encode(HelloReply{.version = 1}))));
  ASSERT_TRUE(eventually([&] { return dialer.connects == 1; }));
  int queued = 0;
  while (queued < 200 && send(dialer, 2, std::string(1 << 20, 'x'))) ++queued;
  EXPECT_LT(queued, 200);
}

TEST_F(Transport, limits_the_frame_size_by_access) {
  Peer& receiver = start(2, {.max_frame_bytes = 20'000});
  const auto failure_after = [&](const std::string& bytes) {
    on_loop([&] { receiver.inbound_failures.clear(); });
    connect_raw(receiver, bytes);
    return first(receiver.inbound_failures).reason;
  };
  const auto announce = [](std::size_t size) {
    return framed(std::string(size, 'x')).substr(0, 4);
  };
  const std::string hello = framed(encode(Hello{.sender = 1}));
  EXPECT_THAT(failure_after(announce(max_handshake_bytes + 1)), HasSubstr("peer protocol"));
  EXPECT_THAT(failure_after(hello + announce(20'001)), HasSubstr("the limit is 20000"));
  on_loop([&] { receiver.verdict = Access::guest; });
  EXPECT_THAT(failure_after(hello + announce(19'000)), HasSubstr("the limit is 16384"));
}

TEST_F(Transport, limits_the_handshake_time) {
  Peer& receiver = start(2, {.handshake_timeout = 50ms});
  const Raw& raw = connect_raw(receiver, "\x20");
  EXPECT_EQ(first(receiver.inbound_failures).reason, "handshake timed out");
  EXPECT_TRUE(eventually([&] { return raw.closed; }));
}

TEST_F(Transport, evicts_idle_strangers_but_not_members) {
  Peer& receiver = start(2, {.max_unauthenticated = 4, .handshake_timeout = 1h});
  for (int i = 0; i < 4; ++i) connect_raw(receiver, "");
  Peer& member = start(1);
  dial(member, 2, receiver.address());
  ASSERT_TRUE(eventually([&] { return member.connects == 1; }));
  for (int i = 0; i < 16; ++i) connect_raw(receiver, "");
  EXPECT_TRUE(eventually([&] { return std::ranges::count(raws, false, &Raw::closed) == 4; }));
  EXPECT_TRUE(on_loop([&] { return member.outbound_failures.empty(); }));
}

TEST_F(Transport, keeps_one_connection_for_each_member) {
  Peer& receiver = start(2, {.idle_timeout = 1h});
  const Raw& older = connect_raw(receiver, framed(encode(Hello{.sender = 1})));
  ASSERT_TRUE(eventually([&] { return receiver.hellos.size() == 1; }));
  const Raw& newer = connect_raw(receiver, framed(encode(Hello{.sender = 1})));
  EXPECT_TRUE(eventually([&] { return older.closed && !newer.closed; }));
}

TEST_F(Transport, recognizes_http2_in_both_directions) {
  Peer& peer = start(1, {.handshake_timeout = 1h, .grpc_refusal = "please upgrade"});
  dial(peer, 2, listen_raw("\0\0\x18\4\0\0\0\0\0"s));
  EXPECT_EQ(first(peer.outbound_failures).kind, Failure::Kind::http2);

  Raw& raw = connect_raw(peer, "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\1\4\0\0\0\1"s);
  EXPECT_TRUE(eventually([&] { return raw.received.ends_with("please upgrade"); }));
  on_loop([&] { raw.socket.reset(); });
  EXPECT_EQ(first(peer.inbound_failures).kind, Failure::Kind::http2);
}

}  // namespace
}  // namespace raft::net::peer_transport_test
