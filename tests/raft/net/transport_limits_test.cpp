/// @file
/// The transport with full queues, and in a process that lacks descriptors, threads or memory, or
/// has forked.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <chrono>
#include <cstdint>
#include <exception>
#include <functional>
#include <future>
#include <memory>
#include <new>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/net/fixtures.h"
#include "raft/net/host_limits.h"
#include "raft/transport/peer_transport.h"
#include "raft/transport/socket.h"
#include "raft/transport/tls_reloader.h"

namespace raft::net::transport_limits_test {
namespace {

using namespace std::chrono_literals;
using testing::ElementsAre;
using testing::HasSubstr;

struct Peer {
  std::optional<PeerTransport> transport;
  std::uint16_t port = 0;
  std::vector<std::string> frames;
  std::vector<std::string> failures;
  int partial_frames = 0;
};

// No connection times out, so a test sees only the connections that are really closed.
constexpr auto never = 1h;

class TransportLimits : public testing::Test {
 protected:
  TransportLimits() { loop.start({}); }
  ~TransportLimits() override { loop.stop(); }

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

  void start(TransportOptions options = {}) {
    options.idle_timeout = never;
    for (Peer* const peer : {&sender, &receiver}) {
      const auto failed = [peer](const auto&, const Failure& failure) {
        peer->failures.push_back(failure.reason);
      };
      const PeerTransport::Handlers handlers{
          .on_hello = [](const Inbound&) { return Access::member; },
          .on_frame = [peer](const Inbound&,
                             std::string_view frame) { peer->frames.emplace_back(frame); },
          .on_partial_frame = [peer](const Inbound&) { ++peer->partial_frames; },
          .on_inbound_failure = failed,
          .on_outbound_failure = failed};
      on_loop([&] {
        peer->transport.emplace(loop, options, handlers);
        peer->port = peer->transport->listen("127.0.0.1:0").value();
      });
    }
  }
  void dial(const std::string& host = "127.0.0.1") {
    const std::string address = host + ":" + std::to_string(receiver.port);
    on_loop([&] { sender.transport->set_peers({{2, {address}}}); });
  }
  bool connects() {
    return eventually([&] { return sender.transport->connected(2); });
  }
  bool delivers() {
    on_loop([&] { sender.transport->send(2, "frame"), sender.transport->flush(); });
    return eventually([&] { return !receiver.frames.empty(); });
  }
  std::string first_failure(const Peer& peer) {
    if (!eventually([&] { return !peer.failures.empty(); })) return "no failure";
    return on_loop([&] { return peer.failures.front(); });
  }

