// The functions that release 8a6770fb offered to programs that use CLI11.

#include "service/app/option_sources.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <string>

#include "service/tls/tls_options.h"

namespace raft::service {
namespace {

TEST(OptionSources, FillACli11AppFromFlagsVariablesAndAFile) {
  const std::string path = testing::TempDir() + "options-" + std::to_string(::getpid());
  std::ofstream(path) << "auto-tls: true\ncrl-dir: file\npeer-crl-dir: file\n";
  CLI::App app;
  TlsOptions tls;
  app.add_option("--config-file");
  add_tls_options(app, tls);
  app.parse("--client-cert-auth --self-signed-cert-validity 7 --config-file " + path);
  ::setenv("RAFTD_CRL_DIR", "variable", 1);
  const auto sources = take_options_from_elsewhere(app);
  ::unsetenv("RAFTD_CRL_DIR");
  std::remove(path.c_str());

  ASSERT_TRUE(sources) << sources.error();
  EXPECT_TRUE(tls.clients.both_sides);
  EXPECT_TRUE(tls.self_signed_for_clients);
  EXPECT_EQ(tls.years, 7u);
  EXPECT_EQ(tls.clients.revoked, "variable");
  EXPECT_EQ(tls.peers.revoked, "file");
  EXPECT_EQ(sources->at("peer-crl-dir"), path + ":3");
}

}  // namespace
}  // namespace raft::service
