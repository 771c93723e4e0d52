#include "raft/transport/connection.h"

#include <algorithm>
#include <limits>
#include <new>
#include <utility>

#include "raft/storage/encoding.h"

namespace raft::net {
namespace {

// Counting checks instead of measuring time keeps a stalled process from blaming its peers.
constexpr int checks_per_idle_timeout = 5;
// Larger buffers are freed when they drain.
constexpr std::size_t max_retained_bytes = std::size_t{4} << 20;
// Encrypting a long queue all at once would stall the loop.
constexpr std::size_t encryption_chunk_bytes = std::size_t{256} << 10;

}  // namespace

bool enqueue_frame(std::string_view head, std::string_view body, std::size_t limit,
                   std::string& queue) {
  const std::size_t size = head.size() + body.size();
  if (queue.size() >= limit || size > std::numeric_limits<std::uint32_t>::max()) return false;
  const std::size_t needed = queue.size() + sizeof(std::uint32_t) + size;
  if (needed > queue.capacity()) queue.reserve(std::max(needed, 2 * queue.capacity()));
  storage::Encoder out(queue);
  out.u32(static_cast<std::uint32_t>(size));
  out.bytes(head);
  out.bytes(body);
  return true;
}

Connection::Connection(EventLoop& loop, const TransportOptions& options,
                       std::unique_ptr<Socket> socket, std::optional<TlsSession> tls,
                       Handlers handlers)
    : options_(options),
      socket_(std::move(socket)),
      tls_(std::move(tls)),
      handlers_(std::move(handlers)),
      timer_(loop) {
  socket_->read([this](std::string_view bytes) { receive(bytes); },
                [this](std::string reason) { fail({.reason = std::move(reason)}); });
  timer_.start(options_.handshake_timeout, [this] { fail({.reason = "handshake timed out"}); });
  // Produces a client's first message. An error would recur in receive(), or end in the timeout.
  if (tls_ && tls_->decrypt({}, decrypted_)) flush();
}

void Connection::establish(std::uint32_t max_frame_bytes, std::size_t max_queued_bytes) {
  established_ = true;
  max_frame_bytes_ = max_frame_bytes;
  max_queued_bytes_ = max_queued_bytes;
  reader_.set_longest(max_frame_bytes);
  schedule_keepalive();
}

void Connection::schedule_keepalive() {
  timer_.start(options_.idle_timeout / checks_per_idle_timeout, [this] {
    if (++idle_checks_ > checks_per_idle_timeout) {
      const std::string limit = std::to_string(options_.idle_timeout.count());
      return fail({.reason = "no data received for " + limit + " ms"});
    }
    send({});
    flush();
    schedule_keepalive();
  });
}

// A hello of 790 bytes starts like a TLS record, but its third byte is zero.
void Connection::detect_tls(std::string_view bytes) {
  if (first_bytes_->append(bytes).size() < 3) return;
  const std::string first = *std::exchange(first_bytes_, std::nullopt);
  if (!first.starts_with("\x16\x03") || first[2] == 0) tls_.reset();
  receive(first);
}

void Connection::receive(std::string_view bytes) {
  if (first_bytes_) return detect_tls(bytes);
  const auto keep_alive = shared_from_this();
  idle_checks_ = 0;
  std::expected<void, std::string> intact;
  if (tls_) {
    const bool was_negotiating = !tls_->handshake_done();
    decrypted_.clear();
    intact = tls_->decrypt(bytes, decrypted_);
    bytes = decrypted_;
    if (was_negotiating) flush();
  }
  if (refusal_) {
    refuse_grpc(bytes);
  } else if (buffer(bytes)) {
    deliver_frames();
  }
  if (!intact) fail({.reason = intact.error()});
  const bool is_partial = socket_ && established_ && !reader_.unread().empty();
  if (is_partial && handlers_.on_partial_frame) handlers_.on_partial_frame();
}

// Closes the connection if the bytes do not fit in memory.
bool Connection::buffer(std::string_view bytes) {
  try {
    reader_.add(bytes);
    return true;
  } catch (const std::bad_alloc&) {
    fail({.reason = "not enough memory for an incoming frame"});
    return false;
  }
}

void Connection::deliver_frames() {
  while (socket_) {
    const auto frame = reader_.next();
    if (!frame) return reject_stream();
    if (!*frame) break;
    reader_is_large_ = reader_is_large_ || (*frame)->size() > max_retained_bytes;
    if (!established_ || !(*frame)->empty()) handlers_.on_frame(**frame);
  }
  if (reader_is_large_ && reader_.unread().size() < max_retained_bytes) {
    wire::FrameReader smaller(max_frame_bytes_);
    smaller.add(reader_.unread());
    std::swap(reader_, smaller);
    reader_is_large_ = false;
  }
}

// The next frame is too large. During the handshake, that indicates another protocol.
void Connection::reject_stream() {
  const std::string_view bytes = reader_.unread();
  if (established_) {
    return fail({Failure::Kind::protocol,
                 "received a frame of " + std::to_string(storage::Decoder(bytes).u32()) +
                     " bytes, and the limit is " + std::to_string(max_frame_bytes_)});
  }
  if (!bytes.starts_with("PRI ") || options_.grpc_refusal.empty()) {
    return fail(diagnose_protocol(bytes));
  }
  refusal_.emplace(options_.grpc_refusal);
  refuse_grpc(bytes);
}

void Connection::refuse_grpc(std::string_view bytes) {
  queued_ += refusal_->respond(bytes);
  flush();
  if (refusal_->finished()) fail({});
}

bool Connection::send(std::string_view head, std::string_view body) {
  return send_up_to(max_queued_bytes_, head, body);
}

bool Connection::send_up_to(std::size_t limit, std::string_view head, std::string_view body) {
  const std::size_t unsent = std::min(sending_.size() - sent_, limit);
  return socket_ && enqueue_frame(head, body, limit - unsent, queued_);
}

// The bytes to write next, or none.
std::string_view Connection::next_output() {
  if (sent_ == sending_.size()) {
    if (sending_.capacity() > max_retained_bytes) std::string().swap(sending_);
    sending_.clear();
    sending_.swap(queued_);
    sent_ = 0;
  }
  const std::string_view unsent = std::string_view(sending_).substr(sent_);
  if (!tls_) return unsent;
  if (encrypted_.empty() && !unsent.empty() && tls_->handshake_done()) {
    const std::string_view chunk = unsent.substr(0, encryption_chunk_bytes);
    tls_->encrypt(chunk);
    sent_ += chunk.size();
  }
  tls_->take_output(encrypted_);
  return encrypted_;
}

void Connection::flush() {
  while (socket_ && !blocked_) {
    const std::string_view output = next_output();
    if (output.empty()) return;
    const std::size_t written = socket_->write(output);
    blocked_ = written < output.size();
    if (tls_) {
      encrypted_.erase(0, written);
    } else {
      sent_ += written;
    }
    if (!blocked_) continue;
    socket_->when_writable([this] {
      blocked_ = false;
      flush();
    });
  }
}

void Connection::close() {
  socket_.reset();
  timer_.cancel();
}

void Connection::fail(const Failure& failure) {
  if (!socket_) return;
  const auto keep_alive = shared_from_this();
  close();
  handlers_.on_failure(refusal_ ? diagnose_protocol(reader_.unread()) : failure);
}

std::optional<std::vector<std::string>> Connection::certificate_names() const {
  return tls_ ? tls_->certificate_names() : std::nullopt;
}

}  // namespace raft::net