  EventLoop loop;
  Peer sender;
  Peer receiver;
};

TEST_F(TransportLimits, a_reliable_frame_ignores_a_full_queue) {
  start({.max_queued_bytes = 1});
  const auto send_three = [&](PeerTransport& transport) {
    EXPECT_TRUE(transport.send(2, "first"));
    EXPECT_FALSE(transport.send(2, "dropped"));
    EXPECT_TRUE(transport.send_reliably(2, "reliable"));
    EXPECT_FALSE(transport.send_reliably(3, "to an unknown peer"));
    transport.flush();
  };
  on_loop([&] {
    sender.transport->set_peers({{2, {"127.0.0.1:" + std::to_string(receiver.port)}}});
    send_three(*sender.transport);
  });
  ASSERT_TRUE(connects());
  on_loop([&] { send_three(*sender.transport); });
  ASSERT_TRUE(eventually([&] { return receiver.frames.size() == 4; }));
  EXPECT_THAT(on_loop([&] { return receiver.frames; }),
              ElementsAre("first", "reliable", "first", "reliable"));
}

TEST_F(TransportLimits, both_ends_notice_a_large_frame_in_transit) {
  start();
  dial();
  ASSERT_TRUE(connects() && delivers());
  on_loop([&] {
    EXPECT_EQ(receiver.partial_frames, 0);
    EXPECT_THAT(sender.transport->congested_peers(), ElementsAre());
    sender.transport->send(2, std::string(32 << 20, 'x'));
    sender.transport->flush();
    EXPECT_THAT(sender.transport->congested_peers(), ElementsAre(2));
  });
  ASSERT_TRUE(eventually([&] { return receiver.frames.size() == 2; }));
  EXPECT_GT(on_loop([&] { return receiver.partial_frames; }), 0);
  EXPECT_THAT(on_loop([&] { return sender.transport->congested_peers(); }), ElementsAre());
}

TEST_F(TransportLimits, the_port_and_connections_close_although_a_worker_lives) {
  start();
  dial();
  ASSERT_TRUE(connects());
  const fixtures::Worker worker;
  on_loop([&] { receiver.transport.reset(); });
  EXPECT_EQ(first_failure(sender), "connection closed by the peer");
#ifdef __linux__  // other systems cannot shut down a listening socket
  const std::string address = "127.0.0.1:" + std::to_string(receiver.port);
  EXPECT_EQ(on_loop([&] { return sender.transport->listen(address); }), receiver.port);
#endif
}

TEST_F(TransportLimits, a_child_that_runs_destructors_leaves_the_port_and_connections) {
  start();
  dial();
  ASSERT_TRUE(connects());
  // On the loop's thread, so that the child inherits no lock of the loop.
  ASSERT_TRUE(on_loop([&] {
    return fixtures::runs_in_child([&] { sender.transport.reset(), receiver.transport.reset(); });
  }));
  EXPECT_TRUE(delivers());
  EXPECT_THAT(on_loop([&] { return sender.failures; }), ElementsAre());
  on_loop([&] { sender.transport->set_peers({}); });
  dial();
  EXPECT_TRUE(connects());
}

#if RAFT_CAN_LIMIT_RESOURCES

TEST(TransportWithoutDescriptors, throws_only_from_its_constructor) {
  const fixtures::NoDescriptors limit;
  const auto construct = [] {
    EventLoop loop;
    const PeerTransport transport(loop, {}, {});
  };
  EXPECT_THROW(construct(), std::exception);
}

TEST_F(TransportLimits, dialing_outlasts_a_lack_of_descriptors) {
  start();
  for (const char* const host : {"127.0.0.1", "localhost"}) {
    {
      const fixtures::NoDescriptors limit;
      on_loop([&] { sender.failures.clear(); });
      dial(host);
      EXPECT_NE(first_failure(sender), "no failure");
      EXPECT_FALSE(on_loop([&] { return sender.transport->listen("127.0.0.1:0"); }));
    }
    EXPECT_TRUE(connects()) << host;
  }
}

TEST_F(TransportLimits, accepting_outlasts_a_lack_of_descriptors) {
  start();
  std::optional<fixtures::NoDescriptors> limit;
  std::optional<Socket> socket;
  bool connected = false;
  on_loop([&] {
    socket.emplace(loop);
    socket->connect({"127.0.0.1", receiver.port}, [&](const auto& error) { connected = !error; });
    limit.emplace();
  });
  EXPECT_TRUE(eventually([&] { return connected; }));
  on_loop([&] { limit.reset(), socket.reset(); });
  dial();
  EXPECT_TRUE(connects());
}

TEST_F(TransportLimits, resolving_outlasts_a_lack_of_threads) {
  start();
  {
    const fixtures::NoThreads limit;
    dial("localhost");
    EXPECT_THAT(first_failure(sender), HasSubstr("cannot resolve localhost"));
  }
  EXPECT_TRUE(connects());
}

TEST_F(TransportLimits, a_frame_without_memory_is_lost_and_later_ones_arrive) {
  start({.max_frame_bytes = 256 << 20, .max_queued_bytes = 1 << 30});
  dial();
  ASSERT_TRUE(connects());
  const std::string frame(150 << 20, 'x');
  std::optional<fixtures::LittleMemory> limit;
  on_loop([&] {
    EXPECT_TRUE(sender.transport->send(2, frame));
    limit.emplace();
    EXPECT_FALSE(sender.transport->send(2, frame));
    sender.transport->flush();
  });
  EXPECT_EQ(first_failure(receiver), "not enough memory for an incoming frame");
  limit.reset();
  ASSERT_NE(first_failure(sender), "no failure");
  EXPECT_TRUE(connects() && delivers());
}

TEST(TlsReloaderWithoutDescriptors, keeps_its_certificate_and_reloads_later) {
  const fixtures::TemporaryDirectory directory;
  const auto renew = [&] { return fixtures::make_certificate(directory / "a", "IP:127.0.0.1"); };
  TlsReloader reloader = TlsReloader::load({.files = renew()}).value();
  const TlsContext first = reloader.context();
  renew();
  {
    const fixtures::NoDescriptors limit;
    reloader.reload(CertificateDates::now());
    EXPECT_TRUE(reloader.failed());
    EXPECT_EQ(reloader.context(), first);
  }
  reloader.reload(CertificateDates::now());
  EXPECT_FALSE(reloader.failed());
  EXPECT_NE(reloader.context(), first);
}

#endif

TEST_F(TransportLimits, resolving_outlasts_a_lack_of_memory) {
  start({.resolver = [failures = std::make_shared<std::atomic<int>>(2)](const Address& address) {
    if (address.host == "peer.test" && (*failures)-- > 0) throw std::bad_alloc();
    return Resolved(std::vector{Address{"127.0.0.1", address.port}});
  }});
  dial("peer.test");
  EXPECT_TRUE(connects());
}

}  // namespace
}  // namespace raft::net::transport_limits_test
