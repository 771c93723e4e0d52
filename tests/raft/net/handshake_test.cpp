/// @file
/// The bytes of the handshake, version negotiation, and address syntax.

#include "raft/transport/handshake.h"

#include <gtest/gtest.h>

#include <string>

#include "raft/transport/grpc_refusal.h"
#include "raft/transport/resolver.h"

namespace raft::net::handshake_test {
namespace {

using namespace std::string_literals;

// Every release must be able to read these two frames.
TEST(Handshake, has_a_fixed_layout) {
  const Hello hello{{1, 2}, 3, 4, 5, 6, "hi"};
  const std::string hello_bytes =
      "RAFTPEER\1\0\0\0\2\0\0\0\3\0\0\0\0\0\0\0\4\0\0\0\0\0\0\0\5\0\0\0\0\0\0\0\6\0\0\0\0\0\0\0hi"s;
  EXPECT_EQ(encode(hello), hello_bytes);
  EXPECT_EQ(decode_hello(hello_bytes), hello);
  const HelloReply reply{0, 7, "no"};
  const std::string reply_bytes = "RAFTPEER\0\0\0\0\7\0\0\0\0\0\0\0no"s;
  EXPECT_EQ(encode(reply), reply_bytes);
  EXPECT_EQ(decode_hello_reply(reply_bytes), reply);
}

TEST(Handshake, rejects_malformed_hellos) {
  const std::string bytes = encode(Hello{});
  for (std::size_t size = 0; size < bytes.size(); ++size) {
    EXPECT_FALSE(decode_hello(bytes.substr(0, size))) << size;
  }
  EXPECT_FALSE(decode_hello("X" + bytes.substr(1)));
  EXPECT_FALSE(decode_hello(encode(Hello{.versions = {0, 1}})));
  EXPECT_FALSE(decode_hello(encode(Hello{.versions = {2, 1}})));
}

TEST(Handshake, chooses_the_highest_common_version) {
  EXPECT_EQ(negotiate({1, 3}, {2, 5}), 3U);
  EXPECT_EQ(negotiate({2, 5}, {1, 2}), 2U);
  EXPECT_FALSE(negotiate({3, 4}, {1, 2}));
  EXPECT_FALSE(negotiate({1, 1}, {2, 2}));
}

TEST(GrpcRefusal, responds_alike_wherever_the_stream_is_split) {
  const std::string client = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"s + "\0\0\0\4\0\0\0\0\0"s +
                             "\0\0\2\1\4\0\0\0\3xx"s + "\0\0\0\4\1\0\0\0\0"s;
  const std::string whole = GrpcRefusal("upgrade").respond(client);
  EXPECT_TRUE(whole.starts_with("\0\0\0\4\0\0\0\0\0"s + "\0\0\0\4\1\0\0\0\0"s));
  EXPECT_EQ(whole.substr(21, 6), "\1\5\0\0\0\3"s);  // the trailers of stream 3
  EXPECT_TRUE(whole.ends_with("grpc-message\7upgrade"));
  for (std::size_t split = 0; split < client.size(); ++split) {
    GrpcRefusal refusal("upgrade");
    const std::string first = refusal.respond(client.substr(0, split));
    EXPECT_EQ(first + refusal.respond(client.substr(split)), whole) << split;
  }
}

TEST(GrpcRefusal, sends_little_however_many_calls_arrive) {
  std::string client = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
  for (int i = 0; i < 7000; ++i) client += "\0\0\0\1\4\0\0\0\1"s;
  GrpcRefusal refusal("upgrade");
  EXPECT_LT(refusal.respond(client).size(), 8000U);
  EXPECT_TRUE(refusal.finished());
}

TEST(Address, parses_names_and_ip_addresses) {
  EXPECT_EQ(parse_address("[::1]:7001"), (Address{"::1", 7001}));
  for (const char* text : {"example.com:1", "10.0.0.1:65535", "[::1]:0"}) {
    EXPECT_EQ(to_string(parse_address(text).value()), text);
  }
  for (const char* text : {"", "host", "host:", ":1", "::1:1", "host:65536", "host:-1", "host:1x",
                           "a b:1", "http://host:1", "[]:1"}) {
    EXPECT_FALSE(parse_address(text)) << text;
  }
}

}  // namespace
}  // namespace raft::net::handshake_test
