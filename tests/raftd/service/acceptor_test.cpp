#include "raftd/listener/acceptor.h"

#include <gtest/gtest.h>

#include <array>
#include <boost/asio/write.hpp>
#include <chrono>
#include <optional>
#include <string_view>

namespace raft::service::acceptor_test {
namespace {

using boost::asio::ip::tcp;

TEST(Acceptor, hanging_up_discards_the_requests_that_the_server_has_not_read) {
  boost::asio::io_context context;
  std::optional<tcp::socket> server;
  Acceptor acceptor(context, 1, [&](tcp::socket socket, bool) { server = std::move(socket); });
  ASSERT_TRUE(acceptor.listen("127.0.0.1:0"));
  acceptor.begin();
  tcp::socket client(context);
  client.connect({boost::asio::ip::address_v4::loopback(), acceptor.port()});
  while (!server) context.run_one();
  boost::asio::write(client, boost::asio::buffer(std::string_view("many calls")));
  server->wait(tcp::socket::wait_read);

  acceptor.hang_up_if([&](const tcp::endpoint& peer) { return peer == client.local_endpoint(); });

  std::array<char, 16> bytes = {};
  boost::system::error_code error;
  EXPECT_EQ(server->read_some(boost::asio::buffer(bytes), error), 0U);
  EXPECT_EQ(error, boost::asio::error::eof);
}

TEST(Acceptor, draining_shuts_down_a_connection_that_its_owner_keeps_open) {
  boost::asio::io_context context;
  std::optional<tcp::socket> server;
  Acceptor acceptor(context, 1, [&](tcp::socket socket, bool) { server = std::move(socket); });
  ASSERT_TRUE(acceptor.listen("127.0.0.1:0"));
  acceptor.begin();
  tcp::socket client(context);
  client.connect({boost::asio::ip::address_v4::loopback(), acceptor.port()});
  while (!server) context.run_one();

  acceptor.drain(std::chrono::milliseconds(10));

  std::array<char, 16> bytes = {};
  boost::system::error_code error;
  EXPECT_EQ(client.read_some(boost::asio::buffer(bytes), error), 0U);
  EXPECT_EQ(error, boost::asio::error::eof);
}

}  // namespace
}  // namespace raft::service::acceptor_test
