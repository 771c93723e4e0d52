#include "raftd/http/http_tls.h"

#include <openssl/ssl.h>

namespace raft::service {

std::shared_ptr<boost::asio::ssl::context> HttpTls::now() {
  using boost::asio::ssl::context;
  if (!files_.used()) return nullptr;
  if (!policy_) policy_ = TlsPolicy::shared(files_, TlsSide::client).value_or(nullptr);
  // No context would mean no TLS. With an empty one, every handshake fails.
  if (!policy_) return std::make_shared<context>(context::tls_server);
  const TlsContext current = policy_->context();
  SSL_CTX_up_ref(current.get());
  return {new context(current.get()), [current](context* done) { delete done; }};
}

}  // namespace raft::service
