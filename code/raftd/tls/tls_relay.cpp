#include "raftd/tls/tls_relay.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <openssl/rand.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/steady_timer.hpp>
#include <cerrno>
#include <chrono>
#include <cstddef>
#include <functional>
#include <map>
#include <mutex>
#include <span>
#include <thread>
#include <tuple>
#include <utility>

#include "raft/core/ensure.h"
#include "raftd/http2/status_rewriter.h"

namespace raft::service {
namespace {

namespace asio = boost::asio;
using boost::system::error_code;

constexpr std::chrono::seconds relay_linger{5};
constexpr std::chrono::milliseconds relay_shutdown_grace{200};

// gRPC names a connection after its other end, so each relay binds its socket to a random name in
// Linux's abstract namespace. The socket does not listen, so no process can connect to that name.
constexpr std::string_view abstract_scheme = "unix-abstract:";

std::mutex relayed_clients_mutex;
std::map<std::string, std::shared_ptr<const RelayedClient>, std::less<>> relayed_clients;

// Gives a client a new name for gRPC, and makes relayed_client() find it while this object exists.
class ClientRegistration {
 public:
  explicit ClientRegistration(RelayedClient client) {
    std::array<unsigned char, 16> random = {};
    ensure(RAND_bytes(random.data(), random.size()) == 1, "random bytes, as for the TLS handshake");
    grpc_peer_ = fmt::format("{}raftd-{:02x}", abstract_scheme, fmt::join(random, ""));
    const std::lock_guard lock(relayed_clients_mutex);
    relayed_clients[grpc_peer_] = std::make_shared<const RelayedClient>(std::move(client));
  }
  ~ClientRegistration() {
    const std::lock_guard lock(relayed_clients_mutex);
    relayed_clients.erase(grpc_peer_);
  }
  ClientRegistration(const ClientRegistration&) = delete;
  ClientRegistration& operator=(const ClientRegistration&) = delete;

  const std::string& grpc_peer() const { return grpc_peer_; }

 private:
  std::string grpc_peer_;
};

bool bind_name(int socket, std::string_view grpc_peer) {
  const std::string_view name = grpc_peer.substr(abstract_scheme.size());
  sockaddr_un address = {.sun_family = AF_UNIX, .sun_path = {}};
  name.copy(&address.sun_path[1], name.size());
  const auto size = static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + 1 + name.size());
  return ::bind(socket, reinterpret_cast<const sockaddr*>(&address), size) == 0;
}

// Each direction reads only when it has written everything, so a slow reader slows the writer. Kept
// alive by its pending waits.
class Relay : public std::enable_shared_from_this<Relay> {
 public:
  Relay(asio::io_context& context, std::unique_ptr<TlsStream> tls, RelayedClient client)
      : client_(context),
        server_(context),
        linger_(context),
        tls_(std::move(tls)),
        registration_(std::move(client)) {}

  // Takes ownership of the sockets even if it fails.
  bool assign(int client, int server) {
    error_code error;
    if (client_.assign(client, error)) ::close(client);
    if (server_.assign(server, error)) ::close(server);
    return client_.is_open() && server_.is_open() && bind_name(server, registration_.grpc_peer());
  }

  void start(std::string_view received) {
    // gRPC's timeouts must also end a relay that is waiting for its client to read.
    when(server_, Descriptor::wait_error, &Relay::close_soon);
    received.empty() ? read_client() : forward(received);
    if (client_.is_open()) read_server();
  }

 private:
  using Descriptor = asio::posix::stream_descriptor;
  using Status = TlsStream::Status;
  using Step = void (Relay::*)();
  using Buffer = std::array<char, std::size_t{64} << 10>;

  // Shared, so that an idle connection needs no buffer.
  static Buffer& buffer() {
    thread_local const auto shared = std::make_unique<Buffer>();
    return *shared;
  }

  auto resume(Step step) {
    return [self = shared_from_this(), step](error_code error = {}) {
      if (self->client_.is_open()) error ? self->close() : std::invoke(step, *self);
    };
  }
  void when(Descriptor& socket, Descriptor::wait_type ready, Step step) {
    socket.async_wait(ready, resume(step));
  }
  void retry(Status status, Step step) {
    if (status != Status::wants_read && status != Status::wants_write) return close();
    when(client_, status == Status::wants_read ? Descriptor::wait_read : Descriptor::wait_write,
         step);
  }

  // ---- the client's socket, with or without TLS

  static TlsStream::Result result_of(ssize_t size, Status if_blocked) {
    if (size > 0) return {Status::done, static_cast<std::size_t>(size)};
    if (size == 0) return {Status::ended};
    return {errno == EAGAIN ? if_blocked : Status::failed};
  }
  TlsStream::Result receive(std::span<char> bytes) {
    if (tls_) return tls_->read(bytes);
    return result_of(::recv(client_.native_handle(), bytes.data(), bytes.size(), 0),
                     Status::wants_read);
  }
  TlsStream::Result send(std::string_view bytes) {
    if (tls_) return tls_->write(bytes);
    return result_of(::send(client_.native_handle(), bytes.data(), bytes.size(), MSG_NOSIGNAL),
                     Status::wants_write);
  }

