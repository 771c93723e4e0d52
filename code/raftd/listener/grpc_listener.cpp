#include "raftd/listener/grpc_listener.h"

#include <fmt/format.h>
#include <grpcpp/grpcpp.h>
#include <grpcpp/resource_quota.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/post.hpp>
#include <cerrno>
#include <chrono>
#include <cstdint>
#include <future>
#include <limits>
#include <set>
#include <system_error>
#include <utility>

#include "raftd/base/log_line.h"
#include "raftd/base/sleep.h"
#include "raftd/http2/callback_waker.h"
#include "raftd/http2/first_request.h"
#include "raftd/listener/client_call.h"
#include "raftd/listener/connection_router.h"
#include "raftd/listener/header_probe.h"
#include "raftd/tls/tls_policy.h"
#include "raftd/tls/tls_relay.h"

namespace raft::service {
namespace {

// Of requests that are still on their way, together.
#if GRPC_CPP_VERSION_MINOR <= 51
constexpr std::size_t most_bytes_waiting = std::size_t{256} << 20;
#else
// gRPC 1.83 counts 16 KiB for each call, and rejects every new connection near this limit. It must
// leave room for Cancellations::max_backlog calls, so that we close the guilty connection first.
constexpr std::size_t most_bytes_waiting = std::size_t{768} << 20;
#endif

constexpr std::chrono::milliseconds goaway_period{250};
constexpr std::chrono::milliseconds close_timeout{500};

// More than any request may have, so that the limit is told in etcd's words.
int most_bytes_received(std::size_t per_request) {
  return static_cast<int>(std::max(std::size_t{4} << 20, per_request * 2));
}

void limit(grpc::ServerBuilder& builder, const GrpcListener::Settings& settings) {
  const auto number = [&](const char* name, std::uint32_t value) {
    constexpr auto most = std::uint32_t{std::numeric_limits<int>::max()};
    builder.AddChannelArgument(name, static_cast<int>(std::min(value, most)));
  };
  const auto time = [&](const char* name, std::chrono::milliseconds value) {
    number(name, static_cast<std::uint32_t>(value.count()));
  };
  const ClientLimits& limits = settings.limits;
  number(GRPC_ARG_MAX_CONCURRENT_STREAMS, limits.streams);
  number(GRPC_ARG_MAX_METADATA_SIZE, limits.header_bytes);
#ifdef GRPC_ARG_ABSOLUTE_MAX_METADATA_SIZE  // newer versions only sometimes enforce the limit above
  number(GRPC_ARG_ABSOLUTE_MAX_METADATA_SIZE, limits.header_bytes);
#endif
  time(GRPC_ARG_SERVER_HANDSHAKE_TIMEOUT_MS, limits.greeting);
  time(GRPC_ARG_MAX_CONNECTION_IDLE_MS, limits.idle);
  time(GRPC_ARG_KEEPALIVE_TIME_MS, limits.between_pings);
  time(GRPC_ARG_KEEPALIVE_TIMEOUT_MS, limits.patience);
  time(GRPC_ARG_HTTP2_MIN_RECV_PING_INTERVAL_WITHOUT_DATA_MS, limits.between_his_pings);
  const int most_bytes = most_bytes_received(settings.most_bytes_per_request);
  builder.SetMaxReceiveMessageSize(most_bytes);
  // gRPC 1.51 measures a message before it unpacks it, and a mebibyte can unpack to a gibibyte.
  builder.AddChannelArgument(GRPC_ARG_ENABLE_PER_MESSAGE_DECOMPRESSION, 0);
  builder.AddChannelArgument(GRPC_ARG_ENABLE_PER_MESSAGE_COMPRESSION, 0);  // an unused filter
  builder.SetCompressionAlgorithmSupportStatus(GRPC_COMPRESS_DEFLATE, false);
  builder.SetCompressionAlgorithmSupportStatus(GRPC_COMPRESS_GZIP, false);
  builder.AddChannelArgument(GRPC_ARG_HTTP2_BDP_PROBE, 0);  // raftd/commands/channel.cpp says why
  builder.AddChannelArgument(GRPC_ARG_HTTP2_STREAM_LOOKAHEAD_BYTES, most_bytes);
}

// gRPC calls a connection "ipv4:10.0.0.7:41234" or "ipv6:%5B::1%5D:41234".
std::string grpc_name_of(const boost::asio::ip::tcp::endpoint& caller) {
  const std::string host = caller.address().to_string();
  return caller.address().is_v4() ? fmt::format("ipv4:{}:{}", host, caller.port())
                                  : fmt::format("ipv6:%5B{}%5D:{}", host, caller.port());
}

void warn_if_unguarded(grpc::Server& server) {
  if (!allows_endless_headers(grpc::Version()) || header_guard_is_active(server)) return;
  log_line(Gravity::warning,
           fmt::format("gRPC {} lets a client exhaust memory with an endless header "
                       "(CVE-2023-33953), and the header guard is not active. Build with gRPC "
                       "1.56.2 or later, or admit only trusted clients with --client-cert-auth",
                       grpc::Version()));
}

}  // namespace

GrpcListener::GrpcListener(const Settings& settings)
    : handshake_timeout_(settings.limits.greeting),
      max_streams_(settings.limits.streams),
      http2_(settings.http_has_own_tls_port ? Http2::preferred : Http2::for_grpc_clients),
      acceptor_(context_, share_of_clients, [this](Acceptor::Socket socket, bool over_limit) {
        if (tls_) return route_tls(std::move(socket), over_limit);
        route(http_, std::move(socket), over_limit);
      }) {}

std::expected<void, std::string> GrpcListener::listen(const std::vector<std::string>& addresses,
                                                      const Acceptor::Handler& handler) {
  for (const std::string& address : addresses) {
    if (const auto listens = acceptor_.listen(address, handler); !listens) {
      return std::unexpected(
          fmt::format("cannot listen on {}: {}.\nStop the process that uses this address, or "
                      "change --listen-client-urls.",
                      address, listens.error()));
    }
  }
  return {};
}

std::expected<std::unique_ptr<GrpcListener>, std::string> GrpcListener::start(
    const Settings& settings, const std::vector<grpc::Service*>& services,
    grpc::CallbackGenericService& others) {
  std::unique_ptr<GrpcListener> made(new GrpcListener(settings));
  if (settings.tls.used()) {
    auto policy = TlsPolicy::shared(settings.tls, TlsSide::client);
    if (!policy) return std::unexpected(policy.error());
    made->tls_ = *std::move(policy);
  }
  made->relays_ = std::make_unique<TlsRelays>();
  auto bound = made->listen(settings.addresses, {});
  if (bound) {
    bound = made->listen(settings.plaintext_addresses,
                         [self = made.get()](Acceptor::Socket socket, bool over_limit) {
                           self->route(self->plaintext_http_, std::move(socket), over_limit);
                         });
  }
  if (!bound) return std::unexpected(bound.error());
  grpc::ServerBuilder builder;
  limit(builder, settings);
  builder.SetResourceQuota(grpc::ResourceQuota("requests").Resize(most_bytes_waiting));
  auto calls = std::make_unique<ClientCalls>(settings.limits.streams, settings.metrics);
  made->calls_ = calls.get();
  builder.SetContextAllocator(std::move(calls));
  if (settings.metrics != nullptr || log_enabled(Gravity::debug)) {
    std::vector<decltype(make_call_starter())> factories;
    factories.push_back(make_call_starter());
    builder.experimental().SetInterceptorCreators(std::move(factories));
  }
  using From = grpc::ServerBuilder::experimental_type::ExternalConnectionType;
  made->grpc_ = builder.experimental().AddExternalConnectionAcceptor(
      From::FROM_FD, grpc::InsecureServerCredentials());
  for (grpc::Service* service : services) builder.RegisterService(service);
  builder.RegisterCallbackGenericService(&others);
  made->server_ = builder.BuildAndStart();
  if (!made->server_) return std::unexpected("gRPC cannot start. GRPC_VERBOSITY=ERROR shows why");
  warn_if_unguarded(*made->server_);
  made->statistics_ = std::make_unique<CallStatistics>();
  made->flood_watcher_ =
      std::jthread([self = made.get(), statistics = *made->statistics_](
                       const std::stop_token& stop) { self->watch_for_floods(stop, statistics); });
  made->callback_waker_ = start_callback_waker(made->channel());
  return made;
}

void GrpcListener::accept(HttpHandoff http, HttpHandoff plaintext_http) {
  http_ = std::move(http);
  plaintext_http_ = std::move(plaintext_http);
  acceptor_.begin();
  thread_ = std::thread([this] {
    const auto work = boost::asio::make_work_guard(context_);  // it outlasts stop_accepting()
    context_.run();
  });
}

std::shared_ptr<grpc::Channel> GrpcListener::channel() {
  grpc::ChannelArguments arguments;
  arguments.SetMaxReceiveMessageSize(-1);
  return server_->InProcessChannel(arguments);
}

void GrpcListener::route(const HttpHandoff& http, Acceptor::Socket socket, bool over_limit) {
  const auto serve = [this, &http, over_limit](Acceptor::Socket routed, ClientProtocol kind) {
    if (kind == ClientProtocol::http) return http(routed.release(), over_limit);
    const auto checked = [this, over_limit](Acceptor::Socket client, const std::string& received,
                                            bool is_grpc_library) {
      if (is_grpc_library) return serve_grpc(std::move(client), received, over_limit);
      relay_grpc(std::move(client), nullptr, received, over_limit);
    };
    check_first_request(std::move(routed), max_streams_, checked);
  };
  route_connection(std::move(socket), handshake_timeout_, serve);
}

void GrpcListener::route_tls(Acceptor::Socket socket, bool over_limit) {
  const auto serve = [this, over_limit](Acceptor::Socket routed, std::unique_ptr<TlsStream> tls,
                                        ClientProtocol kind) {
    if (kind == ClientProtocol::grpc) {
      relay_grpc(std::move(routed), std::move(tls), {}, over_limit);
    } else if (http_.after_handshake) {
      http_.after_handshake(routed.release(), std::move(tls), over_limit);
    }
  };
  route_tls_connection(std::move(socket), *tls_, http2_, handshake_timeout_, serve);
}

void GrpcListener::serve_grpc(Acceptor::Socket socket, const std::string& received,
                              bool over_limit) {
  const auto address = caller_at(socket.native_handle());
  if (address.port() == 0) return;  // already disconnected
  calls_->set_over_limit(grpc_name_of(address), over_limit);
  give_to_grpc(socket.release(), received);
}

void GrpcListener::relay_grpc(Acceptor::Socket socket, std::unique_ptr<TlsStream> tls,
                              const std::string& received, bool over_limit) {
  const auto address = caller_at(socket.native_handle());
  boost::system::error_code error;
  RelayedClient client{grpc_name_of(address), address, socket.local_endpoint(error).port(),
                       tls ? tls->common_name() : "", tls && tls->has_certificate()};
  if (error || address.port() == 0) return;  // already disconnected
  const auto warn = [&] {
    const std::string reason = std::generic_category().message(errno);
    relay_warning_.log(fmt::format("closed connection {}: cannot set up a Unix socket for it: {}",
                                   grpc_name_of(address), reason));
  };
  std::array<int, 2> pair = {};
  if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0, pair.data()) != 0) {
    return warn();
  }
  auto room = Acceptor::Room::enough;
  for (int& file : pair) room = std::max(room, acceptor_.add_file(socket.native_handle(), file));
  if (room == Acceptor::Room::none) {
    for (const int file : pair) ::close(file);
    return;
  }
  calls_->set_over_limit(client.name, over_limit || room == Acceptor::Room::over_limit);
  if (relays_->start(socket.release(), std::move(tls), pair[0], std::move(client), received)) {
    return give_to_grpc(pair[1]);
  }
  warn();
  ::close(pair[1]);
}

