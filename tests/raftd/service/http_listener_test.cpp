#include "raftd/http/http_listener.h"

#include <arpa/inet.h>
#include <gmock/gmock.h>
#include <sys/socket.h>
#include <unistd.h>

#include <future>
#include <string>
#include <string_view>
#include <thread>
#include <utility>
#include <vector>

namespace raft::service {
namespace {

using testing::EndsWith;
using testing::HasSubstr;
using testing::StartsWith;

constexpr std::string_view request = "GET /page HTTP/1.1\r\nHost: me\r\n\r\n";

// Somebody who need not speak HTTP.
class HttpClient {
 public:
  explicit HttpClient(std::uint16_t port) : socket_(::socket(AF_INET, SOCK_STREAM, 0)) {
    const sockaddr_in to = {.sin_family = AF_INET,
                            .sin_port = htons(port),
                            .sin_addr = {htonl(INADDR_LOOPBACK)},
                            .sin_zero = {}};
    EXPECT_EQ(::connect(socket_, reinterpret_cast<const sockaddr*>(&to), sizeof to), 0);
  }
  HttpClient(const HttpClient&) = delete;
  HttpClient& operator=(const HttpClient&) = delete;
  ~HttpClient() { leave(); }

  void say(std::string_view text) const { ::send(socket_, text.data(), text.size(), MSG_NOSIGNAL); }
  // What comes until this has come, or until the other side hangs up.
  std::string hear(std::string_view last = "hung up") const {
    std::string heard;
    char next = 0;
    while (!heard.ends_with(last) && ::recv(socket_, &next, 1, 0) == 1) heard += next;
    return heard;
  }
  void half_close() const { ::shutdown(socket_, SHUT_WR); }
  void leave() {
    if (socket_ >= 0) ::close(std::exchange(socket_, -1));
  }