  // ---- from the client to gRPC

  void read_client() {
    const auto [status, size] = receive(buffer());
    if (status == Status::done) return forward({buffer().data(), size});
    if (status != Status::ended) return retry(status, &Relay::read_client);
    ::shutdown(server_.native_handle(), SHUT_WR);
    close_soon();
  }

  void forward(std::string_view bytes) {
    statuses_.from_client(bytes) ? write_server(bytes) : close();
  }

  void write_server(std::string_view bytes) {
    const ssize_t sent = ::send(server_.native_handle(), bytes.data(), bytes.size(), MSG_NOSIGNAL);
    // If gRPC has closed, the other direction still delivers its last bytes.
    if (sent < 0 && errno != EAGAIN) return close_soon();
    bytes.remove_prefix(static_cast<std::size_t>(std::max<ssize_t>(sent, 0)));
    std::string(bytes).swap(for_server_);
    if (!for_server_.empty()) return when(server_, Descriptor::wait_write, &Relay::flush_server);
    if (tls_ && tls_->has_input()) {
      return asio::post(client_.get_executor(), resume(&Relay::read_client));
    }
    when(client_, Descriptor::wait_read, &Relay::read_client);
  }

  void flush_server() { write_server(for_server_); }

  // ---- from gRPC to the client

  void read_server() {
    const ssize_t size = ::recv(server_.native_handle(), buffer().data(), buffer().size(), 0);
    if (size > 0) {
      const std::span bytes(buffer().data(), static_cast<std::size_t>(size));
      return statuses_.from_server(bytes) ? write_client({bytes.data(), bytes.size()}) : close();
    }
    if (size < 0 && errno == EAGAIN) {
      return when(server_, Descriptor::wait_read, &Relay::read_server);
    }
    if (tls_) tls_->shutdown();
    close();
  }

  void write_client(std::string_view bytes) {
    const auto [status, size] = send(bytes);
    std::string(bytes.substr(size)).swap(for_client_);
    if (for_client_.empty()) return when(server_, Descriptor::wait_read, &Relay::read_server);
    retry(status == Status::done ? Status::wants_write : status, &Relay::flush_client);
  }

  void flush_client() { write_client(for_client_); }

  // ---- closing

  void close_soon() {
    if (std::exchange(lingering_, true)) return;
    linger_.expires_after(relay_linger);
    linger_.async_wait(resume(&Relay::close));
  }

  void close() {
    error_code ignored;
    std::ignore = client_.close(ignored);
    std::ignore = server_.close(ignored);
    linger_.cancel();
  }

  Descriptor client_;
  Descriptor server_;
  asio::steady_timer linger_;
  bool lingering_ = false;
  std::unique_ptr<TlsStream> tls_;  // may be null
  ClientRegistration registration_;
  http2::StatusRewriter statuses_;
  std::string for_server_;  // read and not yet written
  std::string for_client_;
};

}  // namespace

bool is_relay(std::string_view grpc_peer) { return grpc_peer.starts_with(abstract_scheme); }

std::shared_ptr<const RelayedClient> relayed_client(std::string_view grpc_peer) {
  if (!is_relay(grpc_peer)) return nullptr;
  const std::lock_guard lock(relayed_clients_mutex);
  const auto found = relayed_clients.find(grpc_peer);
  return found == relayed_clients.end() ? nullptr : found->second;
}

std::shared_ptr<const RelayedClient> relayed_client_at(int socket) {
  sockaddr_un address = {};
  socklen_t size = sizeof address - 1;  // keeps a terminating zero
  if (::getpeername(socket, reinterpret_cast<sockaddr*>(&address), &size) != 0 ||
      address.sun_family != AF_UNIX) {
    return nullptr;
  }
  return relayed_client(std::string(abstract_scheme) + &address.sun_path[1]);
}

struct TlsRelays::Worker {
  asio::io_context context{1};
  std::jthread thread{[this] {
    auto work = asio::make_work_guard(context);
    context.run();
    work.reset();
    context.restart();
    context.run_for(relay_shutdown_grace);
  }};
};

TlsRelays::TlsRelays() : workers_(std::clamp(std::thread::hardware_concurrency() / 2, 1U, 4U)) {}

TlsRelays::~TlsRelays() {
  for (Worker& worker : workers_) worker.context.stop();
}

bool TlsRelays::start(int socket, std::unique_ptr<TlsStream> tls, int local, RelayedClient client,
                      std::string received) {
  asio::io_context& context = workers_.front().context;
  workers_.splice(workers_.end(), workers_, workers_.begin());
  auto relay = std::make_shared<Relay>(context, std::move(tls), std::move(client));
  if (!relay->assign(socket, local)) return false;
  asio::post(context,
             [started = std::move(relay), first = std::move(received)] { started->start(first); });
  return true;
}

}  // namespace raft::service
