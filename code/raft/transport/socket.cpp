#include "raft/transport/socket.h"

#include <fcntl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <concepts>
#include <mutex>
#include <tuple>
#include <utility>

namespace raft::net {
namespace {

namespace asio = boost::asio;
using asio::ip::tcp;
using boost::system::error_code;

tcp::endpoint to_endpoint(const Address& address) {
  error_code ignored;  // the address comes from the resolver
  return {asio::ip::make_address(address.host, ignored), address.port};
}

void close_on_exec(int descriptor) { ::fcntl(descriptor, F_SETFD, FD_CLOEXEC); }

// Every handler that Asio calls is wrapped in this. See EventLoop::mutex().
template <class Handler>
struct Locked {
  EventLoop& loop;
  Handler handler;

  template <class... Results>
    requires std::invocable<Handler&, Results...>
  void operator()(Results... results) {
    const std::lock_guard lock(loop.mutex());
    handler(results...);
  }
};

// A forked child shares the socket, so closing our descriptor alone would leave it open. But a
// child that runs destructors must leave it to its parent.
template <class AsioSocket>
void shut_down_and_close(AsioSocket& socket, pid_t owner) {
  if (socket.is_open() && ::getpid() == owner) ::shutdown(socket.native_handle(), SHUT_RDWR);
  error_code error;
  std::ignore = socket.close(error);
}

}  // namespace

struct Timer::Impl {
  explicit Impl(EventLoop& owner) : loop(owner) {}

  EventLoop& loop;
  std::optional<asio::steady_timer> timer;
  std::uint64_t generation = 0;  // Asio cannot cancel a handler that is already queued
};

Timer::Timer(EventLoop& loop) : impl_(std::make_shared<Impl>(loop)) {}

Timer::~Timer() { cancel(); }

void Timer::start(std::chrono::steady_clock::duration delay, std::function<void()> expired) {
  auto done = [impl = impl_, generation = ++impl_->generation,
               call = std::move(expired)](error_code) {
    if (generation == impl->generation) call();
  };
  impl_->timer.emplace(impl_->loop.context(), delay)
      .async_wait(Locked{impl_->loop, std::move(done)});
}

void Timer::cancel() {
  ++impl_->generation;
  impl_->timer.reset();
}

// Pending operations share ownership, so this can outlive its Socket.
struct Socket::Impl : std::enable_shared_from_this<Impl> {
  using Buffer = std::array<char, std::size_t{64} << 10>;

  explicit Impl(EventLoop& owner) : loop(owner), socket(owner.context()) {}

  void configure() {
    close_on_exec(socket.native_handle());
    error_code error;
    std::ignore = socket.set_option(tcp::no_delay(true), error);
    std::ignore = socket.non_blocking(true, error);
  }

  // Dialing a closed local port can pick that same port as the source, and then succeeds.
  bool is_connected_to_itself() const {
    error_code error;
    return socket.local_endpoint(error) == socket.remote_endpoint(error);
  }

  void read_more() {
    const auto done = [self = shared_from_this()](error_code error, std::size_t size) {
      if (self->closed) return;
      if (error == asio::error::eof) return self->on_end("connection closed by the peer");
      if (error) return self->on_end(error.message());
      self->on_data({self->buffer->data(), size});
      if (!self->closed) self->read_more();
    };
    socket.async_read_some(asio::buffer(*buffer), Locked{loop, done});
  }