 private:
  int socket_;
};

std::unique_ptr<HttpListener> listener(HttpListener::Handler handler,
                                       const HttpLimits& limits = {}) {
  auto started = HttpListener::start({"127.0.0.1:0"}, {}, std::move(handler), limits);
  EXPECT_TRUE(started.has_value());
  return *std::move(started);
}

void echo(const HttpRequest& asked, const std::shared_ptr<HttpAnswer>& answer) {
  answer->give(200, "text/plain", asked.method + " " + asked.target + " " + asked.body);
}

TEST(AnHttpListener, AnswersOneRequestAfterTheOther) {
  const auto heard = listener(echo);
  const HttpClient client(heard->port());
  client.say(request);
  EXPECT_THAT(client.hear("GET /page "), StartsWith("HTTP/1.1 200 OK\r\n"));
  client.say("POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 2\r\n\r\nhi");
  EXPECT_THAT(client.hear("POST / hi"), HasSubstr("200"));
}

TEST(AnHttpListener, HangsUpOnWhoNeverEndsARequest) {
  const auto heard = listener(echo, {.patience = std::chrono::milliseconds(50)});
  const HttpClient silent(heard->port());
  const HttpClient slow(heard->port());
  slow.say("POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 2\r\n\r\nh");
  EXPECT_EQ(silent.hear(), "");
  EXPECT_EQ(slow.hear(), "");
}

TEST(AnHttpListener, AnswersPipelinedRequestsAfterAHalfClose) {
  const auto heard = listener(echo);
  const HttpClient client(heard->port());
  client.say(std::string(request) + "POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 2\r\n\r\nhi");
  client.half_close();
  const std::string responses = client.hear();
  EXPECT_THAT(responses, HasSubstr("GET /page HTTP/1.1 200 OK\r\n"));
  EXPECT_THAT(responses, EndsWith("POST / hi"));
}

TEST(AnHttpListener, LimitsAHeaderThatArrivesLineByLine) {
  const auto heard = listener(echo, {.header_bytes = 256});
  const HttpClient client(heard->port());
  client.say("GET / HTTP/1.1\r\nA");
  for (int i = 0; i < 8; ++i) {
    std::this_thread::sleep_for(std::chrono::milliseconds(5));
    client.say(": " + std::string(100, 'x') + "\r\nA");
  }
  client.say(": x\r\n\r\n");
  EXPECT_THAT(client.hear("\r\n"), StartsWith("HTTP/1.1 431 "));
}

TEST(AnHttpListener, AcceptsChunksThatArriveByteByByte) {
  const auto server = listener(echo);
  const HttpClient client(server->port());
  for (const std::string body : {"", "x"}) {
    client.say("POST / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n");
    for (const char byte : (body.empty() ? "" : "1\r\n" + body + "\r\n") + "0\r\n\r\n") {
      std::this_thread::sleep_for(std::chrono::milliseconds(5));
      client.say({&byte, 1});
    }
    EXPECT_THAT(client.hear("POST / " + body),
                testing::AllOf(StartsWith("HTTP/1.1 200 "), EndsWith("POST / " + body)));
  }
}

TEST(AnHttpListener, TellsWhoeverAnswersThatTheClientHasLeft) {
  std::promise<void> left;
  const auto heard = listener([&](const HttpRequest&, const std::shared_ptr<HttpAnswer>& answer) {
    answer->when_left([&left, answer] { left.set_value(); });
    answer->leave_on_end_of_input();
    answer->tell("first\n", [](bool) {});
  });
  HttpClient client(heard->port());
  client.say(request);
  EXPECT_THAT(client.hear("first\n"), HasSubstr("chunked"));
  client.leave();
  left.get_future().get();
}

TEST(AnHttpListener, FollowsTheRulesOfRfc9112) {
  const auto server = listener(echo, {.header_bytes = 256});
  const std::string post = "POST / HTTP/1.1\r\nHost: a\r\n";
  const std::string empty_body = "\r\n\r\n0\r\n\r\n";
  const std::vector<std::pair<std::string, std::string>> cases = {
      {"\r\nGET / HTTP/1.1\r\nHost: [::1]:2379\r\n\r\n", "200"},
      {"GET / HTTP/1.0\r\n\r\n", "200"},
      {"GET / HTTP/1.1\r\n\r\n", "400"},
      {post + "Host: b\r\n\r\n", "400"},
      {"GET / HTTP/1.1\r\nHost: a/b\r\n\r\n", "400"},
      {post + "Name : value\r\n\r\n", "400"},
      {post + "Content-Length: 1\r\nContent-Length: 2\r\n\r\nab", "400"},
      {post + "Transfer-Encoding: Chunked" + empty_body, "200"},
      {post + "Transfer-Encoding: gzip" + empty_body, "400"},
      {post + "Transfer-Encoding: chunked, gzip" + empty_body, "400"},
      {post + "Transfer-Encoding: identity\r\nContent-Length: 5" + empty_body, "400"},
      {post + "Transfer-Encoding: chunked\r\nContent-Length: 5" + empty_body, "400"},
      {"POST / HTTP/1.0\r\nTransfer-Encoding: chunked" + empty_body, "400"},
      {post + "Transfer-Encoding: gzip, chunked" + empty_body, "501"},
      {"FETCH / HTTP/1.1\r\nHost: a\r\n\r\n", "501"},
      {"GET /" + std::string(300, 'x') + " HTTP/1.1\r\nHost: a\r\n\r\n", "414"},
      {post + "Name: " + std::string(300, 'x') + "\r\n\r\n", "431"}};
  for (const auto& [bytes, status] : cases) {
    const HttpClient client(server->port());
    client.say(bytes);
    const std::string header = client.hear("\r\n\r\n");
    EXPECT_EQ(header.substr(0, 12), header.substr(0, 9) + status) << bytes;
    EXPECT_THAT(header, testing::ContainsRegex(
                            "\r\nDate: [A-Z][a-z]{2}, [0-9]{2} [A-Z][a-z]{2} [0-9 :]{13} GMT\r\n"));
    if (status != "200") {
      EXPECT_THAT(header, HasSubstr("Connection: close")) << bytes;
    }
  }
}

TEST(AnHttpListener, TakesTheHostFromAnAbsoluteTarget) {
  const auto server = listener([](const HttpRequest& asked, const auto& answer) {
    answer->give(200, "text/plain", asked.host + " " + asked.target + "\n.");
  });
  const HttpClient client(server->port());
  client.say("GET http://b:1/page?x HTTP/1.1\r\nHost: a\r\n\r\n");
  EXPECT_THAT(client.hear("\n."), EndsWith("\r\nb:1 /page?x\n."));
  client.say("GET HTTPS://b HTTP/1.1\r\nHost: a\r\n\r\n");
  EXPECT_THAT(client.hear("\n."), EndsWith("\r\nb /\n."));
}

TEST(AnHttpListener, HangsUpOnWhoIsNotAnswered) {
  const auto heard = listener([](const HttpRequest&, const std::shared_ptr<HttpAnswer>&) {});
  const HttpClient client(heard->port());
  client.say(request);
  EXPECT_EQ(client.hear(), "");
}

}  // namespace
}  // namespace raft::service
