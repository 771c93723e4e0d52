// Tells ThreadSanitizer how Debian's gRPC synchronizes its threads. The library is not
// instrumented, so every call would otherwise look like a race. These definitions wrap the
// library's own, and are linked into raftd only in the tsan preset.

#include <absl/status/status.h>
#include <absl/synchronization/mutex.h>
#include <dlfcn.h>
#include <google/protobuf/descriptor.pb.h>
#include <grpc/grpc.h>
#include <grpcpp/support/server_callback.h>

#include <cstddef>
#include <utility>

// From <sanitizer/tsan_interface.h>, which clang-tidy's package lacks.
extern "C" void __tsan_acquire(void* address);  // NOLINT(bugprone-reserved-identifier)
extern "C" void __tsan_release(void* address);  // NOLINT(bugprone-reserved-identifier)
// NOLINTNEXTLINE(bugprone-reserved-identifier)
extern "C" void __sanitizer_syscall_pre_impl_close(long fd);

namespace {

// The library's definition of the calling function. Abseil's symbol names depend on its version.
template <class Function>
[[gnu::noinline]] Function* wrapped() {
  Dl_info caller;
  dladdr(__builtin_return_address(0), &caller);
  return reinterpret_cast<Function*>(dlsym(RTLD_NEXT, caller.dli_sname));
}

// protobuf keeps its descriptor pool and message registry in function-local statics, whose guards
// are not instrumented either. Create them before there is a second thread.
[[gnu::constructor]] void initialize_protobuf() {
  google::protobuf::MessageFactory::generated_factory()->GetPrototype(
      google::protobuf::FileDescriptorProto::descriptor());
}

}  // namespace

void absl::Mutex::Lock() {
  static const auto lock = wrapped<void(Mutex*)>();
  lock(this);
  __tsan_acquire(this);
}

void absl::Mutex::Unlock() {
  static const auto unlock = wrapped<void(Mutex*)>();
  __tsan_acquire(this);  // TryLock() and a condition variable take the lock without Lock()
  __tsan_release(this);
  unlock(this);
}

// The start of an operation happens before its completion.
grpc_call_error grpc_call_start_batch(grpc_call* call, const grpc_op* ops, std::size_t nops,
                                      void* tag, void* reserved) {
  static const auto start = wrapped<decltype(grpc_call_start_batch)>();
  __tsan_release(tag);
  return start(call, ops, nops, tag, reserved);
}

// So does the work that completes it, such as creating the context of a new call.
struct grpc_cq_completion;
void grpc_cq_end_op(grpc_completion_queue* cq, void* tag, absl::Status error,
                    void (*done)(void*, grpc_cq_completion*), void* done_arg,
                    grpc_cq_completion* storage, bool internal) {
  static const auto end = wrapped<decltype(grpc_cq_end_op)>();
  __tsan_release(tag);
  end(cq, tag, std::move(error), done, done_arg, storage, internal);
}

grpc_event grpc_completion_queue_next(grpc_completion_queue* cq, gpr_timespec deadline,
                                      void* reserved) {
  static const auto next = wrapped<decltype(grpc_completion_queue_next)>();
  const grpc_event event = next(cq, deadline, reserved);
  if (event.type == GRPC_OP_COMPLETE) __tsan_acquire(event.tag);
  return event;
}

// gRPC will close this socket unnoticed. Forget its number now, or the next file that gets the same
// number would seem to race with our earlier use of the socket.
struct grpc_fd;
grpc_fd* grpc_fd_create(int fd, const char* name, bool track_errors) {
  static const auto create = wrapped<decltype(grpc_fd_create)>();
  __sanitizer_syscall_pre_impl_close(fd);
  return create(fd, name, track_errors);
}

// A call's callbacks happen before its OnDone, also if the library drops the last reference.
void grpc::internal::ServerCallbackCall::ScheduleOnDone(bool inline_ondone) {
  static const auto schedule = wrapped<void(ServerCallbackCall*, bool)>();
  __tsan_acquire(&callbacks_outstanding_);
  schedule(this, inline_ondone);
}
