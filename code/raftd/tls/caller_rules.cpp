#include "raftd/tls/caller_rules.h"

#include <openssl/asn1.h>
#include <openssl/bio.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <set>
#include <system_error>

#include "analysis/text/readable.h"

namespace raft::service {
namespace {

struct CloseBio {
  void operator()(BIO* file) const { BIO_free(file); }
};

struct ListsInFile {
  std::vector<RevocationList> lists;
  bool truncated = false;  // or malformed in another way, after these lists
};

ListsInFile read_lists(const std::string& file) {
  ListsInFile found;
  const std::unique_ptr<BIO, CloseBio> in(BIO_new_file(file.c_str(), "rb"));
  if (in) {
    while (X509_CRL* const list = PEM_read_bio_X509_CRL(in.get(), nullptr, nullptr, nullptr)) {
      found.lists.emplace_back(list);
    }
    found.truncated = ERR_GET_REASON(ERR_peek_last_error()) != PEM_R_NO_START_LINE;
    if (found.lists.empty() && BIO_seek(in.get(), 0) >= 0) {
      if (X509_CRL* const list = d2i_X509_CRL_bio(in.get(), nullptr))
        found.lists.emplace_back(list);
    }
  }
  ERR_clear_error();  // the end of a file is one
  return found;
}

}  // namespace

std::string common_name_of(X509& certificate) {
  X509_NAME* const subject = X509_get_subject_name(&certificate);
  int at = -1;
  for (int next = -1; (next = X509_NAME_get_index_by_NID(subject, NID_commonName, at)) >= 0;) {
    at = next;
  }
  if (at < 0) return "";
  unsigned char* text = nullptr;
  const int size =
      ASN1_STRING_to_UTF8(&text, X509_NAME_ENTRY_get_data(X509_NAME_get_entry(subject, at)));
  if (size < 0) {
    ERR_clear_error();
    return "";
  }
  const std::string name(reinterpret_cast<const char*>(text), static_cast<std::size_t>(size));
  OPENSSL_free(text);
  return name;
}

bool is_valid_for(X509& certificate, const std::string& host) {
  constexpr int not_an_address = -2;
  const int matches_address = X509_check_ip_asc(&certificate, host.c_str(), 0);
  if (matches_address != not_an_address) return matches_address == 1;
  constexpr unsigned flags =
      X509_CHECK_FLAG_NEVER_CHECK_SUBJECT | X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS;
  const auto matches = [&](std::size_t size) {
    return X509_check_host(&certificate, host.data(), size, flags, nullptr) == 1;
  };
  // A usual certificate lacks the final dot of an absolute name.
  const bool absolute = host.size() > 1 && host.ends_with('.');
  return matches(host.size()) || (absolute && matches(host.size() - 1));
}

std::vector<RevocationList> revocation_lists_in(const std::string& file) {
  return read_lists(file).lists;
}

std::expected<void, std::string> verify_signatures(const std::vector<RevocationList>& lists,
                                                   const std::string& file,
                                                   const std::string& trusted) {
  std::set<const X509_CRL*> verified;
  const std::unique_ptr<BIO, CloseBio> in(BIO_new_file(trusted.c_str(), "rb"));
  while (X509* const issuer =
             in ? PEM_read_bio_X509(in.get(), nullptr, nullptr, nullptr) : nullptr) {
    for (const RevocationList& list : lists) {
      if (X509_NAME_cmp(X509_CRL_get_issuer(list.get()), X509_get_subject_name(issuer)) == 0 &&
          X509_CRL_verify(list.get(), X509_get0_pubkey(issuer)) == 1) {
        verified.insert(list.get());
      }
    }
    X509_free(issuer);
  }
  ERR_clear_error();
  if (verified.size() == lists.size()) return {};
  return std::unexpected("the revocation list in " + file + " is not signed by a certificate in " +
                         trusted +
                         ". Replace the list, or add its issuer's certificate to that file");
}

std::optional<std::string> CallerRules::objection_to(X509& certificate, bool is_own) {
  if (is_own && !is_allowed(certificate)) {
    return "the certificate with common name '" + readable(common_name_of(certificate)) +
           "' is not allowed";
  }
  if (is_revoked(certificate)) return "the certificate was revoked";
  return std::nullopt;
}

bool CallerRules::is_allowed(X509& certificate) const {
  const auto valid = [&](const std::string& host) { return is_valid_for(certificate, host); };
  return (files_.allowed_names.empty() ||
          std::ranges::count(files_.allowed_names, common_name_of(certificate)) > 0) &&
         (files_.allowed_hosts.empty() || std::ranges::any_of(files_.allowed_hosts, valid));
}

bool CallerRules::is_revoked(X509& certificate) {
  if (files_.revoked_file.empty() && files_.revoked.empty()) return false;
  const std::lock_guard lock(mutex_);
  read_again();
  return std::ranges::any_of(known_, [&](const auto& file) {
    return std::ranges::any_of(file.second.lists, [&](const RevocationList& list) {
      X509_REVOKED* entry = nullptr;  // also compares the issuer's name
      return X509_CRL_get0_by_cert(list.get(), &entry, &certificate) == 1;
    });
  });
}

std::expected<void, std::string> CallerRules::reload() {
  const std::lock_guard lock(mutex_);
  read_again();
  if (!directory_error_.empty()) return std::unexpected(directory_error_);
  for (const auto& [file, known] : known_) {
    if (!known.error.empty()) return std::unexpected(known.error);
  }
  return {};
}

void CallerRules::read_again() {
  if (!files_.revoked_file.empty()) read_again(files_.revoked_file);
  if (files_.revoked.empty()) return;
  std::error_code error;
  std::set<std::filesystem::path> there;
  for (std::filesystem::directory_iterator file(files_.revoked, error), end; !error && file != end;
       file.increment(error)) {
    there.insert(file->path());
  }
  // The directory may appear after the start, but must not disappear with its lists.
  const bool had_files = known_.size() > known_.count(files_.revoked_file);
  const bool failed = error && (had_files || error != std::errc::no_such_file_or_directory);
  directory_error_ = failed ? "cannot read " + files_.revoked + ": " + error.message() : "";
  if (error) return;
  std::erase_if(known_, [&](const auto& one) {
    return one.first != files_.revoked_file && !there.contains(one.first);
  });
  for (const std::filesystem::path& file : there) read_again(file);
}

void CallerRules::read_again(const std::filesystem::path& file) {
  const auto version_of = [](const std::filesystem::path& path) {
    std::error_code missing;
    return FileVersion{std::filesystem::last_write_time(path, missing),
                       std::filesystem::file_size(path, missing)};
  };
  const Version version{version_of(file), version_of(files_.trusted)};
  Known& known = known_[file];
  // A change of permissions does not change the version, so a rejected file is always read again.
  if (version == known.version && known.error.empty()) return;
  known.version = version;
  known.error.clear();
  auto [lists, truncated] = read_lists(file);
  // A directory may also have other files.
  const bool expected = file == files_.revoked_file || !known.lists.empty();
  if (lists.empty() ? expected : truncated) {
    known.error = file.string() + ": cannot read a complete certificate revocation list";
    if (!known.lists.empty()) return;
  }
  if (lists.empty()) return;
  if (const auto verified = verify_signatures(lists, file, files_.trusted); !verified) {
    known.error = verified.error();
    return;
  }
  known.lists = std::move(lists);
}

}  // namespace raft::service
