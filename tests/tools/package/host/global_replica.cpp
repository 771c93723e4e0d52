// A replica with TLS in a global variable, which outlives OpenSSL's cleanup at exit. The program
// pauses between the two until its input ends.
// Usage: global_replica HOST:PORT CERTIFICATE KEY

#include <cstdio>
#include <memory>

#include "echo.h"

namespace {

struct Program {
  ~Program() {
    std::puts("exiting");
    std::fflush(stdout);
    std::getchar();
  }

  Echo machine;
  std::unique_ptr<raft::net::Replica> replica;
};

Program program;

}  // namespace

int main(int argc, char** argv) {
  if (argc != 4) return 2;
  const raft::net::TlsCertificates tls{argv[2], argv[3], argv[2]};
  program.replica = start_replica(program.machine, argv[1], tls);
}
