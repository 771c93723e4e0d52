#pragma once
/// @file
/// Frames over one TCP or TLS connection, with deadlines and a bounded send queue.

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/transport/grpc_refusal.h"
#include "raft/transport/handshake.h"
#include "raft/transport/socket.h"
#include "raft/transport/tls_session.h"
#include "raft/transport/transport_options.h"
#include "raft/wire/framing.h"

namespace raft::net {

/// Appends one frame made of `head` and `body`, unless `queue` already has `limit` bytes. Returns
/// whether it did. If it throws std::bad_alloc, `queue` is unchanged.
bool enqueue_frame(std::string_view head, std::string_view body, std::size_t limit,
                   std::string& queue);

/// Belongs to the loop's thread. Starts with the small limits and the deadline of a handshake.
class Connection : public std::enable_shared_from_this<Connection> {
 public:
  /// Never called from within a method of the connection. Each may close and release it.
  struct Handlers {
    std::function<void(std::string_view)> on_frame = {};
    std::function<void(const Failure&)> on_failure = {};  ///< at most once
    std::function<void()> on_partial_frame = {};          ///< may be empty
  };

  /// Create it with std::make_shared. `options` must outlive it.
  Connection(EventLoop& loop, const TransportOptions& options, std::unique_ptr<Socket> socket,
             std::optional<TlsSession> tls, Handlers handlers);

  /// For an inbound connection: drops TLS if the first bytes are not a TLS record.
  void accept_plaintext() { first_bytes_.emplace(); }
  /// Ends the handshake: starts keepalives and sets the limits, in bytes.
  void establish(std::uint32_t max_frame_bytes, std::size_t max_queued_bytes);
  /// Queues a frame until flush(). Returns false if the queue is full.
  bool send(std::string_view head, std::string_view body = {});
  /// The same with another limit on the unsent bytes.
  bool send_up_to(std::size_t limit, std::string_view head, std::string_view body);
  /// Whether the socket has refused bytes that are still unsent.
  bool congested() const { return blocked_; }
  /// Queues the output of enqueue_frame().
  void send_framed(std::string_view frames) { queued_ += frames; }
  /// Writes what the socket takes now, and the rest when it becomes writable.
  void flush();
  /// Discards unsent data. No handler is called afterwards.
  void close();

  std::optional<std::vector<std::string>> certificate_names() const;

 private:
  void receive(std::string_view bytes);
  void detect_tls(std::string_view bytes);
  bool buffer(std::string_view bytes);
  void deliver_frames();
  void reject_stream();
  void refuse_grpc(std::string_view bytes);
  std::string_view next_output();
  void schedule_keepalive();
  void fail(const Failure& failure);

  const TransportOptions& options_;
  std::unique_ptr<Socket> socket_;  // null once closed
  std::optional<TlsSession> tls_;
  std::optional<std::string> first_bytes_;  // set until they show whether the dialer uses TLS
  Handlers handlers_;
  Timer timer_;
  bool established_ = false;
  int idle_checks_ = 0;

  std::uint32_t max_frame_bytes_ = max_handshake_bytes;
  wire::FrameReader reader_{max_handshake_bytes};
  bool reader_is_large_ = false;
  std::string decrypted_;
  std::optional<GrpcRefusal> refusal_;

  std::size_t max_queued_bytes_ = max_handshake_bytes;
  std::string queued_;   // frames that wait for `sending_` to drain
  std::string sending_;  // frames, of which `sent_` bytes went to the socket or to TLS
  std::size_t sent_ = 0;
  std::string encrypted_;
  bool blocked_ = false;  // waiting for the socket to become writable
};

}  // namespace raft::net
