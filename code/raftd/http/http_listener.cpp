#include "raftd/http/http_listener.h"

#include <fmt/format.h>
#include <unistd.h>

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/post.hpp>
#include <future>
#include <list>
#include <mutex>
#include <thread>
#include <utility>

#include "raftd/http/http_connection.h"
#include "raftd/http/http_tls.h"
#include "raftd/listener/acceptor.h"

namespace raft::service {

class HttpListener::Thread {
 public:
  Thread(Handler handler, const TlsFiles& tls, const HttpLimits& limits)
      : tls_(tls),
        connections_(std::move(handler), limits),
        acceptor_(context_, share_of_clients, [this](Acceptor::Socket socket, bool over_limit) {
          connections_.serve(std::move(socket), tls_.now(), over_limit);
        }) {}

  std::expected<void, std::string> listen(const std::string& address) {
    return acceptor_.listen(address);
  }
  void begin() {
    acceptor_.begin();
    thread_ = std::thread([this] { context_.run(); });
  }
  void stop_accepting() {
    boost::asio::post(context_, [this] {
      acceptor_.end();
      connections_.end_keep_alive();
    });
  }
  bool check(bool (HttpConnections::*predicate)() const) {
    std::packaged_task<bool()> query([this, predicate] { return (connections_.*predicate)(); });
    std::future<bool> result = query.get_future();
    boost::asio::post(context_, [own = std::move(query)]() mutable { own(); });
    return result.get();
  }
  void end() {
    {
      const std::lock_guard lock(handoffs_->mutex);
      handoffs_->open = false;
    }
    boost::asio::post(context_, [this] {
      acceptor_.end();
      connections_.close_all();
      work_.reset();
    });
    thread_.join();
  }

  HttpHandoff handoff(const TlsFiles& files) {
    const std::lock_guard outer(handoffs_->mutex);
    HttpTls* const tls = &handoffs_->tls.emplace_back(files);
    HttpHandoff result = [this, handoffs = handoffs_, tls](int file, bool over_limit) {
      adopt(this, *handoffs, file, [this, tls, over_limit](Acceptor::Socket socket) {
        connections_.serve(std::move(socket), tls->now(), over_limit);
      });
    };
    result.after_handshake = [this, handoffs = handoffs_](
                                 int file, std::unique_ptr<TlsStream> stream, bool over_limit) {
      adopt(this, *handoffs, file,
            [this, own = std::move(stream), over_limit](Acceptor::Socket socket) mutable {
              HttpStream established(std::move(socket), nullptr);
              established.adopt(std::move(own));
              connections_.serve(std::move(established), over_limit);
            });
    };
    return result;
  }

  std::uint16_t port() const { return acceptor_.port(); }

 private:
  struct Handoffs {
    std::mutex mutex;
    bool open = true;
    std::list<HttpTls> tls;
  };

  // Calls `serve` on the listener's thread. `self` is valid only while the handoffs are open.
  template <class Serve>
  static void adopt(Thread* self, Handoffs& handoffs, int file, Serve serve) {
    const std::lock_guard lock(handoffs.mutex);
    if (!handoffs.open) {
      ::close(file);
      return;
    }
    boost::asio::post(self->context_, [self, file, then = std::move(serve)]() mutable {
      Acceptor::Socket socket(self->context_);
      boost::system::error_code error;
      socket.assign(caller_at(file).protocol(), file, error);
      if (!error) return then(std::move(socket));
      ::close(file);
    });
  }

  // These three outlive what the context still holds.
  HttpTls tls_;
  std::shared_ptr<Handoffs> handoffs_ = std::make_shared<Handoffs>();
  HttpConnections connections_;
  boost::asio::io_context context_{1};
  boost::asio::executor_work_guard<boost::asio::io_context::executor_type> work_{
      context_.get_executor()};
  Acceptor acceptor_;
  std::thread thread_;
};

std::expected<std::unique_ptr<HttpListener>, std::string> HttpListener::start(
    const std::vector<std::string>& addresses, const TlsFiles& tls, Handler handler,
    const HttpLimits& limits, std::string_view option) {
  auto thread = std::make_unique<Thread>(std::move(handler), tls, limits);
  for (const std::string& address : addresses) {
    const auto listens = thread->listen(address);
    if (listens) continue;
    return std::unexpected(fmt::format(
        "cannot listen on {} for HTTP: {}.\nStop the process that uses this address, or change {}.",
        address, listens.error(), option));
  }
  thread->begin();
  return std::unique_ptr<HttpListener>(new HttpListener(std::move(thread)));
}

HttpListener::HttpListener(std::unique_ptr<Thread> thread) : thread_(std::move(thread)) {}
HttpListener::~HttpListener() { thread_->end(); }
HttpHandoff HttpListener::handoff(const TlsFiles& tls) { return thread_->handoff(tls); }
void HttpListener::stop_accepting() { thread_->stop_accepting(); }
bool HttpListener::has_requests() { return thread_->check(&HttpConnections::has_requests); }
bool HttpListener::owes_responses() { return thread_->check(&HttpConnections::owes_responses); }
std::uint16_t HttpListener::port() const { return thread_->port(); }

}  // namespace raft::service