void GrpcListener::give_to_grpc(int socket, const std::string& received) {
  grpc::experimental::ExternalConnectionAcceptor::NewConnectionParameters accepted;
  accepted.listener_fd = acceptor_.listening_socket();  // newer versions of gRPC reject -1
  accepted.fd = socket;
  if (!received.empty()) {
    const grpc::Slice bytes(received);
    accepted.read_buffer = grpc::ByteBuffer(&bytes, 1);
  }
  grpc_->HandleNewConnection(&accepted);
}

void GrpcListener::watch_for_floods(const std::stop_token& stop, CallStatistics statistics) {
  using std::chrono::milliseconds;
  Cancellations cancellations;
  while (!stop.stop_requested()) {
    const Clock::time_point now = Clock::now();
    if (auto sample = statistics.news()) {
      calls_->add_counts(*sample);
      boost::asio::post(
          context_, [this, offenders = cancellations.check(*sample, now)] { expel(offenders); });
    }
    // With many connections a sample takes long: then the next one waits longer.
    const auto pause = std::clamp<Clock::duration>(20 * (Clock::now() - now), milliseconds(50),
                                                   milliseconds(2000));
    sleep_unless_stopped(stop, pause);
  }
}

void GrpcListener::expel(const Cancellations::Offenders& offenders) {
  if (offenders.resetting.empty() && offenders.backlogged.empty()) return;
  const std::set resetting(offenders.resetting.begin(), offenders.resetting.end());
  const std::set backlogged(offenders.backlogged.begin(), offenders.backlogged.end());
  acceptor_.hang_up_if([&](const boost::asio::ip::tcp::endpoint& caller) {
    const std::string name = grpc_name_of(caller);
    if (resetting.contains(name)) {
      reset_warning_.log(fmt::format(
          "a client at {} cancels its calls immediately, more than {} per second (HTTP/2 rapid "
          "reset); closed its connection and rejecting its new connections for 10 s",
          caller.address().to_string(), Cancellations::max_resets_per_second));
      acceptor_.bar(caller.address());
      return true;
    }
    if (!backlogged.contains(name)) return false;
    backlog_warning_.log(
        fmt::format("closed connection {}: more than {} calls are incomplete or not yet "
                    "dispatched, and it has the most",
                    name, Cancellations::max_backlog));
    acceptor_.warn(caller.address());
    return true;
  });
}

