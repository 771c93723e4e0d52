#pragma once
/// @file
/// Implements a few calls of macOS on Linux, so that the `__APPLE__` branches can run here. It
/// follows Apple's documentation, and has never been compared with macOS itself.

#include <string>
#include <vector>

struct FakeMacos {
  std::vector<std::string> fully_synced;  ///< the path of each F_FULLFSYNC
  long reserved_bytes = 0;                ///< by F_PREALLOCATE
  int file_error = 0;                     ///< if not 0, both fail with this errno
  std::string executable_path;
};

extern FakeMacos fake_macos;

/// The plain database's replace_file on its PosixDisk, as compiled for macOS.
void replace_file_on_plain_disk(const std::string& name);
