#pragma once
// The part of macOS's header that the project uses.

#include <cstdint>

struct mach_timebase_info_data_t {
  std::uint32_t numer, denom;
};

inline int mach_timebase_info(mach_timebase_info_data_t* info) {
  *info = {.numer = 1, .denom = 1};
  return 0;
}
