/// @file
/// Renewed certificate files and warnings of their expiry, alone and in running replicas.

#include "raft/transport/tls_reloader.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/stat.h>

#include <filesystem>
#include <fstream>
#include <mutex>
#include <string>
#include <vector>

#include "raft/net/certificate_authority.h"
#include "raft/net/fixtures.h"
#include "raft/net/replica.h"
#include "raft/transport/peer_transport.h"
#include "raft/transport/replica_tls.h"

namespace raft::net::tls_reloader_test {
namespace {

using namespace std::chrono_literals;
using fixtures::Identity;
using fixtures::issue;
using std::chrono::days;
using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using Time = TlsReloader::Time;

constexpr Time new_year = std::chrono::sys_days(std::chrono::year(2030) / 1 / 1);

class TlsFiles : public testing::Test {
 protected:
  TlsFiles() { write(files.trusted_ca, ca.certificate); }

  static void write(const std::string& path, const std::string& contents) {
    std::ofstream(path + ".new") << contents;
    std::filesystem::rename(path + ".new", path);
  }
  void install(const Identity& identity) const {
    write(files.certificate, identity.certificate);
    write(files.key, identity.key);
  }
  Identity leaf(Time from, Time until) const { return issue("leaf", from, until, &ca); }
  TlsReloader load() {
    const auto counted = [this](const TlsCertificates& paths, const TlsPem& pem) {
      ++parses;
      return make_tls_context(paths, pem);
    };
    return TlsReloader::load(
               {.files = files, .option_names = {"own", "ca"}, .make_context = counted})
        .value();
  }
  static std::vector<std::string> reload(TlsReloader& reloader, Time now) {
    std::vector<std::string> lines;
    for (const auto& line : reloader.reload(now)) lines.push_back(line.text);
    return lines;
  }

