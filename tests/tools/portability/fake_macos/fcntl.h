#pragma once
// Adds macOS's file controls to Linux's header, and sends fcntl to fake_macos.cpp.
#pragma GCC system_header

#include_next <fcntl.h>
#include <sys/types.h>

#define F_PREALLOCATE 42
#define F_FULLFSYNC 51
#define F_ALLOCATEALL 4
#define F_PEOFPOSMODE 3

struct fstore_t {
  unsigned fst_flags;
  int fst_posmode;
  off_t fst_offset;
  off_t fst_length;
  off_t fst_bytesalloc;
};

int fake_fcntl(int descriptor, int command, fstore_t* request = nullptr);
#define fcntl fake_fcntl
