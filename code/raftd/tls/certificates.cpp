#include "raftd/tls/certificates.h"

#include <fmt/format.h>
#include <openssl/ec.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/rand.h>
#include <openssl/x509v3.h>
#include <sys/stat.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <cerrno>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <functional>
#include <memory>
#include <system_error>
#include <utility>

#include "raft/core/ensure.h"
#include "raft/directory/marker_file.h"

namespace raft::service {
namespace {

struct Free {
  void operator()(X509* one) const { X509_free(one); }
  void operator()(EVP_PKEY* one) const { EVP_PKEY_free(one); }
  void operator()(X509_EXTENSION* one) const { X509_EXTENSION_free(one); }
  void operator()(std::FILE* one) const { std::fclose(one); }
};
template <class T>
using Owned = std::unique_ptr<T, Free>;

struct Signed {
  Owned<X509> certificate;
  Owned<EVP_PKEY> key;
};

// An authority outlives the certificates that it signs.
constexpr int days_of_authority = 5 * 365;
constexpr int days_of_certificate = 365;

void add(X509& certificate, X509& issuer, int kind, const std::string& value) {
  X509V3_CTX context;
  X509V3_set_ctx_nodb(&context);
  X509V3_set_ctx(&context, &issuer, &certificate, nullptr, nullptr, 0);
  const Owned<X509_EXTENSION> extension(
      X509V3_EXT_conf_nid(nullptr, &context, kind, value.c_str()));
  ensure(extension && X509_add_ext(&certificate, extension.get(), -1) == 1,
         "an extension that OpenSSL knows");
}

// What all certificates have; it is still to be signed.
Signed begin(const std::string& name, int days, Owned<EVP_PKEY> key = {}) {
  if (!key) key.reset(EVP_EC_gen("P-256"));
  Signed made{Owned<X509>(X509_new()), std::move(key)};
  X509& one = *made.certificate;
  std::uint64_t serial = 0;
  ensure(made.key && RAND_bytes(reinterpret_cast<unsigned char*>(&serial), sizeof serial) == 1,
         "a machine that has chance");
  X509_set_version(&one, X509_VERSION_3);
  ASN1_INTEGER_set_uint64(X509_get_serialNumber(&one), serial >> 1);
  // A clock may be a little late.
  X509_gmtime_adj(X509_getm_notBefore(&one), -300);
  X509_gmtime_adj(X509_getm_notAfter(&one), long{days} * 24 * 3600);
  X509_set_pubkey(&one, made.key.get());
  X509_NAME_add_entry_by_txt(X509_get_subject_name(&one), "CN", MBSTRING_UTF8,
                             reinterpret_cast<const unsigned char*>(name.c_str()), -1, -1, 0);
  return made;
}

void sign(X509& certificate, const Signed& authority) {
  X509_set_issuer_name(&certificate, X509_get_subject_name(authority.certificate.get()));
  X509_sign(&certificate, authority.key.get(), nullptr);  // the default digest for the key
}

Signed make_authority() {
  Signed authority = begin("Authority of a raft cluster", days_of_authority);
  X509& one = *authority.certificate;
  add(one, one, NID_basic_constraints, "critical,CA:TRUE,pathlen:0");
  add(one, one, NID_key_usage, "critical,keyCertSign,cRLSign");
  add(one, one, NID_subject_key_identifier, "hash");
  sign(one, authority);
  return authority;
}

// `hosts`: as which it can be reached; empty for who only calls.
Signed make_certificate(const std::string& name, const std::string& hosts,
                        const Signed& authority) {
  Signed made = begin(name, days_of_certificate);
  X509& one = *made.certificate;
  X509& issuer = *authority.certificate;
  add(one, issuer, NID_basic_constraints, "critical,CA:FALSE");
  add(one, issuer, NID_key_usage, "critical,digitalSignature");
  // Members call each other, too.
  add(one, issuer, NID_ext_key_usage, hosts.empty() ? "clientAuth" : "serverAuth,clientAuth");
  if (!hosts.empty()) add(one, issuer, NID_subject_alt_name, hosts);
  // These tell two CAs with the same subject apart. A CA that we did not create may have none.
  add(one, issuer, NID_subject_key_identifier, "hash");
  if (X509_get0_subject_key_id(&issuer) != nullptr) {
    add(one, issuer, NID_authority_key_identifier, "keyid");
  }
  sign(one, authority);
  return made;
}

// ---- files

struct PemFile {
  std::string path;
  mode_t mode;
  std::function<int(std::FILE*)> print;
};

PemFile key_file(const Signed& one, const std::string& path) {
  return {path + ".key", 0600, [key = one.key.get()](std::FILE* file) {
            return PEM_write_PrivateKey(file, key, nullptr, nullptr, 0, nullptr, nullptr);
          }};
}

PemFile certificate_file(const Signed& one, const std::string& path) {
  return {path + ".crt", 0644, [certificate = one.certificate.get()](std::FILE* file) {
            return PEM_write_X509(file, certificate);
          }};
}

// Replaces no file until all are written, so that a full disk costs no key.
std::expected<void, std::string> write(const std::vector<PemFile>& files) {
  std::vector<std::string> temporaries;
  const auto fail = [&](const std::string& path) {
    const std::string reason = std::generic_category().message(errno);
    for (const std::string& temporary : temporaries) ::unlink(temporary.c_str());
    return std::unexpected(fmt::format("cannot write {}: {}", path, reason));
  };
  for (const auto& [path, mode, print] : files) {
    std::string temporary = path + ".XXXXXX";
    const int descriptor = ::mkstemp(temporary.data());
    if (descriptor < 0) return fail(path);
    temporaries.push_back(std::move(temporary));
    const Owned<std::FILE> file(::fdopen(descriptor, "w"));
    const bool written = file && print(file.get()) == 1 && std::fflush(file.get()) == 0;
    if (!written || ::fsync(descriptor) != 0) return fail(path);
    ::fchmod(descriptor, mode);  // some file systems have no modes
  }
  for (std::size_t i = 0; i < files.size(); ++i) {
    if (::rename(temporaries[i].c_str(), files[i].path.c_str()) != 0) return fail(files[i].path);
  }
  return {};
}

Signed read(const std::string& path) {
  Signed one;
  if (const Owned<std::FILE> file{std::fopen((path + ".crt").c_str(), "r")}) {
    one.certificate.reset(PEM_read_X509(file.get(), nullptr, nullptr, nullptr));
  }
  if (const Owned<std::FILE> file{std::fopen((path + ".key").c_str(), "r")}) {
    one.key.reset(PEM_read_PrivateKey(file.get(), nullptr, nullptr, nullptr));
  }
  return one;
}

bool is_key_pair(const Signed& one) {
  return one.certificate && one.key &&
         X509_check_private_key(one.certificate.get(), one.key.get()) == 1;
}

// A dangling link counts, because its target may be on a volume that is not mounted yet.
std::expected<bool, std::string> is_taken(const std::string& path) {
  std::error_code ignored;
  if (std::filesystem::is_symlink(path, ignored)) return true;
  return net::file_exists(path);
}

// PATH.crt may be replaced only if the CA signed it, and PATH.key only if it is that one's key.
std::expected<void, std::string> check_renewable(const std::string& path, const Signed& authority,
                                                 const std::string& authority_path) {
  const Signed old = read(path);
  const bool issued =
      old.certificate && X509_verify(old.certificate.get(), authority.key.get()) == 1;
  for (const auto& [file, renewable] :
       {std::pair(path + ".key", issued && is_key_pair(old)), std::pair(path + ".crt", issued)}) {
    const auto taken = is_taken(file);
    if (!taken) return std::unexpected(taken.error());
    if (!*taken || renewable) continue;
    return std::unexpected(fmt::format(
        "{0} exists, but the directory has no CA that issued it. Nothing was changed. To renew it, "
        "restore its CA as {1}.crt and {1}.key. Otherwise, move it away or use an empty directory.",
        file, authority_path));
  }
  return {};
}

std::string as_alternatives(const std::vector<std::string>& hosts) {
  std::string text = "DNS:localhost,IP:127.0.0.1,IP:0:0:0:0:0:0:0:1";
  for (const std::string& host : hosts) {
    const bool is_number =
        host.find_first_not_of("0123456789.") == host.npos || host.find(':') != host.npos;
    text += (is_number ? ",IP:" : ",DNS:") + host;
  }
  return text;
}

bool can_stand_in_a_certificate(const std::string& host) {
  return !host.empty() && host.find_first_not_of(
                              "abcdefghijklmnopqrstuvwxyz"
                              "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.:-*") == host.npos;
}

}  // namespace

std::expected<void, std::string> make_certificates(const std::string& directory,
                                                   const std::vector<std::string>& hosts) {
  for (const std::string& host : hosts) {
    if (can_stand_in_a_certificate(host)) continue;
    return std::unexpected(fmt::format("'{}' is not a valid host name or IP address", host));
  }
  ::mkdir(directory.c_str(), 0700);  // writing tells whether it is there
  const std::string authority_path = directory + "/ca";
  Signed authority = read(authority_path);
  const auto has_certificate = is_taken(authority_path + ".crt");
  if (!has_certificate) return std::unexpected(has_certificate.error());
  const auto has_key = is_taken(authority_path + ".key");
  if (!has_key) return std::unexpected(has_key.error());
  std::vector<PemFile> files;
  if (!*has_certificate && !*has_key) {
    authority = make_authority();
    files = {key_file(authority, authority_path), certificate_file(authority, authority_path)};
  } else if (!is_key_pair(authority)) {
    return std::unexpected(fmt::format(
        "{0}.crt and {0}.key must be a CA certificate and its key, in PEM format, but one is "
        "missing, unreadable or does not match. Nothing was changed. Restore both files, or use "
        "an empty directory to create a new CA.",
        authority_path));
  }
  const Signed member = make_certificate("member", as_alternatives(hosts), authority);
  const Signed root = make_certificate("root", "", authority);
  for (const auto& [one, path] :
       {std::pair(&member, directory + "/member"), std::pair(&root, directory + "/root")}) {
    if (auto checked = check_renewable(path, authority, authority_path); !checked) return checked;
    files.push_back(key_file(*one, path));
    files.push_back(certificate_file(*one, path));
  }
  return write(files);
}

std::expected<void, std::string> make_self_signed(const TlsFiles& files,
                                                  const std::vector<std::string>& hosts,
                                                  std::uint32_t years) {
  const std::string path = files.certificate.substr(0, files.certificate.rfind('.'));
  Signed before = read(path);
  if (before.certificate && before.key &&
      X509_cmp_current_time(X509_get0_notAfter(before.certificate.get())) > 0) {
    return {};
  }
  const auto has_key = is_taken(files.key);
  if (!has_key) return std::unexpected(has_key.error());
  if (*has_key && !before.key) {
    return std::unexpected(fmt::format(
        "cannot read a PEM private key from {}. Restore it, or delete it to generate a new one",
        files.key));
  }
  std::error_code error;
  std::filesystem::create_directories(path.substr(0, path.rfind('/')), error);
  Signed made = begin("a member by itself", static_cast<int>(years) * 365, std::move(before.key));
  X509& one = *made.certificate;
  add(one, one, NID_subject_alt_name, as_alternatives(hosts));
  sign(one, made);
  if (*has_key) return write({certificate_file(made, path)});
  return write({key_file(made, path), certificate_file(made, path)});
}

int certs_command(int count, char** words) {
  CLI::App app(
      "Generate certificates and keys for a test cluster: ca.crt (the CA), member.crt (shared by "
      "all members) and root.crt (an administrator)",
      "raftd certs");
  std::string directory;
  std::vector<std::string> hosts;
  app.add_option("DIRECTORY", directory, "Output directory")->required();
  app.add_option("HOST", hosts,
                 "Host names and IP addresses of the members, in addition to localhost");
  CLI11_PARSE(app, count, words);
  if (const auto made = make_certificates(directory, hosts); !made) {
    fmt::print(stderr, "raftd: {}\n", made.error());
    return 1;
  }
  fmt::print(
      "Members:  --cert-file {0}/member.crt --key-file {0}/member.key --trusted-ca-file {0}/ca.crt "
      "--client-cert-auth\n          --peer-cert-file {0}/member.crt --peer-key-file "
      "{0}/member.key --peer-trusted-ca-file {0}/ca.crt\netcdctl:  --cacert {0}/ca.crt --cert "
      "{0}/root.crt --key {0}/root.key\nAnyone with {0}/ca.key can issue certificates. The members "
      "do not need it, so store it elsewhere.\n",
      directory);
  return 0;
}

}  // namespace raft::service
