#include "raftd/listener/acceptor.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <linux/sockios.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/ioctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <boost/asio/post.hpp>
#include <chrono>
#include <limits>
#include <memory>
#include <mutex>
#include <thread>
#include <utility>

#include "raftd/base/log_line.h"
#include "raftd/listener/complaint.h"
#include "raftd/tls/tls_relay.h"

namespace raft::service {
namespace {

namespace asio = boost::asio;
using asio::ip::tcp;
using boost::system::error_code;

constexpr std::chrono::seconds barred_for{10};
constexpr int barred_after = 3;  // offences
constexpr std::chrono::seconds excess_lifetime{5};

// Who hears complaints, by port: each acceptor from its begin() to its end().
std::mutex hearers_mutex;
std::map<std::uint16_t, std::function<void(asio::ip::address)>> hearers;

// Some systems allow a billion, and each connection takes memory.
constexpr int max_counted_files = 1 << 15;

int most_files_of_process() {
  rlimit files = {};
  ::getrlimit(RLIMIT_NOFILE, &files);
  return static_cast<int>(std::min<rlim_t>(files.rlim_cur, max_counted_files));
}

tcp::resolver::results_type resolve(const std::string& address, asio::io_context& context,
                                    error_code& error) {
  const std::size_t colon = address.rfind(':');
  std::string host = address.substr(0, colon);
  if (host.starts_with('[')) host = host.substr(1, host.size() - 2);
  return tcp::resolver(context).resolve(host, address.substr(colon + 1), tcp::resolver::passive,
                                        error);
}

// After shutdown(), the socket's owner could still read what has arrived, which may be megabytes of
// calls. A single recv() takes it all, so the owner never sees a stream with a gap.
void discard_unread(int file) {
  int unread = 0;
  if (::ioctl(file, FIONREAD, &unread) != 0 || unread <= 0) return;
  const auto size = static_cast<std::size_t>(unread);
  const auto buffer = std::make_unique_for_overwrite<char[]>(size);
  ::recv(file, buffer.get(), size, MSG_DONTWAIT | MSG_TRUNC);  // with MSG_TRUNC, TCP copies nothing
}

// Another thread may close the file at any moment, and its number may then be somebody else's. A
// copy stays what it is.
void shut_down(int file, const tcp::endpoint& caller) {
  const int copy = ::dup(file);
  if (copy < 0) return;
  if (caller_at(copy) == caller) {
    ::shutdown(copy, SHUT_RDWR);
    discard_unread(copy);
  }
  ::close(copy);
}

// Finds clients that have vanished, and keeps an idle watch alive in a NAT gateway's table. The
// period is etcd's.
void enable_tcp_keepalive(int file) {
  const int on = 1;
  const int seconds = 30;
  ::setsockopt(file, SOL_SOCKET, SO_KEEPALIVE, &on, sizeof on);
  ::setsockopt(file, IPPROTO_TCP, TCP_KEEPIDLE, &seconds, sizeof seconds);
  ::setsockopt(file, IPPROTO_TCP, TCP_KEEPINTVL, &seconds, sizeof seconds);
}

}  // namespace

// A port for IPv6 hears IPv4 too, in a notation of its own.
tcp::endpoint caller_at(int file) {
  tcp::endpoint caller;
  auto size = static_cast<socklen_t>(caller.capacity());
  if (::getpeername(file, caller.data(), &size) != 0) return {};
  if (caller.data()->sa_family != AF_INET && caller.data()->sa_family != AF_INET6) return {};
  if (caller.address().is_v6() && caller.address().to_v6().is_v4_mapped()) {
    caller.address(asio::ip::make_address_v4(asio::ip::v4_mapped, caller.address().to_v6()));
  }
  return caller;
}

std::string caller_name(int file) {
  const tcp::endpoint caller = caller_at(file);
  const std::string host = caller.address().to_string();
  return fmt::format("{}:{}", caller.address().is_v6() ? "[" + host + "]" : host, caller.port());
}

void complain_of(int file) {
  tcp::endpoint here;
  auto size = static_cast<socklen_t>(here.capacity());
  tcp::endpoint caller = caller_at(file);
  if (const auto relayed = relayed_client_at(file)) {
    caller = relayed->address;
    here.port(relayed->server_port);
  } else if (caller.port() == 0 || ::getsockname(file, here.data(), &size) != 0) {
    return;
  }
  const std::lock_guard lock(hearers_mutex);
  if (const auto found = hearers.find(here.port()); found != hearers.end()) {
    found->second(caller.address());
  }
}

Acceptor::Acceptor(asio::io_context& context, double share, Handler handler)
    : context_(context),
      most_files_(static_cast<int>(share * most_files_of_process())),
      max_excess_(std::max(1, most_files_of_process() / 64)),
      handler_(std::move(handler)),
      excess_timer_(context) {}

std::expected<void, std::string> Acceptor::listen(const std::string& address,
                                                  const Handler& handler) {
  error_code error;
  std::uint16_t bound_port = 0;
  for (const auto& entry : resolve(address, context_, error)) {
    tcp::endpoint endpoint = entry.endpoint();
    if (bound_port != 0) endpoint.port(bound_port);
    const auto is_same = [&](Port& port) {
      return port.acceptor.local_endpoint() == endpoint && !port.handler == !handler;
    };
    if (std::ranges::any_of(ports_, is_same)) {
      bound_port = endpoint.port();
      continue;
    }
    error = bind(endpoint);
    if (!error) {
      bound_port = ports_.back().acceptor.local_endpoint().port();
      ports_.back().handler = handler;
    }
    // "localhost" often resolves to ::1 on a machine without IPv6.
    const bool not_local = error == boost::system::errc::address_not_available ||
                           error == boost::system::errc::address_family_not_supported;
    if (error && !not_local) return std::unexpected(error.message());
  }
  if (bound_port == 0) return std::unexpected(error.message());
  return {};
}

error_code Acceptor::bind(const tcp::endpoint& endpoint) {
  tcp::acceptor& port = ports_.emplace_back(context_).acceptor;
  error_code error;
  port.open(endpoint.protocol(), error);
  if (!error) port.set_option(tcp::acceptor::reuse_address(true), error);
  if (!error) port.bind(endpoint, error);
  if (!error) port.listen(asio::socket_base::max_listen_connections, error);
  if (error) ports_.pop_back();
  return error;
}

void Acceptor::begin() {
  const std::lock_guard lock(hearers_mutex);
  for (Port& port : ports_) {
    port_numbers_.insert(port.acceptor.local_endpoint().port());
    hearers[port.acceptor.local_endpoint().port()] = [this](asio::ip::address machine) {
      asio::post(context_, [this, machine] { warn(machine); });
    };
    accept(port);
  }
}

void Acceptor::end() {
  if (std::exchange(ends_, true)) return;
  excess_timer_.cancel();
  const std::lock_guard lock(hearers_mutex);
  for (Port& port : ports_) {
    hearers.erase(port.acceptor.local_endpoint().port());
    port.acceptor.close();
    port.pause.cancel();
  }
}

// Like shut_down(), this works on a copy of each file.
void Acceptor::for_each_connection(const std::function<void(int file)>& use) const {
  for (int file = 0; file <= highest_file_; ++file) {
    const int copy = caller_at(file).port() != 0 ? ::dup(file) : -1;
    if (copy < 0) continue;
    tcp::endpoint here;
    auto size = static_cast<socklen_t>(here.capacity());
    if (caller_at(copy).port() != 0 && ::getsockname(copy, here.data(), &size) == 0 &&
        port_numbers_.contains(here.port())) {
      use(copy);
    }
    ::close(copy);
  }
}

void Acceptor::drain(std::chrono::milliseconds grace) {
  end();
  const auto deadline = std::chrono::steady_clock::now() + grace;
  for (bool any = true; std::exchange(any, false) && std::chrono::steady_clock::now() < deadline;) {
    for_each_connection([&](int file) {
      ::shutdown(file, SHUT_RD);
      any = true;
    });
    if (any) std::this_thread::sleep_for(std::chrono::milliseconds(5));
  }
  disconnect_all();
}

// epoll reports a socket as readable only once it has this many bytes. The kernel lowers the mark
// to what the buffer can hold.
void Acceptor::set_low_water_mark(int bytes) const {
  for_each_connection(
      [&](int file) { ::setsockopt(file, SOL_SOCKET, SO_RCVLOWAT, &bytes, sizeof bytes); });
}

void Acceptor::pause_input() { set_low_water_mark(std::numeric_limits<int>::max()); }
void Acceptor::resume_input() { set_low_water_mark(1); }

bool Acceptor::has_unsent_output() const {
  bool any = false;
  for_each_connection([&](int file) {
    int unsent = 0;
    any = any || (::ioctl(file, SIOCOUTQNSD, &unsent) == 0 && unsent > 0);
  });
  return any;
}

void Acceptor::disconnect_all() {
  for_each_connection([](int file) { ::shutdown(file, SHUT_RDWR); });
}

void Acceptor::hang_up_if(const std::function<bool(const tcp::endpoint&)>& chosen) {
  for (int file = 0; file <= highest_file_; ++file) {
    const tcp::endpoint caller = caller_at(file);
    if (caller.port() != 0 && chosen(caller)) shut_down(file, caller);
  }
}

void Acceptor::bar(const asio::ip::address& machine) {
  offenders_[machine] = {barred_after, std::chrono::steady_clock::now() + barred_for};
}

void Acceptor::warn(const asio::ip::address& machine) {
  forgive();
  const Offender first{.forgiven_at = std::chrono::steady_clock::now() + barred_for};
  if (++offenders_.try_emplace(machine, first).first->second.offences != barred_after) return;
  log_line(Gravity::warning, "a client at " + machine.to_string() +
                                 " keeps sending data without completing a request; rejecting its "
                                 "new connections for 10 s");
  bar(machine);
}

void Acceptor::forgive() {
  const auto now = std::chrono::steady_clock::now();
  std::erase_if(offenders_, [&](const auto& one) { return one.second.forgiven_at <= now; });
}

void Acceptor::admit(Socket socket, const Handler& handler) {
  const int file = socket.native_handle();
  highest_file_ = std::max(highest_file_, file);
  forgive();
  const tcp::endpoint caller = caller_at(file);
  if (caller.port() == 0) return;  // already disconnected
  const auto known = offenders_.find(caller.address());
  if (known != offenders_.end() && known->second.offences >= barred_after) return;
  enable_tcp_keepalive(file);
  const Room room = find_room(file, file);
  if (room != Room::none) handler(std::move(socket), room == Room::over_limit);
}

// If the process may have more files than are counted, those hold the further ones.
Acceptor::Room Acceptor::add_file(int socket, int& file) {
  const int uncounted = ::fcntl(file, F_DUPFD_CLOEXEC, max_counted_files);
  if (uncounted < 0) return find_room(socket, file);
  ::close(std::exchange(file, uncounted));
  return Room::enough;
}

// A new file gets the lowest number that is free, so its number says how many there are.
Acceptor::Room Acceptor::find_room(int socket, int file) {
  if (file < most_files_) return Room::enough;
  const tcp::endpoint caller = caller_at(socket);
  limit_warning_.log(fmt::format(
      "rejected a connection from {}: the limit of {} open files for connections is reached. Check "
      "for clients that leak connections, or raise 'ulimit -Hn' up to 81920",
      caller.address().to_string(), most_files_));
  // An excess connection has up to three files on the client port, and one on an HTTP port. The
  // other two are slack, because the owners take a moment to close what was shut down.
  if (file >= most_files_ + 6 * max_excess_) return Room::none;
  const auto is_same = [&](const ExcessConnection& other) {
    return other.file == socket && other.caller == caller;
  };
  if (std::ranges::none_of(excess_, is_same)) {
    excess_.push_back({socket, caller, std::chrono::steady_clock::now() + excess_lifetime});
    close_excess();
  }
  return Room::over_limit;
}

// Closing the oldest first keeps idle connections from locking out a health check.
void Acceptor::close_excess() {
  const auto now = std::chrono::steady_clock::now();
  while (std::ssize(excess_) > max_excess_ ||
         (!excess_.empty() && excess_.front().deadline <= now)) {
    shut_down(excess_.front().file, excess_.front().caller);
    excess_.pop_front();
  }
  if (excess_.empty()) return;
  excess_timer_.expires_at(excess_.front().deadline);
  excess_timer_.async_wait([this](error_code canceled) {
    if (!canceled && !ends_) close_excess();
  });
}

void Acceptor::accept(Port& port) {
  port.acceptor.async_accept([this, &port](error_code error, Socket socket) {
    if (ends_) return;
    if (error) return accept_later(port);
    admit(std::move(socket), port.handler ? port.handler : handler_);
    accept(port);
  });
}

// The process has no more files. Some may be closed soon.
void Acceptor::accept_later(Port& port) {
  port.pause.expires_after(std::chrono::milliseconds(100));
  port.pause.async_wait([this, &port](error_code) {
    if (!ends_) accept(port);
  });
}

}  // namespace raft::service
