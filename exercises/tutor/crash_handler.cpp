// Records the stack of a crashing exercise, from which crashes.py finds the reader's line.
// raft-mine links it too, for code/tools/learn/mine_reports.sh.
//
// If EXERCISE_STACK_FILE names a file, the first fatal signal writes one hexadecimal address per
// frame to it, innermost first. Addresses are relative to the executable, as addr2line expects.
// The program then dies of the same signal.

#if defined(__linux__)

#include <fcntl.h>
#include <link.h>
#include <signal.h>
#include <unistd.h>
#include <unwind.h>

#include <array>
#include <atomic>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <initializer_list>

namespace {

constexpr int max_frames = 128;

struct Recorder {
  int file = -1;
  std::uintptr_t load_address = 0;
  int frames = 0;
  std::atomic_flag started;
};

Recorder& recorder() {
  static constinit Recorder instance;
  return instance;
}

// Writes each frame at once, because unwinding a corrupted stack can crash too.
_Unwind_Reason_Code write_frame(_Unwind_Context* context, void* /*unused*/) {
  int is_faulting_instruction = 0;
  std::uintptr_t address = _Unwind_GetIPInfo(context, &is_faulting_instruction);
  if (is_faulting_instruction == 0) --address;  // a return address may belong to the next line
  std::array<char, 20> line{};
  char* end = std::to_chars(line.data(), &line.back(), address - recorder().load_address, 16).ptr;
  *end++ = '\n';
  const auto size = static_cast<std::size_t>(end - line.data());
  const bool written = ::write(recorder().file, line.data(), size) > 0;
  return written && ++recorder().frames < max_frames ? _URC_NO_REASON : _URC_END_OF_STACK;
}

void on_fatal_signal(int number) {
  // The fuzzer's threads may crash together. The first one ends the process.
  while (recorder().started.test_and_set()) ::pause();
  _Unwind_Backtrace(write_frame, nullptr);
  struct sigaction action = {};
  action.sa_handler = SIG_DFL;
  ::sigaction(number, &action, nullptr);
  static_cast<void>(::raise(number));
}

int note_load_address(dl_phdr_info* object, std::size_t /*size*/, void* /*unused*/) {
  recorder().load_address = object->dlpi_addr;
  return 1;  // the first object is the executable
}

// After a stack overflow, the handler needs a stack of its own. Only the main thread gets one.
void set_up_signal_stack() {
  static std::array<char, std::size_t{1} << 17> memory;
  stack_t stack = {};
  if (::sigaltstack(nullptr, &stack) != 0 || stack.ss_flags != SS_DISABLE) return;
  stack.ss_sp = memory.data();
  stack.ss_size = memory.size();
  stack.ss_flags = 0;
  ::sigaltstack(&stack, nullptr);
}

// The priority runs this before the constructors of the reader's global variables.
[[gnu::constructor(101)]] void install_crash_handler() {
  const char* path = std::getenv("EXERCISE_STACK_FILE");
  if (path == nullptr) return;
  recorder().file = ::open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
  ::dl_iterate_phdr(note_load_address, nullptr);
  set_up_signal_stack();
  for (const int number : {SIGABRT, SIGBUS, SIGFPE, SIGILL, SIGSEGV, SIGTRAP, SIGXCPU}) {
    struct sigaction action = {};
    ::sigaction(number, nullptr, &action);
    // Keep a sanitizer's handler. It prints its report and aborts, which brings us here.
    if (action.sa_handler != SIG_DFL) continue;
    action.sa_handler = on_fatal_signal;
    action.sa_flags = SA_ONSTACK;
    sigfillset(&action.sa_mask);
    ::sigaction(number, &action, nullptr);
  }
}

}  // namespace

#endif
