// What the headers of the plain program offered in release 80886f32 but not in aea6053c, header by
// header. It is compiled like plain_aea6053c.cpp.

#include "declarations.h"

// ---- raft.h

#if CHAPTER == 13
#include "raft.h"
MEMBER(plain::Server, is_pipelining, bool(plain::ServerId));
MEMBER(plain::Server, needs_probe, bool(plain::ServerId));
MEMBER(plain::Server, start_probing, void(plain::ServerId));
#endif

// ---- warnings.h

#if CHAPTER >= 6
#include "warnings.h"
using namespace plain;
FUNCTION(warn_about_lost_entries, void(const std::set<unsigned>&));
FUNCTION(warn_if_missing, void(const std::string&));
#endif

// ---- call.h and terminal.h

#if CHAPTER >= 9
#include "call.h"
#include "terminal.h"
FUNCTION(call, std::string(std::size_t, const std::string&));
FUNCTION(read_command, std::optional<std::string>());
FUNCTION(microseconds_since_1970, std::size_t());
FUNCTION(read_arguments, std::string(int, char**));
FUNCTION(exit_if_session_is_shared, void(const std::string&));
FUNCTION(print_response, void(const std::string&));
FUNCTION(warn_if_too_long, void(const std::string&, const std::string&));
#if defined(SECURITY)
ALIAS(decltype(tls_context), SSL_CTX*);
FUNCTION(call_named_server, std::optional<std::string>(const std::string&));
FUNCTION(call_with_tls, std::optional<std::string>(int, std::size_t, const std::string&));
FUNCTION(read_line, std::optional<std::string>(Tls&));
FUNCTION(user_name, std::string());
#else
FUNCTION(read_line, std::optional<std::string>(int));
#endif
#endif

// ---- tls.h

#if defined(SECURITY)
#include "tls.h"
FUNCTION(is_from_another_ca, bool(long));
FUNCTION(describe_invalid, std::string(long));
FUNCTION(keep_files_private, void());
MEMBER(Tls, retry_after, void(short));
#endif

// ---- simulator.h

#if defined(TESTING)
#include "simulator.h"
FUNCTION(plain::Simulator::flush, void(plain::Server&));
#endif