void GrpcListener::run_on_thread(const std::function<void()>& task) {
  std::packaged_task<void()> packaged(task);
  const std::future<void> done = packaged.get_future();
  boost::asio::post(context_, [own = std::move(packaged)]() mutable { own(); });
  done.wait();
}

void GrpcListener::stop_accepting() {
  run_on_thread([this] { acceptor_.end(); });
}

// gRPC sends GOAWAY only from Shutdown(). From then on it fails each call that it reads with
// CANCELLED, which clients do not retry, and which closes the watches of etcd's clients for good.
void GrpcListener::stop_reading() {
  run_on_thread([this] { acceptor_.pause_input(); });
}

void GrpcListener::resume_reading() {
  run_on_thread([this] { acceptor_.resume_input(); });
}

bool GrpcListener::has_unfinished_calls() const { return calls_->unfinished() > 0; }

std::int64_t GrpcListener::calls_in_transit() const {
  return std::max<std::int64_t>(0, statistics_->open_calls() - calls_->being_served());
}

bool GrpcListener::has_unsent_output() {
  bool any = false;
  run_on_thread([&] { any = acceptor_.has_unsent_output(); });
  return any;
}

GrpcListener::~GrpcListener() {
  flood_watcher_ = {};
  callback_waker_ = {};
  if (thread_.joinable()) {
    stop_accepting();
    context_.stop();
    thread_.join();
  }
  if (!server_) return;
  // The first GOAWAY stops new calls. At the deadline, a second one names the last call that was
  // read. gRPC would wait forever for a client that does not read that.
  const auto shutdown = std::async(std::launch::async, [this] {
    server_->Shutdown(std::chrono::system_clock::now() + goaway_period);
  });
  if (shutdown.wait_for(goaway_period + close_timeout) != std::future_status::ready) {
    acceptor_.disconnect_all();
  }
}

}  // namespace raft::service
