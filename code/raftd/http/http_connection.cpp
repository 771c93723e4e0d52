#include "raftd/http/http_connection.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>
// Beast's parser limits headers and bodies while it reads them. cpp-httplib keeps a thread for each
// watch, reads a line of any length before it measures it, and does not limit a chunked body.
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/basic_dynamic_body.hpp>
#include <boost/beast/http/parser.hpp>
#include <list>
#include <optional>
#include <tuple>

#include "raftd/http/http_exchange.h"
#include "raftd/http/http_headers.h"
#include "raftd/listener/acceptor.h"
#include "raftd/listener/complaint.h"
#include "raftd/store/error.h"

namespace raft::service {
namespace {

namespace asio = boost::asio;
namespace http = boost::beast::http;
using boost::system::error_code;
using tcp = asio::ip::tcp;

// A string body would allocate the whole Content-Length before any of it has arrived.
using Parser = http::request_parser<http::basic_dynamic_body<boost::beast::flat_buffer>>;

constexpr std::chrono::milliseconds handshake_timeout = std::chrono::seconds(10);
// Closing a socket with unread input resets it, and the client may then lose the response that
// explains the rejection. So the input is discarded for a while first.
constexpr std::chrono::milliseconds drain_timeout = std::chrono::seconds(1);
constexpr std::uint64_t min_drain_bytes = 64 << 10;

}  // namespace

// One read is in flight at nearly all times, also while a response is awaited or written. Only a
// read shows that a TLS client has left. The `HttpAnswer` functions may be called on any thread.
class HttpConnections::Connection final : public HttpAnswer,
                                          public std::enable_shared_from_this<Connection> {
 public:
  Connection(HttpStream stream, bool over_limit, HttpConnections& all)
      : all_(all),
        limits_(all.limits_),
        stream_(std::move(stream)),
        timer_(stream_.get_executor()),
        over_limit_(over_limit) {
    const tcp::endpoint caller = caller_at(stream_.socket().native_handle());
    client_ = fmt::format("{}:{}", caller.address().to_string(), caller.port());
    remote_ = !caller.address().is_loopback();
    all_.open_.insert(this);
  }
  ~Connection() override {
    drop_parser();
    all_.open_.erase(this);
  }

  void start() {
    error_code ignored;
    std::ignore = stream_.socket().set_option(tcp::no_delay(true), ignored);
    set_timeout(std::min(limits_.patience, handshake_timeout));
    stream_.handshake([self = shared_from_this()](error_code error) {
      error || self->state_ == State::closed ? self->close() : self->next_request();
    });
  }

  void close() {
    state_ = State::closed;
    stream_.close();
    timer_.cancel();
    report_leaving();
  }

  bool has_request() const {
    if (state_ == State::receiving) return parser_ && (parser_->got_some() || !input_.empty());
    if (state_ == State::serving) return !exchange_.events && !exchange_.leaves_from;
    return state_ == State::finishing;
  }

  bool owes_response() const {
    return (state_ == State::serving && !exchange_.events) || state_ == State::finishing;
  }

  void give(unsigned status, std::string_view type, std::string body) override {
    post([this, status, media = std::string(type), text = std::move(body)]() mutable {
      if (state_ == State::serving) respond(status, media, std::move(text));
    });
  }
  void tell(std::string piece, std::function<void(bool)> taken) override {
    post([this, text = std::move(piece), done = std::move(taken)]() mutable {
      if (state_ == State::serving && exchange_.head_only) end_after_header();
      state_ == State::serving ? write_piece(std::move(text), std::move(done)) : done(false);
    });
  }
  void end() override {
    post([this] {
      if (state_ != State::serving) return;
      if (!exchange_.streaming) return respond(200, "application/json", "");
      write_last({.head = exchange_.response.http_1_0 ? "" : "0\r\n\r\n"});
    });
  }
  void share_with(std::string site) override {
    post([this, origin = std::move(site)] { exchange_.response.allowed_origin = origin; });
  }
  void allow_methods(std::string methods) override {
    post([this, list = std::move(methods)] { exchange_.response.allowed_methods = list; });
  }
  void tell_events() override {
    post([this] {
      exchange_.events = true;
      check_end_of_input();
    });
  }
  void when_left(std::function<void()> left) override {
    post([this, callback = std::move(left)]() mutable {
      exchange_.left = std::move(callback);
      state_ == State::closed ? report_leaving() : check_end_of_input();
    });
  }
  void leave_on_late_end_of_input(std::chrono::milliseconds grace) override {
    post([this, grace] {
      exchange_.leaves_from = std::chrono::steady_clock::now() + grace;
      check_end_of_input();
    });
  }

 private:
  enum class State {
    receiving,  // a request
    serving,    // the handler has the request
    finishing,  // the rest of the response is queued
    draining,   // the last response is sent, and input is discarded
    closed
  };

  void post(auto action) {
    asio::post(stream_.get_executor(),
               [self = shared_from_this(), run = std::move(action)]() mutable { run(); });
  }

  void set_timeout(std::chrono::milliseconds timeout) {
    if (state_ == State::closed) return;
    timer_.expires_after(timeout);
    timer_.async_wait([self = shared_from_this()](error_code canceled) {
      if (canceled || self->timer_.expiry() > std::chrono::steady_clock::now()) return;
      if (!self->output_.empty()) {
        self->all_.stall_warning_.log(fmt::format(
            "closed HTTP connection {}: the client does not read its response", self->client_));
      }
      self->close();
    });
  }

  // ---- reading

  // The parser's limits do not cover the line before a chunk, nor the fields after the last one.
  bool input_is_full() const { return input_.size() >= std::size_t{8} * limits_.header_bytes; }

  void read() {
    if (input_ended_ || std::exchange(reading_, true)) return;
    stream_.async_read_some(asio::buffer(read_buffer_),
                            [self = shared_from_this()](error_code error, std::size_t size) {
                              self->reading_ = false;
                              self->on_read(error, size);
                            });
  }

  void on_read(error_code error, std::size_t size) {
    if (state_ == State::closed) return;
    input_ended_ = error == asio::error::eof;
    if (error && !input_ended_) return close();
    if (state_ == State::draining) return drain(size);
    input_.append(read_buffer_.data(), size);
    state_ == State::receiving ? parse() : read_ahead();
  }

  void read_ahead() {
    if (!input_is_full()) read();
    check_end_of_input();
  }

  // Behind a full buffer the end of the input cannot be seen, so that counts as the end too.
  void check_end_of_input() {
    if (state_ != State::serving || !(input_ended_ || input_is_full())) return;
    if (exchange_.events) return close();
    const auto& from = exchange_.leaves_from;
    if (from && std::chrono::steady_clock::now() >= *from) report_leaving();
  }

  void report_leaving() {
    if (const auto left = std::exchange(exchange_.left, {})) left();
  }

  void next_request() {
    state_ = State::receiving;
    exchange_ = {};
    parser_.emplace();
    parser_->header_limit(limits_.header_bytes);
    parser_->body_limit(limits_.body_bytes);
    set_timeout(limits_.patience);
    parse();
  }

  void parse() {
    // Some clients send an empty line after a body (RFC 9112, section 2.2).
    if (!parser_->got_some()) input_.erase(0, input_.find_first_not_of("\r\n"));
    for (error_code error; !error && !input_.empty() && !parser_->is_done();) {
      const bool in_header = !parser_->is_header_done();
      // Beast asserts if it sees an incomplete last chunk twice. A complete one is never shorter.
      constexpr std::string_view last_chunk = "0\r\n\r\n";
      if (!in_header && parser_->chunked() && input_.size() < last_chunk.size()) break;
      const std::size_t used = parser_->put(asio::buffer(input_), error);
      input_.erase(0, used);
      // Beast applies its limit to each call, and so misses a header that arrives line by line.
      if (in_header) exchange_.header_bytes += used;
      if (exchange_.header_bytes > limits_.header_bytes) error = http::error::header_limit;
      if (error && error != http::error::need_more) return reject(error);
      if (in_header && parser_->is_header_done()) {
        on_header();
        if (state_ != State::receiving) return;
      }
    }
    if (parser_->is_done()) return dispatch();
    const std::uint64_t size = parser_->get().body().size();
    all_.body_bytes_ += size - std::exchange(body_bytes_, size);
    if (all_.body_bytes_ > limits_.all_body_bytes && size > limits_.header_bytes) {
      all_.memory_warning_.log(fmt::format(
          "rejected an HTTP request from {}: incomplete requests exceed the limit of {} bytes",
          client_, limits_.all_body_bytes));
      return reject(429, store::Error::too_many_requests);
    }
    if (input_is_full()) return reject(http::error::body_limit);
    input_ended_ ? close() : read();
  }

  void on_header() {
    const Parser::value_type& message = parser_->get();
    exchange_.request = request_of(message);
    exchange_.request.client = client_;
    exchange_.request.connection = {remote_, stream_.has_certificate()};
    exchange_.response.http_1_0 = message.version() == 10;
    exchange_.head_only = message.method() == http::verb::head;
    exchange_.response.keep_alive = message.keep_alive() && !over_limit_;
    if (const auto error = check_header(message, parser_->chunked())) {
      return respond_and_close(error->status, "text/plain", std::string(error->reason) + "\n");
    }
    if (over_limit_ && !exchange_.request.reads_page()) {
      return reject(429, store::Error::too_many_requests);
    }
    parser_->eager(true);
    set_timeout(limits_.patience);
    if (expects_continue(message)) write({.head = "HTTP/1.1 100 Continue\r\n\r\n"});
  }

  void drop_parser() {
    parser_.reset();
    all_.body_bytes_ -= std::exchange(body_bytes_, 0);
  }

  void dispatch() {
    const auto body = parser_->get().body().cdata();
    exchange_.request.body.assign(static_cast<const char*>(body.data()), body.size());
    drop_parser();
    input_.shrink_to_fit();
    state_ = State::serving;
    if (output_.empty()) timer_.expires_at(asio::steady_timer::time_point::max());
    read_ahead();
    all_.handler_(std::move(exchange_.request), answer());
  }

  // Another thread may be the last to release the answer. The connection must still be destroyed on
  // its own thread, which must not end before that.
  std::shared_ptr<HttpAnswer> answer() {
    auto release = [self = shared_from_this(), number = ++requests_,
                    work = asio::make_work_guard(stream_.get_executor())](HttpAnswer*) mutable {
      const auto executor = work.get_executor();
      asio::post(executor, [connection = std::move(self), number, guard = std::move(work)] {
        const bool unanswered =
            number == connection->requests_ && connection->state_ == State::serving;
        if (unanswered) connection->close();
      });
    };
    return {this, std::move(release)};
  }

  // ---- rejecting

  void reject(error_code error) {
    const bool header = error == http::error::header_limit;
    if (!header && error != http::error::body_limit) {
      return respond_and_close(400, "text/plain", "malformed HTTP: " + error.message() + "\n");
    }
    all_.size_warning_.log(
        fmt::format("rejected an HTTP request from {}: its {} exceeds the limit of {} bytes",
                    client_, header ? "header" : "body",
                    header ? std::uint64_t{limits_.header_bytes} : limits_.body_bytes));
    if (header) drain_bytes_ = min_drain_bytes;
    const bool target = exchange_.header_bytes == 0 && input_.find('\n') >= limits_.header_bytes;
    reject(header ? (target ? 414 : 431) : 413, store::Error::request_too_large);
  }

  void reject(unsigned status, store::Error error) {
    const auto description = store::describe(error);
    respond_and_close(status, "application/json",
                      fmt::format(R"({{"error":"{0}","code":{1},"message":"{0}"}})",
                                  description.text, static_cast<int>(description.code)));
  }

  void respond_and_close(unsigned status, std::string_view type, std::string body) {
    drop_parser();
    exchange_.response.keep_alive = false;
    respond(status, type, std::move(body));
  }

  void drain(std::size_t size) {
    if (input_ended_) return close();
    if (size > drain_bytes_) {
      complain_of(stream_.socket().native_handle());
      return close();
    }
    drain_bytes_ -= size;
    read();
  }

  // ---- writing

  void respond(unsigned status, std::string_view type, std::string body) {
    const std::string length = fmt::format("Content-Length: {}\r\n", body.size());
    if (exchange_.head_only) body.clear();
    exchange_.response.keep_alive = exchange_.response.keep_alive && all_.keep_alive_;
    write_last({.head = exchange_.response.text(status, type, length), .body = std::move(body)});
  }

  // HTTP/1.0 has no chunks. There the response ends when the connection does.
  void write_piece(std::string piece, std::function<void(bool)> written) {
    const bool chunked = !exchange_.response.http_1_0;
    HttpOutput output = {.body = std::move(piece), .written = std::move(written)};
    if (!std::exchange(exchange_.streaming, true)) {
      exchange_.response.keep_alive = exchange_.response.keep_alive && chunked && all_.keep_alive_;
      const char* const framing = chunked ? "Transfer-Encoding: chunked\r\n" : "";
      output.head = exchange_.response.text(200, exchange_.stream_type(), framing);
    }
    if (chunked) output.frame_as_chunk();
    write(std::move(output));
  }

  // The response to HEAD for a stream. Closing keeps later pieces out of the next response.
  void end_after_header() {
    exchange_.response.keep_alive = false;
    report_leaving();
    write_last({.head = exchange_.response.text(200, exchange_.stream_type(), "")});
  }

  void write_last(HttpOutput output) {
    state_ = State::finishing;
    exchange_.left = {};
    output.written = [this](bool ok) {
      if (!ok) return;
      if (exchange_.response.keep_alive) return next_request();
      set_timeout(std::min(limits_.patience, drain_timeout));
      stream_.shutdown([self = shared_from_this()] {
        if (self->state_ == State::closed) return;
        self->state_ = State::draining;
        self->drain(0);
      });
    };
    write(std::move(output));
  }

  void write(HttpOutput output) {
    output_.push_back(std::move(output));
    if (output_.size() == 1) write_front();
  }

  void write_front() {
    // The timeout applies to each step, so a large response may take as long as it makes progress.
    const auto next_step = [this](error_code error, std::size_t) -> std::size_t {
      if (error) return 0;
      set_timeout(limits_.patience);
      return 256 << 10;
    };
    asio::async_write(
        stream_, output_.front().buffers(), next_step,
        [self = shared_from_this()](error_code error, std::size_t) { self->on_written(error); });
  }

  void on_written(error_code error) {
    if (error) close();
    const auto written = std::move(output_.front().written);
    output_.pop_front();
    if (!output_.empty()) {
      write_front();
    } else if (state_ == State::serving) {
      timer_.expires_at(asio::steady_timer::time_point::max());
    }
    if (written) written(state_ != State::closed);
  }

  HttpConnections& all_;
  const HttpLimits& limits_;
  HttpStream stream_;
  asio::steady_timer timer_;
  std::string client_;
  bool remote_ = true;
  bool over_limit_;
  State state_ = State::receiving;
  std::uint64_t requests_ = 0;
  HttpExchange exchange_;

  std::array<char, 4096> read_buffer_ = {};
  bool reading_ = false;
  bool input_ended_ = false;
  std::string input_;  // read and not yet parsed
  std::optional<Parser> parser_;
  std::uint64_t body_bytes_ = 0;  // this connection's part of `all_.body_bytes_`
  std::uint64_t drain_bytes_ = std::max(min_drain_bytes, 2 * limits_.body_bytes);

  std::list<HttpOutput> output_;  // the first is being written
};

void HttpConnections::serve(HttpStream stream, bool over_limit) {
  std::make_shared<Connection>(std::move(stream), over_limit, *this)->start();
}

bool HttpConnections::has_requests() const {
  return std::ranges::any_of(open_, &Connection::has_request);
}

bool HttpConnections::owes_responses() const {
  return std::ranges::any_of(open_, &Connection::owes_response);
}

void HttpConnections::close_all() {
  for (Connection* connection : open_) connection->close();
}

}  // namespace raft::service
