#pragma once
// Mutual TLS with OpenSSL 3. The script `certify` makes the files in certs/.

#include <err.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <poll.h>
#include <sys/stat.h>

#include <cerrno>
#include <memory>
#include <set>

#include "text.h"

namespace plain {

// ---- Certificates

inline bool is_name(const std::string& text) {
  const char* allowed = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_";
  return !text.empty() && text.find_first_not_of(allowed) == std::string::npos;
}

// Returns nothing if there are two common names, since the CA may have checked only the other one.
inline std::optional<std::string> common_name(const X509* certificate) {
  const X509_NAME* subject = X509_get_subject_name(certificate);
  const int first = X509_NAME_get_index_by_NID(subject, NID_commonName, -1);
  const int second = X509_NAME_get_index_by_NID(subject, NID_commonName, first);
  if (first < 0 || second >= 0) return std::nullopt;

  const ASN1_STRING* field = X509_NAME_ENTRY_get_data(X509_NAME_get_entry(subject, first));
  const unsigned char* bytes = ASN1_STRING_get0_data(field);
  std::string name(bytes, bytes + ASN1_STRING_length(field));
  if (!is_name(name)) return std::nullopt;
  return name;
}

// Whether this result of a verification means that our CA did not sign the certificate.
inline bool is_from_another_ca(long error) {
  return error == X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY ||
         error == X509_V_ERR_CERT_SIGNATURE_FAILURE ||  // the other CA has the same name
         error == X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT ||
         error == X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN;
}

inline std::string describe_invalid(long error) {
  return std::string("is not valid: ") + X509_verify_cert_error_string(error);
}

// The other side would reject a bad certificate anyway, but only we can say which file to fix.
inline std::optional<std::string> check_own_certificate(SSL_CTX* context, const std::string& name) {
  X509* certificate = SSL_CTX_get0_certificate(context);
  X509_STORE_CTX* check = X509_STORE_CTX_new();
  X509_STORE_CTX_init(check, SSL_CTX_get_cert_store(context), certificate, nullptr);
  const bool is_valid = X509_verify_cert(check) == 1;
  const int error = X509_STORE_CTX_get_error(check);
  const bool concerns_ca = X509_STORE_CTX_get_error_depth(check) > 0;
  X509_STORE_CTX_free(check);

  if (error == X509_V_ERR_CERT_HAS_EXPIRED && concerns_ca) {
    errx(1, "certs/ca.crt has expired; move certs/ away, and run ./certify for every name");
  }
  if (error == X509_V_ERR_CERT_HAS_EXPIRED) return "has expired";
  if (error == X509_V_ERR_CERT_NOT_YET_VALID) return "is not valid yet (is the clock right?)";
  if (is_from_another_ca(error)) return "is not signed by certs/ca.crt";
  if (!is_valid) return describe_invalid(error);
  if (common_name(certificate) != name) return "must have " + name + " as its only common name";
  return std::nullopt;
}

// Exits with a message if one of the three files is missing or wrong.
inline void load_files(SSL_CTX* context, const std::string& name) {
  const std::string certificate = "certs/" + name + ".crt";
  const std::string key = "certs/" + name + ".key";
  const std::string remedy = "run ./certify " + name;

  if (SSL_CTX_load_verify_file(context, "certs/ca.crt") != 1) {
    errx(1, "cannot read certs/ca.crt; copy the cluster's, or %s for a new CA", remedy.c_str());
  }
  if (SSL_CTX_use_certificate_file(context, certificate.c_str(), SSL_FILETYPE_PEM) != 1) {
    errx(1, "cannot read %s; %s", certificate.c_str(), remedy.c_str());
  }
  if (const auto problem = check_own_certificate(context, name)) {
    errx(1, "%s %s; %s", certificate.c_str(), problem->c_str(), remedy.c_str());
  }
  SSL_CTX_use_PrivateKey_file(context, key.c_str(), SSL_FILETYPE_PEM);
  if (SSL_CTX_check_private_key(context) != 1) {
    errx(1, "%s is missing or doesn't match its certificate; %s", key.c_str(), remedy.c_str());
  }
}

// The settings that all of a process's connections share. They last until the process exits.
inline SSL_CTX* make_tls_context(const std::string& name) {
  SSL_CTX* context = SSL_CTX_new(TLS_method());
  load_files(context, name);
  SSL_CTX_set_min_proto_version(context, TLS1_3_VERSION);

  // This makes TLS mutual: the other side must have a certificate from our CA too.
  SSL_CTX_set_verify(context, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, nullptr);
  SSL_CTX_set_num_tickets(context, 0);  // a ticket would let a later connection skip that check

  // Behave like a socket: a write may be partial, and the other side may close at any time.
  // Ignoring an unexpected end is safe only because we never act on a line without its newline.
  SSL_CTX_set_mode(context, SSL_MODE_ENABLE_PARTIAL_WRITE | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER);
  SSL_CTX_set_options(context, SSL_OP_IGNORE_UNEXPECTED_EOF);
  return context;
}

// Other accounts can't read the files that this process creates from now on. Without this, they
// could take from the data file what TLS hides on the network.
inline void keep_files_private() { umask(077); }

// ---- Connections

// One side of a connection. Its read and write return what the system calls would.
struct Tls {
  std::shared_ptr<SSL> ssl = {};
  unsigned server = 0;       // the server that we connected to, or 0 if the other side connected
  std::string name = {};     // in the other side's certificate; empty until we have accepted it
  short awaited = POLLIN;    // the event that the handshake needs next
  bool failed = false;       // the connection is of no further use
  std::string problem = {};  // for the user, if TLS itself is why it failed

