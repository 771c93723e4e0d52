#pragma once
/// @file
/// What a running member tells whoever looks after it: a line for each thing that happens, on the
/// standard error output. The time (UTC) comes first, then how bad it is, then a sentence.
///
///     2026-12-21T08:20:50.123Z info     elected leader a in term 3
///
/// Programs that gather logs can have the same as JSON, with the names that etcd gives it:
///
///     {"level":"info","ts":"2026-12-21T08:20:50.123Z","msg":"elected leader a in term 3"}

#include <cstdint>
#include <string>
#include <string_view>

namespace raft::service {

enum class Gravity : std::uint8_t {
  debug,    ///< details for troubleshooting
  info,     ///< as it should be
  warning,  ///< somebody may have to do something, if it stays so
  error,    ///< this member can not go on
};

enum class LogFormat : std::uint8_t { text, json };
/// To be called before there is another thread.
void set_log_format(LogFormat format);
/// Drops the lines below this level, which is `info` at first. Call it before starting a thread.
void set_log_level(Gravity lowest);
/// Whether lines of this level are written. Use it to skip formatting one on a busy path.
bool log_enabled(Gravity gravity);

/// The text that log_line() would write now, including the newline. Thread-safe.
std::string format_log_line(Gravity gravity, std::string_view sentence);

/// Writes the line whole, with control characters and invalid UTF-8 escaped. For use from any
/// thread.
void log_line(Gravity gravity, std::string_view sentence);

}  // namespace raft::service
