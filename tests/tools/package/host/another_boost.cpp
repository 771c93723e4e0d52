// Uses Boost.Asio beside a running replica, and prints the version of that Boost.
// Usage: another-boost HOST:PORT

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/version.hpp>
#include <chrono>
#include <exception>
#include <iostream>

#include "echo.h"

int main(int argc, char** argv) try {
  if (argc != 2) return 2;
  Echo machine;
  const auto replica = start_replica(machine, argv[1]);

  namespace asio = boost::asio;
  asio::io_context context;
  const asio::ip::tcp::acceptor clients(context, {asio::ip::address_v4::loopback(), 0});
  asio::steady_timer timer(context, std::chrono::milliseconds(1));
  timer.async_wait([&](boost::system::error_code) {
    std::cout << replica->propose(BOOST_LIB_VERSION).value_or("the command failed") << '\n';
  });
  context.run();
} catch (const std::exception& error) {
  std::cerr << error.what() << '\n';
  return 1;
}