  EventLoop& loop;
  tcp::socket socket;
  pid_t process = ::getpid();
  std::shared_ptr<Impl> kept_in_child;  // so that it is never destroyed there
  bool closed = false;
  std::unique_ptr<Buffer> buffer;
  std::function<void(std::string_view)> on_data;
  std::function<void(std::string)> on_end;
};

Socket::Socket(EventLoop& loop) : impl_(std::make_shared<Impl>(loop)) {}

Socket::~Socket() {
  impl_->closed = true;
  if (::getpid() == impl_->process) {
    shut_down_and_close(impl_->socket, impl_->process);
  } else {
    // Asio would remove an accepted socket from the epoll set, which the parent shares.
    impl_->kept_in_child = impl_;
  }
}

void Socket::connect(const Address& address, std::function<void(std::optional<std::string>)> done) {
  auto connected = [impl = impl_, call = std::move(done)](error_code error) {
    if (impl->closed) return;
    if (error) return call(error.message());
    if (impl->is_connected_to_itself()) return call("Connection refused");
    impl->configure();
    call(std::nullopt);
  };
  impl_->socket.async_connect(to_endpoint(address), Locked{impl_->loop, std::move(connected)});
}

void Socket::read(std::function<void(std::string_view)> on_data,
                  std::function<void(std::string)> on_end) {
  impl_->buffer = std::make_unique_for_overwrite<Impl::Buffer>();
  impl_->on_data = std::move(on_data);
  impl_->on_end = std::move(on_end);
  impl_->read_more();
}

std::size_t Socket::write(std::string_view bytes) {
  error_code error;
  const std::size_t written =
      impl_->socket.write_some(asio::buffer(bytes.data(), bytes.size()), error);
  return error && error != asio::error::would_block ? bytes.size() : written;
}

void Socket::when_writable(std::function<void()> ready) {
  auto done = [impl = impl_, call = std::move(ready)](error_code) {
    if (!impl->closed) call();
  };
  impl_->socket.async_wait(tcp::socket::wait_write, Locked{impl_->loop, std::move(done)});
}

Address Socket::remote_address() const {
  error_code error;
  const tcp::endpoint remote = impl_->socket.remote_endpoint(error);
  return error ? Address{} : Address{remote.address().to_string(), remote.port()};
}

int Socket::descriptor() const { return impl_->socket.native_handle(); }

struct Listener::Port : std::enable_shared_from_this<Port> {
  explicit Port(Listener& listener)
      : owner(listener), acceptor(listener.loop_.context()), pause(listener.loop_) {}

  error_code open(const tcp::endpoint& endpoint) {
    error_code error;
    std::ignore = acceptor.open(endpoint.protocol(), error);
    if (!error) close_on_exec(acceptor.native_handle());
    if (!error) std::ignore = acceptor.set_option(tcp::acceptor::reuse_address(true), error);
    if (!error) std::ignore = acceptor.bind(endpoint, error);
    if (!error) std::ignore = acceptor.listen(asio::socket_base::max_listen_connections, error);
    return error;
  }

  void accept() {
    next = std::make_unique<Socket>(owner.loop_);
    const auto done = [self = shared_from_this()](error_code error) {
      if (self->acceptor.is_open()) self->accepted(error);
    };
    acceptor.async_accept(next->impl_->socket, Locked{owner.loop_, done});
  }

  void accepted(const error_code& error) {
    // Most likely the process is out of file descriptors, and retrying at once would spin.
    if (error) return pause.start(std::chrono::milliseconds(100), [this] { accept(); });
    std::unique_ptr<Socket> socket = std::move(next);
    socket->impl_->configure();
    accept();
    owner.on_accept_(std::move(socket));
  }

  Listener& owner;
  tcp::acceptor acceptor;
  pid_t process = ::getpid();
  Timer pause;
  std::unique_ptr<Socket> next;
};

Listener::Listener(EventLoop& loop, std::function<void(std::unique_ptr<Socket>)> on_accept)
    : loop_(loop), on_accept_(std::move(on_accept)) {
  // Asio opens its own descriptors for the first socket or timer, and throws if it cannot. That
  // must not happen later, on a running loop.
  const tcp::socket first(loop.context());
}

Listener::~Listener() {
  for (const auto& port : ports_) {
    shut_down_and_close(port->acceptor, port->process);
    port->pause.cancel();
  }
}

std::expected<std::uint16_t, std::string> Listener::listen(const std::vector<Address>& ips) {
  std::uint16_t number = ips.at(0).port;
  bool listening = false;
  error_code error;
  for (const Address& ip : ips) {
    const tcp::endpoint endpoint = to_endpoint({ip.host, number});
    const auto is_same = [&](const auto& port) {
      return port->acceptor.local_endpoint() == endpoint;
    };
    if (std::ranges::none_of(ports_, is_same)) {
      auto port = std::make_shared<Port>(*this);
      error = port->open(endpoint);
      // `localhost` often resolves to ::1 on machines without IPv6.
      if (error == boost::system::errc::address_not_available ||
          error == boost::system::errc::address_family_not_supported) {
        continue;
      }
      if (error) return std::unexpected(error.message());
      number = port->acceptor.local_endpoint().port();
      port->accept();
      ports_.push_back(std::move(port));
    }
    listening = true;
  }
  if (!listening) return std::unexpected(error.message());
  return number;
}

}  // namespace raft::net
