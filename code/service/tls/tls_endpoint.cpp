#include "service/tls/tls_endpoint.h"

#include <absl/strings/string_view.h>
#include <dlfcn.h>
#include <grpc/slice.h>
#include <grpcpp/grpcpp.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "core/ensure.h"

// gRPC's private types. Their names are part of its functions' symbols.
struct grpc_endpoint;
struct grpc_fd;
namespace grpc_core {
struct PosixTcpOptions;
}

namespace raft::service {
namespace {

// gRPC's `tsi_frame_protector`. Each size comes in as the space available, and goes out as the
// space used. gRPC calls one function at a time.
struct FrameProtector {
  static constexpr int ok = 0;
  static constexpr int data_corrupted = 8;

  struct Functions {
    int (*protect)(FrameProtector*, const char* in, std::size_t*, char* out, std::size_t*);
    int (*flush)(FrameProtector*, char* out, std::size_t*, std::size_t* left);
    int (*unprotect)(FrameProtector*, const char* in, std::size_t*, char* out, std::size_t*);
    void (*destroy)(FrameProtector*);
  };

  const Functions* functions;
};

class TlsProtector : public FrameProtector {
 public:
  // The stream may have buffered a request, but gRPC decrypts only when it has input. So gRPC gets
  // this byte as the connection's first input, and unprotect() drops it.
  static constexpr std::string_view placeholder = "?";

  TlsProtector(std::unique_ptr<TlsStream> tls, RelayedClient client)
      : FrameProtector{&table}, tls_(std::move(tls)), registration_(std::move(client)) {
    tls_->use_buffers(ciphertext_);
  }

  const std::string& grpc_peer() const { return registration_.grpc_peer(); }

 private:
  static constexpr std::size_t record_bytes = 16 << 10;
  static constexpr std::size_t max_idle_bytes = 2 << 10;

  static TlsProtector& from(FrameProtector* base) { return *static_cast<TlsProtector*>(base); }

  // gRPC passes many small pieces, which should share a record.
  static int protect(FrameProtector* base, const char* in, std::size_t* in_size, char* out,
                     std::size_t* out_size) {
    TlsProtector& self = from(base);
    *in_size = self.ciphertext_.output.empty() ? self.append_plaintext({in, *in_size}) : 0;
    if (self.plaintext_.size() == record_bytes && !self.encrypt()) return data_corrupted;
    *out_size = self.take_output({out, *out_size});
    return ok;
  }

  static int flush(FrameProtector* base, char* out, std::size_t* out_size, std::size_t* left) {
    TlsProtector& self = from(base);
    if (!self.encrypt()) return data_corrupted;
    *out_size = self.take_output({out, *out_size});
    *left = self.ciphertext_.output.size();
    for (std::string* buffer : {&self.plaintext_, &self.ciphertext_.output}) {
      if (buffer->empty() && buffer->capacity() > max_idle_bytes) buffer->shrink_to_fit();
    }
    return ok;
  }

  static int unprotect(FrameProtector* base, const char* in, std::size_t* in_size, char* out,
                       std::size_t* out_size) {
    TlsProtector& self = from(base);
    std::string_view& input = self.ciphertext_.input;
    input = {in, *in_size};
    if (!std::exchange(self.started_, true)) input.remove_prefix(placeholder.size());
    TlsStream::Result result{TlsStream::Status::wants_read};
    if (!input.empty() || self.tls_->has_input()) result = self.tls_->read({out, *out_size});
    // Whatever follows close_notify is ignored. gRPC sees the end when the socket closes.
    if (result.status != TlsStream::Status::ended) *in_size -= input.size();
    input = {};
    *out_size = result.bytes;
    return result.status == TlsStream::Status::failed ? data_corrupted : ok;
  }

  static void destroy_protector(FrameProtector* base) { delete &from(base); }

  static constexpr Functions table = {protect, flush, unprotect, destroy_protector};

  // Returns how many bytes fit in the current record.
  std::size_t append_plaintext(std::string_view bytes) {
    const std::string_view taken = bytes.substr(0, record_bytes - plaintext_.size());
    plaintext_ += taken;
    return taken.size();
  }