  const fixtures::TemporaryDirectory directory;
  const TlsCertificates files{directory / "own.crt", directory / "own.key", directory / "ca.crt"};
  const Identity ca = issue("ca", Time(), new_year + days(36500));
  int parses = 0;
};

TEST_F(TlsFiles, a_bad_renewal_is_reported_and_parsed_once_and_changes_nothing) {
  const Identity first = leaf(new_year, new_year + days(365));
  const Identity second = leaf(new_year, new_year + days(365));
  const std::vector<std::pair<Identity, std::string>> renewals = {
      {{second.certificate.substr(0, 200), second.key}, "own.crt: cannot read a PEM certificate"},
      {{second.certificate, second.key.substr(0, 50)}, "own.key: cannot read a PEM private key"},
      {{second.certificate, first.key}, "own.key is not the key of"},
      {leaf(new_year - days(2), new_year - days(1)), "own.crt expired on 2029-12-31 00:00 UTC"}};
  install(first);
  TlsReloader reloader = load();
  const TlsContext working = reloader.context();
  for (const auto& [renewal, reason] : renewals) {
    install(renewal);
    parses = 0;
    EXPECT_THAT(reload(reloader, new_year),
                ElementsAre(AllOf(HasSubstr("last good ones stay in use"), HasSubstr(reason))));
    EXPECT_THAT(reload(reloader, new_year + 1s), IsEmpty());
    EXPECT_EQ(parses, 1);
    EXPECT_EQ(reloader.context(), working);
    EXPECT_TRUE(reloader.failed());
  }
  install(second);
  EXPECT_THAT(reload(reloader, new_year),
              ElementsAre(HasSubstr("reloaded " + files.certificate), HasSubstr("valid again")));
  EXPECT_NE(reloader.context(), working);
  EXPECT_FALSE(reloader.failed());
}

TEST_F(TlsFiles, an_early_renewal_takes_effect_when_it_becomes_valid) {
  install(leaf(new_year, new_year + days(365)));
  TlsReloader reloader = load();
  install(leaf(new_year + 1min, new_year + days(365)));
  EXPECT_THAT(reload(reloader, new_year), ElementsAre(HasSubstr("is not valid until")));
  EXPECT_THAT(reload(reloader, new_year + 1min),
              ElementsAre(HasSubstr("reloaded"), HasSubstr("valid again")));
}

TEST_F(TlsFiles, a_bad_renewal_does_not_hide_the_expiry_of_the_certificate_in_use) {
  install(leaf(new_year, new_year + days(365)));
  TlsReloader reloader = load();
  write(files.key, "");
  EXPECT_THAT(reload(reloader, new_year), ElementsAre(HasSubstr("cannot reload")));
  EXPECT_THAT(reload(reloader, new_year + days(365)), ElementsAre(HasSubstr("expired on 2031")));
}

TEST_F(TlsFiles, a_pipe_is_not_opened_again) {
  install(leaf(new_year, new_year + days(365)));
  TlsReloader reloader = load();
  std::filesystem::remove(files.key);
  ASSERT_EQ(::mkfifo(files.key.c_str(), 0600), 0);
  EXPECT_THAT(reload(reloader, new_year), ElementsAre(HasSubstr("not a regular file")));
}

TEST_F(TlsFiles, warnings_scale_with_the_lifetime) {
  struct Case {
    std::chrono::seconds lifetime, notice, period;
  };
  for (const auto& [lifetime, notice, period] :
       {Case{days(365), days(30), days(1)}, Case{days(1), 6h, 36min}, Case{20min, 5min, 1min}}) {
    const Time end = new_year + days(365);
    install(leaf(end - lifetime, end));
    TlsReloader reloader = load();
    const auto warning =
        ElementsAre(HasSubstr("own.crt expires on 2031-01-01 00:00 UTC. Renew it before then"));
    EXPECT_THAT(reload(reloader, end - notice - 1s), IsEmpty());
    EXPECT_THAT(reload(reloader, end - notice), warning);
    EXPECT_THAT(reload(reloader, end - notice + period - 1s), IsEmpty());
    EXPECT_THAT(reload(reloader, end - notice + period), warning);
    EXPECT_FALSE(reloader.failed());
    install(leaf(end - notice, end + lifetime));
    EXPECT_THAT(reload(reloader, end - 1s), ElementsAre(HasSubstr("reloaded")));
  }
}

TEST_F(TlsFiles, warnings_cover_the_trusted_cas_and_the_chain_but_no_leftover) {
  const Time end = new_year + days(365);
  const Identity intermediate = issue("intermediate", Time(), end, &ca);
  const Identity other = issue("other", Time(), end);
  // The CAs are due although the leaf, which is not, expires before them.
  Identity own = issue("leaf", end - days(91), end - days(80), &intermediate);
  own.certificate += other.certificate + intermediate.certificate;
  install(own);
  write(files.trusted_ca, ca.certificate + other.certificate);
  TlsReloader reloader = load();
  EXPECT_THAT(reload(reloader, end - days(90) - 1s), IsEmpty());
  EXPECT_THAT(reload(reloader, end - days(90)),
              ElementsAre(HasSubstr("own: certificate 3 in " + files.certificate + " expires on"),
                          AllOf(HasSubstr("ca: certificate 2 in " + files.trusted_ca),
                                HasSubstr("add a new CA"))));
}

TEST_F(TlsFiles, a_replica_finds_them_after_a_change_of_the_working_directory) {
  const Time now = CertificateDates::now();
  install(leaf(now - 1h, now + days(1)));
  const auto working_directory = std::filesystem::current_path();
  std::filesystem::current_path(directory / "");
  auto tls = ReplicaTls::load(TlsCertificates{"own.crt", "own.key", "ca.crt"});
  std::filesystem::current_path(working_directory);
  install(leaf(now - 1h, now + days(2)));
  EXPECT_THAT(tls.value().poll(), ElementsAre(HasSubstr("reloaded")));
}

class Stateless : public StateMachine {
  std::string apply(std::string_view) override { return ""; }
  std::string query(std::string_view) const override { return ""; }
  std::string snapshot() const override { return ""; }
  bool restore(std::string_view) override { return true; }
};

TEST_F(TlsFiles, replicas_connect_once_their_expired_certificate_is_renewed) {
  const Time now = CertificateDates::now();
  install(leaf(now - days(2), now - days(1)));
  std::mutex mutex;
  std::string log;
  const auto logs = [&](const std::string& text) {
    return fixtures::eventually([&] {
      const std::lock_guard lock(mutex);
      return log.contains(text);
    });
  };
  ReplicaOptions options{.tls = files, .heartbeat_interval = 20ms, .election_timeout = 200ms};
  options.log = [&](std::string_view line) {
    const std::lock_guard lock(mutex);
    log += line;
  };
  {
    EventLoop loop;
    PeerTransport transport(loop, {}, {});
    for (const ReplicaId id : {1U, 2U}) {
      options.members[id] = "127.0.0.1:" + std::to_string(transport.listen("127.0.0.1:0").value());
    }
  }
  Stateless machine;
  std::vector<std::unique_ptr<Replica>> replicas;
  for (const ReplicaId id : {1U, 2U}) {
    options.id = id;
    options.directory = directory / std::to_string(id);
    replicas.push_back(Replica::start(options, machine).value());
  }
  ASSERT_TRUE(logs("tls.certificate: the certificate in " + files.certificate + " expired on"));
  ASSERT_TRUE(logs("cannot reach replica"));

  install(leaf(now - days(364), now + days(1)));
  EXPECT_TRUE(fixtures::eventually([&] { return replicas[0]->propose("x").has_value(); }));
  EXPECT_TRUE(logs(files.certificate + " expires on"));
}

}  // namespace
}  // namespace raft::net::tls_reloader_test
