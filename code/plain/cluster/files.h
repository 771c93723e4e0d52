#pragma once
// Files in the current directory, behind an interface so that the simulator can cut the power.

#include <err.h>
#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <utility>

#include "text.h"

namespace plain {
// A change may not survive a power failure until it is synced. An operation that fails stops the
// server, so none returns an error.
struct Disk {
  virtual ~Disk() = default;
  virtual std::optional<std::string> read(const std::string& name) = 0;  // if the file exists
  virtual void create(const std::string& name) = 0;  // an empty file, which becomes the open file
  virtual void write(const std::string& bytes) = 0;  // appends to the open file
  virtual void sync() = 0;                           // makes the open file's contents durable
  virtual void rename(const std::string& name) = 0;  // renames the open file, atomically
  virtual void sync_directory() = 0;                 // makes the files' names durable
};

struct PosixDisk : Disk {
  int directory = open(".", O_RDONLY);
  std::FILE* file = nullptr;  // the open file
  std::string path;           // its name

  void check(bool ok, const char* action) const {
    if (ok) return;
    warn("cannot %s %s, so stopping until you fix this", action, path.c_str());
    if (path.ends_with(".new")) unlink(path.c_str());  // or it could keep the disk full
    std::exit(1);
  }

  std::optional<std::string> read(const std::string& name) override {
    path = name;
    file = std::fopen(path.c_str(), "r");
    if (file == nullptr && errno == ENOENT) return std::nullopt;
    check(file != nullptr, "open");

    std::string contents;
    std::string buffer(4096, '\0');
    while (std::feof(file) == 0) {
      const std::size_t count = std::fread(buffer.data(), 1, buffer.size(), file);
      check(std::ferror(file) == 0, "read");
      contents.append(buffer.data(), count);
    }
    return contents;
  }

  void create(const std::string& name) override {
    if (file != nullptr) std::fclose(file);
    path = name;
    file = std::fopen(path.c_str(), "w");
    check(file != nullptr, "create");
  }

  void write(const std::string& bytes) override {
    const std::size_t count = std::fwrite(bytes.data(), 1, bytes.size(), file);
    check(count == bytes.size(), "write");
    check(std::fflush(file) == 0, "write");
  }

  static bool make_durable(int descriptor) {
#ifdef __APPLE__
    return fcntl(descriptor, F_FULLFSYNC) == 0;  // fsync would leave the data in the drive's cache
#else
    return fsync(descriptor) == 0;
#endif
  }

  void sync() override { check(make_durable(fileno(file)), "sync"); }

  void rename(const std::string& name) override {
    check(std::rename(path.c_str(), name.c_str()) == 0, "rename");
    path = name;
  }

  void sync_directory() override { check(make_durable(directory), "sync the directory of"); }

  // Keeps other servers away from a file until this process ends, even by a crash. The lock is on
  // a second file, because replace_file would leave it behind on the old one.
  void lock(const std::string& name) {
    path = name + ".lock";
    const int lock_file = open(path.c_str(), O_WRONLY | O_CREAT, 0666);  // stays open
    check(lock_file >= 0, "create");
    if (lockf(lock_file, F_TLOCK, 0) != 0) {
      err(1, "cannot lock %s (is another server using this directory?)", name.c_str());
    }
  }
};
}  // namespace plain
