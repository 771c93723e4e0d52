#pragma once
// The part of macOS's header that the project uses. fake_macos.cpp implements it.

#include <cstdint>

#define PROC_PPID_ONLY 6
#define PROC_PIDTASKINFO 4

struct proc_taskinfo {
  std::uint64_t pti_resident_size;
  std::uint64_t pti_total_user, pti_total_system;
  std::int32_t pti_numrunning;
};

// Both return the number of bytes that they wrote.
int proc_listpids(std::uint32_t type, std::uint32_t parent, void* buffer, int size);
int proc_pidinfo(int process, int flavor, std::uint64_t argument, void* buffer, int size);
