#include "raft/replica/machine_runner.h"

#include <algorithm>
#include <array>
#include <exception>
#include <locale>
#include <new>
#include <utility>
#include <variant>

#include "raft/core/checksum.h"
#include "raft/replica/errors.h"
#include "raft/storage/encoding.h"

namespace raft::net {
namespace {

// Returns a description of the exception, if there was one.
std::optional<std::string> catching(const char* name, auto call) {
  try {
    call();
    return std::nullopt;
  } catch (const std::bad_alloc&) {
    return std::string(name) + " ran out of memory";
  } catch (const std::exception& exception) {
    return std::string(name) + " threw \"" + exception.what() + '"';
  } catch (...) {
    return std::string(name) + " threw an exception";
  }
}

// Describing an exception can throw too, so that waits until each callback has run.
void run_callbacks(MachineWork& work) {
  std::exception_ptr thrown;
  for (Completion& completion : work.callbacks) {
    try {
      completion.done(std::move(completion.result));
    } catch (...) {
      thrown = std::current_exception();
    }
  }
  work.callbacks.clear();  // their destructors belong to the application too
  if (thrown) work.failure = catching("a callback", [&] { std::rethrow_exception(thrown); });
}

std::uint32_t checksum_of(const Result& result) {
  return result ? crc32c(*result) : ~std::uint32_t{std::to_underlying(result.error().cause)};
}

}  // namespace

MachineRunner::MachineRunner(StateMachine& machine, const storage::DiskReader& disk, Pacing pacing)
    : machine_(machine),
      disk_(disk),
      pacing_(std::move(pacing)),
      info_{machine.machine_version(), machine.has_deterministic_results()} {}

void MachineRunner::run(MachineWork& work) {
  switch (work.kind) {
    case MachineWork::Kind::callbacks:
      run_callbacks(work);
      break;
    case MachineWork::Kind::apply:
      apply(work);
      if (!work.failure) query(work);
      break;
    case MachineWork::Kind::snapshot:
      take_view(work);
      break;
    case MachineWork::Kind::restore:
      work.failure = restore(work.snapshot);
      break;
    case MachineWork::Kind::leadership:
      work.failure = catching("StateMachine::leadership_changed()",
                              [&] { machine_.leadership_changed(work.leads); });
      break;
  }
  work.machine = info_;
}

// ---- Commands and queries

// A batch ends with its time slice, so that the first results do not wait for a long backlog.
void MachineRunner::apply(MachineWork& work) {
  if (work.entries.empty()) return;
  work.apply_start = work.apply_end = pacing_.clock();
  work.checksums.reserve(work.entries.size());
  auto thrown = catching("StateMachine::apply()", [&] {
    for (const Entry& entry : work.entries) {
      const LogIndex index = work.first_index.after(work.results.size());
      machine_.set_context({index.value, entry.term.value, info_.version});
      if (entry.kind == EntryKind::command) {
        work.results.emplace_back(machine_.apply(entry.command.bytes()));
      } else if (entry.kind != EntryKind::extension) {
        work.results.emplace_back();
      } else if (auto result = apply_extension(entry, index)) {
        work.results.push_back(*std::move(result));
      } else {
        work.failure = std::move(result.error());
        return;
      }
      if (info_.has_deterministic_results)
        work.checksums.push_back(checksum_of(work.results.back()));
      work.apply_end = pacing_.clock();
      if (work.apply_end - work.apply_start >= pacing_.time_slice) return;
    }
  });
  if (thrown) work.failure = std::move(thrown);
}

// Returns the entry's result, or why the replica must stop before it.
std::expected<Result, std::string> MachineRunner::apply_extension(const Entry& entry,
                                                                  LogIndex index) {
  const auto extension = wire::decode_extension(entry.command.bytes());
  if (!extension) return std::unexpected("upgrade the library: it cannot read the log");
  if (const auto* const command = std::get_if<wire::IdentifiedCommand>(&*extension)) {
    info_.extended = true;
    Result result = apply_once(*command, entry.term);
    info_.request_id_bytes = request_ids_.bytes();
    return std::expected<Result, std::string>(std::in_place, std::move(result));
  }
  const std::uint32_t version = std::get<wire::VersionChange>(*extension).version;
  if (auto error = check_version(version)) return std::unexpected(*std::move(error));
  info_.extended = true;
  info_.version = std::max(info_.version, version);
  machine_.set_context({index.value, entry.term.value, info_.version});
  return {};
}

Result MachineRunner::apply_once(const wire::IdentifiedCommand& command, Term term) {
  request_ids_.advance(term, command.leader_ms);
  if (const auto found = request_ids_.find(command)) {
    if (found->same_command) return std::string(found->result);
    return rejection(
        Cause::invalid,
        "the request ID was used for another command; use a new one for each operation");
  }
  if (request_ids_.bytes() >= command.max_table_bytes) {
    return rejection(Cause::overloaded,
                     "the table of request IDs is full; retry when some have expired, or raise "
                     "request_id_table_bytes");
  }
  std::string result = machine_.apply(command.command);
  request_ids_.add(command, result);
  return result;
}

std::optional<std::string> MachineRunner::check_version(std::uint32_t version) const {
  if (version <= info_.declared_version) return std::nullopt;
  return "upgrade this program: its state machine declares version " +
         std::to_string(info_.declared_version) + ", and version " + std::to_string(version) +
         " is in effect";
}

void MachineRunner::query(MachineWork& work) const {
  if (work.queries.empty()) return;
  const auto end = pacing_.clock() + pacing_.time_slice;
  for (const Query& query : work.queries) {
    Result& answer = work.answers.emplace_back();
    auto failure = catching("StateMachine::query()", [&] { answer = machine_.query(query.text); });
    if (failure) answer = rejection(Cause::invalid, *std::move(failure));
    if (pacing_.clock() >= end) return;
  }
}

// ---- Snapshots

void MachineRunner::take_view(MachineWork& work) const {
  work.failure =
      catching("StateMachine::snapshot()", [&] { work.view = machine_.snapshot_view(); });
  if (!work.view && !work.failure) work.failure = "snapshot_view() returned an empty view";
  if (work.failure || !info_.extended) return;
  std::string version;
  storage::Encoder(version).u32(info_.version);
  // If memory runs out here, the machine's view must not remain as the whole snapshot.
  SnapshotView state = std::exchange(work.view, nullptr);
  work.view = [version, ids = request_ids_.view(),
               state = std::move(state)](std::ostream& out) mutable {
    out << version;
    ids(out);
    state(out);
  };
}

std::optional<std::string> MachineRunner::restore(const Snapshot& snapshot) {
  SnapshotReader file(disk_, snapshot, pacing_.chunk_bytes);
  std::istream in(&file);
  in.imbue(std::locale::classic());
  std::optional<std::string> failure;
  auto thrown = catching("StateMachine::restore()", [&] {
    const auto own_bytes = restore_own_state(in, snapshot);
    if (!own_bytes) {
      failure = own_bytes.error();
      return;
    }
    machine_.set_context({snapshot.last.index.value, snapshot.last.term.value, info_.version});
    if (machine_.restore_stream(in, snapshot.size - *own_bytes)) return;
    failure = "the state machine could not restore a snapshot";
  });
  // The checksum covers the whole file, also the part that the machine has not read.
  if (auto error = file.finish()) return error;
  return thrown ? thrown : failure;
}

// Returns the number of bytes that it has read.
std::expected<std::uint64_t, std::string> MachineRunner::restore_own_state(
    std::istream& in, const Snapshot& snapshot) {
  request_ids_ = {};
  info_ = {info_.declared_version, info_.has_deterministic_results};
  if (!snapshot.extended) return 0;
  std::array<char, sizeof(std::uint32_t)> bytes{};
  const auto table_bytes = in.read(bytes.data(), bytes.size())
                               ? request_ids_.restore(in, snapshot.size - bytes.size())
                               : std::nullopt;
  if (!table_bytes) return std::unexpected("the snapshot's table of request IDs is malformed");
  const std::uint32_t version = storage::Decoder({bytes.data(), bytes.size()}).u32();
  if (auto error = check_version(version)) return std::unexpected(*std::move(error));
  info_.version = version;
  info_.extended = true;
  info_.request_id_bytes = request_ids_.bytes();
  return bytes.size() + *table_bytes;
}

std::optional<std::string> MachineRunner::write(SnapshotView& view, ChunkWriter::Sink sink) const {
  ChunkWriter chunks(pacing_.chunk_bytes, std::move(sink));
  std::ostream out(&chunks);
  out.imbue(std::locale::classic());
  auto failure = catching("the view of a snapshot", [&] { view(out); });
  if (!failure && out) chunks.finish();
  if (chunks.abandoned()) return std::nullopt;
  if (!failure && !out) return "the view of a snapshot could not write to its stream";
  return failure;
}

}  // namespace raft::net
