/// @file
/// How long a server that starts needs for its log on files, beside plain reading of the same files
/// in the same run. Reading is measured twice: into one buffer again and again, and into memory
/// that is kept, as what is recovered must be. The second can be the slower one by far: a system
/// gives memory out page by page.

#include <benchmark/benchmark.h>
#include <fcntl.h>
#include <malloc.h>

#include <cstdint>
#include <string>
#include <vector>

#include "bench/stopwatch.h"
#include "raft/core/ensure.h"
#include "raft/storage/file_disk.h"
#include "raft/storage/recovery.h"
#include "raft/storage/temporary_directory.h"

namespace raft::bench {
namespace {

using namespace storage;

const LogSettings settings = {.owner = {.cluster = 1, .member = 1}};

// A log on files, and its size.
class LogOnFiles {
 public:
  // Batches of 64 entries of 256 bytes, until their bytes are so many.
  explicit LogOnFiles(std::uint64_t bytes) {
    FileDisk disk = FileDisk::open(directory_.path()).value();
    Recovered fresh = recover(disk, settings).value();
    Log log;
    const std::vector<Entry> batch(64,
                                   Entry{.term = {1}, .command = Command(std::string(256, 'x'))});
    perform(fresh.log, disk);
    while (log.last_index().value * 256 < bytes) {
      const LogIndex first = log.last_index().next();
      log.append(batch);
      fresh.log.write({.log_from = first}, log);
      perform(fresh.log, disk);
    }
    entries_ = log.last_index();
  }

  std::uint64_t size() const {
    std::uint64_t size = 0;
    const FileDisk disk = look();
    for (const std::string& file : names(disk)) size += disk.size(file).value();
    return size;
  }

  void recover_all() const {
    const auto found = recover(look(), settings);
    ensure(found && found->saved.log.last_index() == entries_, "all that was written");
  }
  // @param buffer each file is read into it, if it is there
  void read_all(std::string* buffer) const {
    const FileDisk disk = look();
    std::vector<std::string> kept;
    for (const std::string& file : names(disk)) {
      std::string& memory = buffer != nullptr ? *buffer : kept.emplace_back();
      const std::uint64_t size = disk.size(file).value();
      memory.resize_and_overwrite(size, [](char*, std::size_t all) { return all; });
      ensure(disk.read_into(memory, file, 0).has_value(), "a file that can be read");
    }
    benchmark::DoNotOptimize(kept);
  }
  // What follows comes from the disk, and not from the system's memory.
  void forget() const {
    const FileDisk disk = look();
    for (const std::string& file : names(disk)) {
      const Descriptor opened(::open((directory_.path() + "/" + file).c_str(), O_RDONLY));
      ::posix_fadvise(opened.number(), 0, 0, POSIX_FADV_DONTNEED);
    }
  }

 private:
  FileDisk look() const { return FileDisk::open_to_read(directory_.path()).value(); }
  static std::vector<std::string> names(const FileDisk& disk) { return disk.list().value(); }
  static void perform(WriteAheadLog& log, FileDisk& disk) {
    DiskOperations operations;
    log.flush(operations);
    for (const DiskCompletion& done : disk.perform(operations)) log.completed(done);
    ensure(!log.stopped(), "a disk that does not fail");
  }

  TemporaryDirectory directory_;
  LogIndex entries_;
};

void recovery(benchmark::State& state) {
  const LogOnFiles log(static_cast<std::uint64_t>(state.range(0)) << 20);
  const bool cold = state.range(1) != 0;
  const auto seconds_of = [&](auto work) {
    if (cold) log.forget();
    ::malloc_trim(0);  // a server that starts has no memory yet
    return seconds(work);
  };
  std::string buffer;
  log.read_all(&buffer);
  double reading = 0, keeping = 0, recovering = 0;
  for (auto _ : state) {
    reading += seconds_of([&] { log.read_all(&buffer); });
    keeping += seconds_of([&] { log.read_all(nullptr); });
    const double once = seconds_of([&] { log.recover_all(); });
    recovering += once;
    state.SetIterationTime(once);
  }
  const double bytes = static_cast<double>(log.size()) * static_cast<double>(state.iterations());
  state.counters["MB/s"] = bytes / recovering / 1e6;
  state.counters["reading MB/s"] = bytes / reading / 1e6;
  state.counters["reading and keeping MB/s"] = bytes / keeping / 1e6;
  state.counters["times as long as keeping"] = recovering / keeping;
}

BENCHMARK(recovery)
    ->ArgNames({"MiB", "cold"})
    ->ArgsProduct({{256, 1024}, {0, 1}})
    ->Unit(benchmark::kMillisecond)
    ->UseManualTime()
    ->Iterations(3);

}  // namespace
}  // namespace raft::bench