  bool is_established() const { return !name.empty(); }

  // Continues the handshake if it is unfinished, and returns true if we may read and write.
  bool handshake() {
    if (!failed && !is_established()) {
      ERR_clear_error();
      const int result = SSL_do_handshake(ssl.get());
      if (result == 1) {
        check_name();
      } else {
        handle_error(result);
      }
    }
    if (failed) errno = ECONNABORTED;
    return !failed && is_established();
  }

  // OpenSSL has verified the CA's signature and the dates. The name is up to us.
  void check_name() {
    const std::optional<std::string> found = common_name(SSL_get0_peer_certificate(ssl.get()));
    if (!found) {
      fail("its certificate must have exactly one valid name; make it with ./certify");
    } else if (server != 0 && *found != "S" + std::to_string(server)) {
      fail("its certificate belongs to " + *found + "; check the address");
    } else {
      name = *found;
    }
  }

  // Reads the records that have arrived. A record is TLS's unit of encryption, of up to 16 KiB.
  ssize_t read(char* buffer, std::size_t size) {
    if (!handshake()) return -1;
    std::size_t total = 0;
    while (true) {
      std::size_t count = 0;
      ERR_clear_error();
      const int result = SSL_read_ex(ssl.get(), buffer + total, size - total, &count);
      if (result != 1) return finish(total, result);
      total += count;

      // If we took only part of a record, OpenSSL would keep the rest where poll() can't see it.
      const bool next_record_fits = size - total >= SSL3_RT_MAX_PLAIN_LENGTH;
      if (!next_record_fits) return static_cast<ssize_t>(total);
    }
  }

  ssize_t write(const char* bytes, std::size_t size) {
    if (!handshake()) return -1;
    std::size_t total = 0;
    while (total < size) {
      std::size_t count = 0;
      ERR_clear_error();
      const int result = SSL_write_ex(ssl.get(), bytes + total, size - total, &count);
      if (result != 1) return finish(total, result);
      total += count;
    }
    return static_cast<ssize_t>(total);
  }

  // What read or write returns if OpenSSL's call fails with `result`, after `total` bytes.
  ssize_t finish(std::size_t total, int result) {
    const int error = handle_error(result);
    if (total > 0) return static_cast<ssize_t>(total);  // a lasting error shows in the next call
    if (error == SSL_ERROR_ZERO_RETURN) return 0;       // the end of the input
    return -1;                                          // errno has the reason
  }

  // Sets errno after a call to OpenSSL has failed, and returns OpenSSL's own error code.
  int handle_error(int result) {
    const int error = SSL_get_error(ssl.get(), result);
    if (error == SSL_ERROR_WANT_READ) {
      retry_after(POLLIN);
    } else if (error == SSL_ERROR_WANT_WRITE) {
      retry_after(POLLOUT);
    } else if (error == SSL_ERROR_ZERO_RETURN) {
      errno = EPIPE;  // the other side sends no more, but it may still wait for our response
    } else if (error == SSL_ERROR_SSL) {
      fail(describe_error());  // TLS itself failed, perhaps because of a certificate
    } else {
      fail("");  // the socket failed, as it does whenever a server is down
    }
    return error;
  }

  // Nothing is wrong, but the socket isn't ready.
  void retry_after(short event) {
    awaited = event;
    errno = EAGAIN;
  }

  std::string describe_error() const {
    const long verdict = SSL_get_verify_result(ssl.get());
    if (verdict == X509_V_ERR_CERT_HAS_EXPIRED || verdict == X509_V_ERR_CERT_NOT_YET_VALID) {
      return "its certificate is out of date; check the clocks, or renew it with ./certify and "
             "restart the program that uses it";
    }
    if (is_from_another_ca(verdict)) {
      return "its certificate is from another CA; use the same ca.crt";
    }
    if (verdict != X509_V_OK) return "its certificate " + describe_invalid(verdict);

    const int reason = ERR_GET_REASON(ERR_peek_error());
    if (reason == SSL_R_PEER_DID_NOT_RETURN_A_CERTIFICATE) {
      return "it has no certificate; make one with ./certify";
    }
    const bool is_alert = reason > SSL_AD_REASON_OFFSET;  // an error that the other side sent
    if (is_alert) {
      return "it rejects our certificate; check its dates and ca.crt, and restart after a change";
    }
    return "it does not send valid TLS 1.3; use chapter 12's client and server";
  }

  void fail(const std::string& reason) {
    failed = true;
    problem = reason;
    errno = ECONNABORTED;
  }

  std::string describe_problem() const {
    if (server == 0) return "dropped a caller: " + problem;
    return "cannot connect to S" + std::to_string(server) + ": " + problem;
  }
};

inline Tls start_tls(SSL_CTX* context, int socket, unsigned server) {
  Tls tls{.ssl = std::shared_ptr<SSL>(SSL_new(context), SSL_free), .server = server};
  SSL_set_fd(tls.ssl.get(), socket);
  if (server == 0) {
    SSL_set_accept_state(tls.ssl.get());
  } else {
    SSL_set_connect_state(tls.ssl.get());
    tls.awaited = POLLOUT;  // the side that connects sends first
  }
  return tls;
}

// Servers reconnect many times a second, so we print each problem only once.
inline void warn_about(const Tls& tls) {
  static std::set<std::string> printed;
  if (tls.problem.empty()) return;
  const std::string message = tls.describe_problem();
  if (!printed.contains(message)) warnx("%s", message.c_str());
  printed.insert(message);
}

}  // namespace plain
