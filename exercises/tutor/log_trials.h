#pragma once
/// @file
/// Logs whose servers decide as a reader says what becomes of their end: the power fails, and bits
/// rot.

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "log_end.h"
#include "raft/storage/batch.h"

/// What becomes of the end of a log with these sectors behind its last whole batch.
using EndOfLog = Finding (*)(std::span<const Sector> sectors);

/// What goes wrong in drawn lives of a log in which nothing but the power fails; "" if nothing
/// does.
std::string trouble_after_power_failures(EndOfLog decide);

/// What goes wrong if something that was synced is damaged: each bit, one at a time, and each
/// sector that has others behind its batch; "" if nothing does.
std::string trouble_after_damage(EndOfLog decide);

/// The sectors from `place` on as a start of the server sees them.
/// @param place  behind the last whole batch
std::vector<Sector> sectors_behind(std::string_view segment,
                                   const raft::storage::BatchPlace& place);

/// Sectors as the exercises show them: "3 · 1 ? ·". A number is a valid sector and what is left, ·
/// is zeros, ? anything else.
std::string picture_of(std::span<const Sector> sectors);
std::vector<Sector> sectors_in(std::string_view picture);

/// Explains the notation of picture_of().
inline constexpr const char* sector_legend =
    "(A number is a valid sector's `left`, · is zeros, and ? is `other`.)";

/// The finding as C++, such as "Torn{3}".
std::string told(const Finding& finding);
