#include "raft/transport/resolver.h"

#include <arpa/inet.h>
#include <netdb.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <mutex>
#include <new>
#include <system_error>
#include <thread>
#include <utility>

namespace raft::net {

bool is_ip_address(const std::string& host) {
  in6_addr ignored = {};
  return ::inet_pton(host.contains(':') ? AF_INET6 : AF_INET, host.c_str(), &ignored) == 1;
}

bool is_loopback(const Address& address) {
  constexpr std::uint8_t loopback_network = 127;
  const std::string ipv6 = address.host.contains(':') ? address.host : "::ffff:" + address.host;
  in6_addr ip = {};
  if (::inet_pton(AF_INET6, ipv6.c_str(), &ip) != 1) return false;
  if (IN6_IS_ADDR_V4MAPPED(&ip)) return ip.s6_addr[12] == loopback_network;
  return IN6_IS_ADDR_LOOPBACK(&ip);
}

Resolved resolve(const Address& address) {
  if (is_ip_address(address.host)) return std::vector{address};
  addrinfo hints = {};
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* first = nullptr;
  if (const int error = ::getaddrinfo(address.host.c_str(), nullptr, &hints, &first)) {
    const std::string reason =
        error == EAI_SYSTEM ? std::generic_category().message(errno) : ::gai_strerror(error);
    return std::unexpected("cannot resolve " + address.host + ": " + reason);
  }
  const std::unique_ptr<addrinfo, void (*)(addrinfo*)> list(first, ::freeaddrinfo);
  std::vector<Address> found;
  for (const addrinfo* info = first; info != nullptr; info = info->ai_next) {
    std::array<char, NI_MAXHOST> ip = {};
    const int error = ::getnameinfo(info->ai_addr, info->ai_addrlen, ip.data(), ip.size(), nullptr,
                                    0, NI_NUMERICHOST);
    const Address one{ip.data(), address.port};
    if (error == 0 && std::ranges::count(found, one) == 0) found.push_back(one);
  }
  if (found.empty()) return std::unexpected(address.host + " has no IP address");
  return found;
}

struct Lookup::State : std::enable_shared_from_this<State> {
  // The mutex keeps the lookup, and therefore the loop, alive during post().
  void deliver(Resolved result) {
    const std::lock_guard lock(mutex);
    if (loop == nullptr) return;
    loop->post([self = shared_from_this(), own = std::move(result)] {
      if (self->loop != nullptr) self->done(own);
    });
  }

  // The dialer waits for a result, and even an error takes memory.
  void run(const Resolver& resolver, const Address& address) {
    while (!canceled()) {
      try {
        return deliver(resolver(address));
      } catch (const std::bad_alloc&) {
        std::this_thread::sleep_for(std::chrono::milliseconds(100));
      }
    }
  }

  bool canceled() {
    const std::lock_guard lock(mutex);
    return loop == nullptr;
  }

  std::mutex mutex;
  EventLoop* loop = nullptr;  // null once canceled
  std::function<void(Resolved)> done;
};

Lookup::Lookup(EventLoop& loop, const Resolver& resolver, const Address& address,
               std::function<void(Resolved)> done)
    : state_(std::make_shared<State>()) {
  state_->loop = &loop;
  state_->done = std::move(done);
  if (is_ip_address(address.host)) {
    state_->deliver(std::vector{address});
    return;
  }
  try {
    std::thread(&State::run, state_, resolver, address).detach();
  } catch (const std::system_error& error) {
    state_->deliver(std::unexpected("cannot resolve " + address.host + ": " + error.what()));
  }
}

Lookup::~Lookup() {
  const std::lock_guard lock(state_->mutex);
  state_->loop = nullptr;
}

}  // namespace raft::net
