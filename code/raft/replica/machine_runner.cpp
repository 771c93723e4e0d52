#include "raft/replica/machine_runner.h"

#include <exception>
#include <locale>
#include <new>

#include "raft/replica/pending_requests.h"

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

}  // namespace

void MachineRunner::run(MachineWork& work) const {
  switch (work.kind) {
    case MachineWork::Kind::callbacks:
      return run_callbacks(work);
    case MachineWork::Kind::apply:
      apply(work);
      if (!work.failure) query(work);
      return;
    case MachineWork::Kind::snapshot:
      work.failure =
          catching("StateMachine::snapshot()", [&] { work.view = machine_.snapshot_view(); });
      if (!work.view && !work.failure) work.failure = "snapshot_view() returned an empty view";
      return;
    case MachineWork::Kind::restore:
      work.failure = restore(work.snapshot);
      return;
  }
}

// A batch ends with its time slice, so that the first results do not wait for a long backlog.
void MachineRunner::apply(MachineWork& work) const {
  if (work.entries.empty()) return;
  work.apply_start = work.apply_end = pacing_.clock();
  work.failure = catching("StateMachine::apply()", [&] {
    for (const Entry& entry : work.entries) {
      const bool is_command = entry.kind == EntryKind::command;
      work.results.push_back(is_command ? machine_.apply(entry.command.bytes()) : std::string());
      work.apply_end = pacing_.clock();
      if (work.apply_end - work.apply_start >= pacing_.time_slice) return;
    }
  });
}

void MachineRunner::query(MachineWork& work) const {
  if (work.queries.empty()) return;
  const auto end = pacing_.clock() + pacing_.time_slice;
  for (const Query& query : work.queries) {
    Result& answer = work.answers.emplace_back();
    auto failure = catching("StateMachine::query()", [&] { answer = machine_.query(query.text); });
    if (failure) answer = permanent_rejection(*std::move(failure));
    if (pacing_.clock() >= end) return;
  }
}

std::optional<std::string> MachineRunner::restore(const Snapshot& snapshot) const {
  SnapshotReader file(disk_, snapshot, pacing_.chunk_bytes);
  std::istream in(&file);
  in.imbue(std::locale::classic());
  bool restored = false;
  auto failure = catching("StateMachine::restore()",
                          [&] { restored = machine_.restore_stream(in, snapshot.size); });
  // The checksum covers the whole file, also the part that the machine has not read.
  if (auto error = file.finish()) return error;
  if (!restored && !failure) return "the state machine could not restore a snapshot";
  return failure;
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