  bool encrypt() {
    if (!plaintext_.empty() && tls_->write(plaintext_).bytes != plaintext_.size()) return false;
    plaintext_.clear();
    return true;
  }

  std::size_t take_output(std::span<char> out) {
    const std::size_t size = ciphertext_.output.copy(out.data(), out.size());
    ciphertext_.output.erase(0, size);
    return size;
  }

  TlsStream::Buffers ciphertext_;
  std::unique_ptr<TlsStream> tls_;
  ClientRegistration registration_;
  std::string plaintext_;  // less than a record, not yet encrypted
  bool started_ = false;
};

// The connection that this thread is giving to gRPC.
struct NewEndpoint {
  std::unique_ptr<TlsProtector> protector = {};  // null for the test
  grpc::ChannelArguments arguments = {};
  bool intercepted = false;
};
thread_local NewEndpoint* new_endpoint = nullptr;

void hand_over(grpc::experimental::ExternalConnectionAcceptor& grpc, int socket,
               NewEndpoint& endpoint) {
  grpc::experimental::ExternalConnectionAcceptor::NewConnectionParameters accepted;
  accepted.fd = socket;
  new_endpoint = &endpoint;
  grpc.HandleNewConnection(&accepted);
  new_endpoint = nullptr;
}

}  // namespace

bool supports_tls_endpoints(grpc::experimental::ExternalConnectionAcceptor& grpc) {
  std::array<int, 2> pair = {};
  if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0, pair.data()) != 0) {
    return false;
  }
  NewEndpoint endpoint;
  hand_over(grpc, pair[0], endpoint);
  ::close(pair[1]);
  return endpoint.intercepted;
}

void serve_tls_endpoint(grpc::experimental::ExternalConnectionAcceptor& grpc,
                        const grpc::ResourceQuota& quota, int socket,
                        std::unique_ptr<TlsStream> tls, RelayedClient client) {
  NewEndpoint endpoint{std::make_unique<TlsProtector>(std::move(tls), std::move(client))};
  endpoint.arguments.SetResourceQuota(quota);
  hand_over(grpc, socket, endpoint);
}

}  // namespace raft::service

#if GRPC_CPP_VERSION_MAJOR == 1 && GRPC_CPP_VERSION_MINOR == 51

// gRPC calls this for each new socket, and the dynamic linker prefers this definition. It is weak,
// so that a static library's own wins without an error.
[[gnu::weak]] grpc_endpoint* grpc_tcp_create(grpc_fd* socket,
                                             const grpc_core::PosixTcpOptions& options,
                                             absl::string_view peer) {
  using namespace raft::service;
  using Create = decltype(grpc_tcp_create);
  using Wrap = grpc_endpoint*(FrameProtector*, void*, grpc_endpoint*, grpc_slice* first_input,
                              const grpc_channel_args*, std::size_t slices);
  static Create* const create = [] {
    Dl_info self = {};  // the symbol depends on Abseil's version
    ::dladdr(reinterpret_cast<void*>(&grpc_tcp_create), &self);
    void* const found = self.dli_sname != nullptr ? ::dlsym(RTLD_NEXT, self.dli_sname) : nullptr;
    raft::ensure(found != nullptr, "the gRPC that this program was built with");
    return reinterpret_cast<Create*>(found);
  }();
  static Wrap* const wrap = reinterpret_cast<Wrap*>(
      ::dlsym(RTLD_NEXT,
              "_Z27grpc_secure_endpoint_createP19tsi_frame_protectorP28tsi_zero_copy_grpc_"
              "protectorP13grpc_endpointP10grpc_slicePK17grpc_channel_argsm"));

  NewEndpoint* const endpoint = std::exchange(new_endpoint, nullptr);
  if (endpoint != nullptr) endpoint->intercepted = wrap != nullptr;
  if (endpoint == nullptr || !endpoint->protector) return create(socket, options, peer);
  grpc_endpoint* const tcp = create(socket, options, endpoint->protector->grpc_peer());
  grpc_slice first_input = grpc_slice_from_static_buffer(TlsProtector::placeholder.data(),
                                                         TlsProtector::placeholder.size());
  const grpc_channel_args arguments = endpoint->arguments.c_channel_args();
  return wrap(endpoint->protector.release(), nullptr, tcp, &first_input, &arguments, 1);
}

#endif
