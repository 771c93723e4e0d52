#pragma once
/// @file
/// The client port. It terminates TLS, serves gRPC and passes other connections to the HTTP server.
/// It limits the files, memory and handshake time that a client can use.

#include <grpcpp/channel.h>
#include <grpcpp/server.h>
#include <grpcpp/server_builder.h>

#include <boost/asio/io_context.hpp>
#include <chrono>
#include <cstdint>
#include <expected>
#include <functional>
#include <memory>
#include <stop_token>
#include <string>
#include <thread>
#include <vector>

#include "raftd/base/throttled_warning.h"
#include "raftd/listener/acceptor.h"
#include "raftd/listener/call_statistics.h"
#include "raftd/listener/client_limits.h"
#include "raftd/listener/http_handoff.h"
#include "raftd/tls/tls_context.h"
#include "raftd/tls/tls_files.h"

namespace raft::service {

class ClientCalls;
class GrpcMetrics;
class TlsPolicy;
class TlsRelays;

class GrpcListener {
 public:
  struct Settings {
    std::vector<std::string> addresses;  ///< "127.0.0.1:2379"
    TlsFiles tls;
    ClientLimits limits;
    std::size_t most_bytes_per_request = 0;
    GrpcMetrics* metrics = nullptr;  ///< may be null, and must otherwise outlive the listener
    std::vector<std::string> plaintext_addresses = {};  ///< more addresses, which do not use `tls`
    bool http_has_own_tls_port = false;  ///< so a client that offers both versions gets HTTP/2
  };

  /// Binds the addresses. Connections wait there until `accept` is called.
  /// @param services  who answers; outlive this, as `others` does, who answers all other calls
  /// @return or why it cannot listen, and what to do about it
  static std::expected<std::unique_ptr<GrpcListener>, std::string> start(
      const Settings& settings, const std::vector<grpc::Service*>& services,
      grpc::CallbackGenericService& others);
  /// Sends GOAWAY, ends the remaining calls with UNAVAILABLE, and waits for them. Clients retry
  /// the calls that were not read, so call stop_reading() a while before.
  ~GrpcListener();

  /// Starts to accept connections. To be called once.
  /// @param http            takes the connections that are not gRPC
  /// @param plaintext_http  takes those of the `plaintext_addresses`
  void accept(HttpHandoff http, HttpHandoff plaintext_http = {});

  /// Closes the ports. Open connections are still served. Call it after accept().
  void stop_accepting();
  /// Leaves further requests unread, but still sends responses. Call it after stop_accepting().
  void stop_reading();
  void resume_reading();
  /// Whether a unary call is waiting for its response.
  bool has_unfinished_calls() const;
  /// The number of calls whose request is still arriving, or whose last response is still being
  /// sent. Either needs input from the client. O(connections).
  std::int64_t calls_in_transit() const;
  /// Whether a socket has output that closing it could discard. O(open files).
  bool has_unsent_output();

  /// A way to the same services without a socket, and without a limit on responses.
  std::shared_ptr<grpc::Channel> channel();

 private:
  explicit GrpcListener(const Settings& settings);
  std::expected<void, std::string> listen(const std::vector<std::string>& addresses,
                                          const Acceptor::Handler& handler);
  void route(const HttpHandoff& http, Acceptor::Socket socket, bool over_limit);
  void route_tls(Acceptor::Socket socket, bool over_limit);
  void serve_grpc(Acceptor::Socket socket, const std::string& received, bool over_limit);
  void relay_grpc(Acceptor::Socket socket, std::unique_ptr<TlsStream> tls,
                  const std::string& received, bool over_limit);
  void give_to_grpc(int socket, const std::string& received = {});
  void watch_for_floods(const std::stop_token& stop, CallStatistics statistics);
  void run_on_thread(const std::function<void()>& task);
  void expel(const Cancellations::Offenders& offenders);

  std::chrono::milliseconds handshake_timeout_;
  std::uint32_t max_streams_;
  Http2 http2_;
  ClientCalls* calls_ = nullptr;  // owned by the server
  HttpHandoff http_;
  HttpHandoff plaintext_http_;
  std::shared_ptr<TlsPolicy> tls_;  // null without certificates
  std::unique_ptr<TlsRelays> relays_;
  std::unique_ptr<grpc::experimental::ExternalConnectionAcceptor> grpc_;
  std::unique_ptr<grpc::Server> server_;
  std::unique_ptr<CallStatistics> statistics_;  // set once the server runs
  ThrottledWarning relay_warning_;
  ThrottledWarning reset_warning_;
  ThrottledWarning backlog_warning_;
  boost::asio::io_context context_{1};
  Acceptor acceptor_;
  std::thread thread_;
  std::jthread flood_watcher_;  // a sample of many connections is too slow for the other thread
  std::jthread callback_waker_;
};

}  // namespace raft::service
