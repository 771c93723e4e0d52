#include "raftd/http2/status_rewriter.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace raft::service::http2 {
namespace {

using namespace std::string_literals;
using Requests = std::vector<RequestScanner::Request>;

constexpr const char* preface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";

std::string literal(std::string_view text, bool huffman = false) {
  return static_cast<char>(text.size() + (huffman ? 128 : 0)) + std::string(text);
}

// A field that enters HPACK's dynamic table.
std::string indexed_field(std::string_view name, std::string_view value) {
  return '\x40' + literal(name) + literal(value);
}

std::string headers(std::uint32_t stream, std::string_view block) {
  return encode_frame(FrameType::headers, end_headers_flag, stream, block);
}

// The result must not depend on how the bytes arrive.
Requests scan(const std::string& frames) {
  const std::string bytes = preface + frames;
  Requests byte_by_byte;
  RequestScanner scanner;
  for (const char& byte : bytes) {
    for (const auto& request : scanner.scan({&byte, 1})) byte_by_byte.push_back(request);
  }
  EXPECT_EQ(RequestScanner().scan(bytes), byte_by_byte);
  return byte_by_byte;
}

TEST(ARequestScanner, RecognizesEachEncodingOfTheContentType) {
  const std::string coded_name = "\x21\xea\x49\x6a\x4a\xc9\xf5\x59\x7f";
  const std::string coded_value = "\x1d\x75\xd0\x62\x0d\x26\x3d\x4c\x4d\x65\x64";
  for (const std::string& block :
       {indexed_field("content-type", "application/grpc+proto"),
        "\x0f\x10" + literal("application/grpc"), '\x5f' + literal(coded_value, true),
        "\x20\x83\x10" + literal(coded_name, true) + literal(coded_value, true)}) {
    EXPECT_EQ(scan(headers(1, block)), (Requests{{1, true}}));
  }
  for (const std::string& block : {""s, "\x82\x84"s, indexed_field("accept", "application/grpc"),
                                   indexed_field("content-type", "application/json")}) {
    EXPECT_EQ(scan(headers(1, block)), (Requests{{1, false}}));
  }
}

TEST(ARequestScanner, FollowsTheDynamicTableThroughRequestsAndTrailers) {
  const std::string frames = headers(1, indexed_field("content-type", "application/grpc")) +
                             headers(3, '\x7e' + literal("text/plain")) + headers(5, "\xbe") +
                             headers(7, "\xbf") + headers(7, indexed_field("a", "trailer")) +
                             headers(9, "\xbf") + headers(11, "\xc0");
  EXPECT_EQ(scan(frames),
            (Requests{{1, true}, {3, false}, {5, false}, {7, true}, {9, false}, {11, true}}));
}

TEST(ARequestScanner, JoinsFragmentsAndSkipsPaddingPrioritiesAndData) {
  const std::string block = indexed_field("content-type", "application/grpc");
  const std::string frames =
      encode_frame(FrameType::headers, padded_flag | priority_flag, 1,
                   "\2\0\0\0\0\xff"s + block.substr(0, 7) + "\xff\xff") +
      encode_frame(FrameType::continuation, end_headers_flag, 1, block.substr(7)) +
      encode_frame(FrameType::data, 0, 1, headers(3, ""));
  EXPECT_EQ(scan(frames), (Requests{{1, true}}));
}

TEST(ARequestScanner, TrustsNoRequestAfterAMalformedOrOversizedBlock) {
  const std::string grpc = indexed_field("content-type", "application/grpc");
  for (const std::string& bad :
       {grpc.substr(0, 20), "\xff\x7f"s, std::string(9, '\xff'), std::string(70'000, '\x82')}) {
    EXPECT_EQ(scan(headers(1, bad) + headers(3, grpc)), (Requests{{1, false}, {3, false}}));
  }
}

TEST(ARequestScanner, RecognizesTheUserAgentOfAGrpcLibrary) {
  const std::string coded_grpc_go = "\x9a\xca\xc8\xb4\xc7";
  for (const std::string& agent : {literal("grpc-go/1.59.0"), literal(coded_grpc_go, true)}) {
    EXPECT_EQ(scan(headers(1, '\x7a' + agent)), (Requests{{1, false, true}}));
    EXPECT_EQ(scan(headers(1, '\x76' + agent)), (Requests{{1, false, false}}));  // "server"
  }
  const std::string coded_grpc_no = "\x9a\xca\xc8\xb5\x47";
  for (const std::string& agent :
       {literal("curl/8.14.1"), literal("grpc-node-js/1.14.7"), literal(coded_grpc_no, true)}) {
    EXPECT_EQ(scan(headers(1, '\x7a' + agent)), (Requests{{1, false, false}}));
  }
}

TEST(ClientSettings, TellGrpcLibrariesFromProxies) {
  const std::string no_push = "\0\2\0\0\0\0"s;
  const std::string window = "\0\4\0\1\0\0"s;
  EXPECT_EQ(are_settings_of_grpc_library(""), std::nullopt);
  EXPECT_EQ(are_settings_of_grpc_library(window), std::nullopt);
  EXPECT_EQ(are_settings_of_grpc_library(no_push + window), false);
  EXPECT_EQ(are_settings_of_grpc_library(no_push + "\xfe\x03\0\0\0\1"s), true);
}

TEST(AStatusRewriter, ChangesOnlyTheStatusOfRequestsThatAreNotGrpc) {
  const std::string requests = preface + headers(1, "\x82") +
                               headers(3, indexed_field("content-type", "application/grpc")) +
                               headers(5, "\x82");
  const auto responses = [](std::string_view indexed, std::string_view status) {
    return headers(3, "\x88") + headers(5, std::string(indexed) + "\x88") + headers(5, "\x88") +
           headers(1, '\0' + literal(":status") + literal(status) + "\x88");
  };
  for (std::size_t split = 0; split < responses("\x88", "200").size(); ++split) {
    StatusRewriter rewriter;
    ASSERT_TRUE(rewriter.from_client(requests));
    std::string bytes = responses("\x88", "200");
    ASSERT_TRUE(rewriter.from_server(std::span(bytes).first(split)));
    ASSERT_TRUE(rewriter.from_server(std::span(bytes).subspan(split)));
    EXPECT_EQ(bytes, responses("\x8c", "415")) << "split at " << split;
  }
}

TEST(AStatusRewriter, ClearsOnlyAnInternalErrorThatFollowsAGracefulGoaway) {
  const auto goaway = [](std::uint32_t code) {
    return encode_frame(FrameType::goaway, 0, 0, big_endian(2) + big_endian(code) + "\2");
  };
  const std::string unchanged = goaway(2) + goaway(0) + goaway(11) + goaway(0);
  for (std::size_t split = 0; split < (unchanged + goaway(2)).size(); ++split) {
    StatusRewriter rewriter;
    std::string bytes = unchanged + goaway(2);
    ASSERT_TRUE(rewriter.from_server(std::span(bytes).first(split)));
    ASSERT_TRUE(rewriter.from_server(std::span(bytes).subspan(split)));
    EXPECT_EQ(bytes, unchanged + goaway(0)) << "split at " << split;
  }
}

TEST(AStatusRewriter, EndsTheConnectionIfItCannotReplaceAStatus) {
  StatusRewriter rewriter;
  ASSERT_TRUE(rewriter.from_client(preface + headers(1, "\x82")));
  std::string unknown_form = headers(1, '\x48' + literal("200"));
  EXPECT_FALSE(rewriter.from_server(unknown_form));

  std::string unanswered;
  for (std::uint32_t stream = 3; stream < 2003; stream += 2) unanswered += headers(stream, "\x82");
  EXPECT_FALSE(rewriter.from_client(unanswered));
}

}  // namespace
}  // namespace raft::service::http2
