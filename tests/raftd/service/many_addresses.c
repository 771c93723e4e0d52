// Preloaded into raftd: "localhost" resolves to several addresses, whatever the hosts file says.
// One is listed twice, and one is a documentation address that no machine can bind.
// The absolute name "member.test." resolves to 127.0.0.1.

#include <dlfcn.h>
#include <netdb.h>
#include <string.h>

typedef int Resolver(const char*, const char*, const struct addrinfo*, struct addrinfo**);

int getaddrinfo(const char* host, const char* port, const struct addrinfo* hints,
                struct addrinfo** result) {
  Resolver* const real = (Resolver*)dlsym(RTLD_NEXT, "getaddrinfo");
  if (host != NULL && strcmp(host, "member.test.") == 0) host = "127.0.0.1";
  if (host == NULL || strcmp(host, "localhost") != 0) return real(host, port, hints, result);
  const char* const addresses[] = {"198.51.100.1", "127.0.0.1", "127.0.0.2", "127.0.0.1"};
  for (int i = 0; i < 4; ++i) {
    const int error = real(addresses[i], port, hints, result);
    if (error != 0) return error;
    while (*result != NULL) result = &(*result)->ai_next;
  }
  return 0;
}
