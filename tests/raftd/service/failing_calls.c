// Preloaded into a process, this numbers its system calls on the files in one folder, and makes one
// of them fail or kills the process there. failing_calls.py sets its variables.
//
// It uses a seccomp filter (Linux 5.5 or later), because replacing functions would miss the calls
// that the C library makes itself, such as getdents64 in readdir().

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

// How the first arguments name the file.
enum Target { DESCRIPTOR, PATH, DIRECTORY_AND_PATH };

struct Call {
  int number;
  const char* name;
  enum Target target;
};

#define CALL(name, target) {SYS_##name, #name, target}

// close() is left out, because Linux closes the file even if it reports an error.
static const struct Call calls[] = {
    CALL(read, DESCRIPTOR),
    CALL(readv, DESCRIPTOR),
    CALL(pread64, DESCRIPTOR),
    CALL(write, DESCRIPTOR),
    CALL(writev, DESCRIPTOR),
    CALL(pwrite64, DESCRIPTOR),
    CALL(lseek, DESCRIPTOR),
    CALL(fsync, DESCRIPTOR),
    CALL(fdatasync, DESCRIPTOR),
    CALL(fallocate, DESCRIPTOR),
    CALL(ftruncate, DESCRIPTOR),
    CALL(getdents64, DESCRIPTOR),
    CALL(flock, DESCRIPTOR),
    CALL(fstat, DESCRIPTOR),
    CALL(openat, DIRECTORY_AND_PATH),
    CALL(mkdirat, DIRECTORY_AND_PATH),
    CALL(unlinkat, DIRECTORY_AND_PATH),
    CALL(renameat, DIRECTORY_AND_PATH),
    CALL(renameat2, DIRECTORY_AND_PATH),
    CALL(newfstatat, DIRECTORY_AND_PATH),
    CALL(statx, DIRECTORY_AND_PATH),
    CALL(faccessat, DIRECTORY_AND_PATH),
    CALL(faccessat2, DIRECTORY_AND_PATH),
    CALL(readlinkat, DIRECTORY_AND_PATH),
#ifdef SYS_mkdir  // newer architectures have only the calls above
    CALL(mkdir, PATH),
    CALL(rmdir, PATH),
    CALL(unlink, PATH),
    CALL(rename, PATH),
    CALL(stat, PATH),
    CALL(lstat, PATH),
    CALL(access, PATH),
    CALL(readlink, PATH),
#endif
};
enum { CALL_COUNT = sizeof calls / sizeof *calls, ZERO_CHUNK_BYTES = 32 << 10 };

static const char* folder;  // absolute, and without links
static const char* fault;   // "error", "lasting error" or "kill"
static long fault_at;       // counted from 1; 0 for never
static int record;          // gets one line for each call
static int listener;
static sem_t listener_ready;

static void find_path(const struct Call* call, const __u64* arguments, char* path) {
  const char* name = "";
  if (call->target != DESCRIPTOR) {
    // NOLINTNEXTLINE(performance-no-int-to-ptr): the kernel reports each argument as an integer
    name = (const char*)arguments[call->target == PATH ? 0 : 1];
  }
  if (name == NULL) name = "";
  ssize_t size = 0;
  // NOLINTBEGIN(*.DeprecatedOrUnsafeBufferHandling): glibc has no snprintf_s
  if (*name != '/') {
    char link[32] = "/proc/self/cwd";
    const int base = call->target == PATH ? AT_FDCWD : (int)arguments[0];
    if (base != AT_FDCWD) snprintf(link, sizeof link, "/proc/self/fd/%d", base);
    size = readlink(link, path, PATH_MAX - 1);
    if (size < 0) size = 0;
  }
  snprintf(path + size, PATH_MAX - size, "%s%s", size > 0 && *name ? "/" : "", name);
  // NOLINTEND(*.DeprecatedOrUnsafeBufferHandling)
}

static struct seccomp_notif_resp respond(const struct seccomp_notif* request) {
  static long count;
  struct seccomp_notif_resp response = {request->id, .flags = SECCOMP_USER_NOTIF_FLAG_CONTINUE};
  const struct Call* call = calls;
  while (call->number != request->data.nr) ++call;
  char path[PATH_MAX];
  find_path(call, request->data.args, path);
  if (strncmp(path, folder, strlen(folder)) != 0) return response;

  ++count;
  const int fails = count == fault_at || (count > fault_at && !strcmp(fault, "lasting error"));
  const int creates = call->number == SYS_openat && (request->data.args[2] & O_CREAT);
  dprintf(record, "%s %s .%s\n", fails ? "failed" : "done", creates ? "create" : call->name,
          path + strlen(folder));
  if (fails && !strcmp(fault, "kill")) kill(getpid(), SIGKILL);
  // No test cuts the power, so a sync would only take time.
  if (fails || call->number == SYS_fsync || call->number == SYS_fdatasync) response.flags = 0;
  if (fails) response.error = -EIO;
  return response;
}

static void* supervise(void* unused) {
  sem_wait(&listener_ready);
  for (;;) {
    struct seccomp_notif request = {0};
    if (ioctl(listener, SECCOMP_IOCTL_NOTIF_RECV, &request) != 0) continue;
    struct seccomp_notif_resp response = respond(&request);
    ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, &response);
  }
  return unused;
}

#define LOAD(field) BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, field))
#define SKIP_UNLESS(test, value, count) BPF_JUMP(BPF_JMP | (test) | BPF_K, value, 0, count)
#define RETURN(action) BPF_STMT(BPF_RET | BPF_K, action)

static int install_filter(void) {
  // One loop fills a segment with thousands of chunks of zeros. Only its first two are numbered.
  struct sock_filter code[8 + 2 * CALL_COUNT + 1] = {LOAD(nr),
                                                     SKIP_UNLESS(BPF_JEQ, SYS_pwrite64, 5),
                                                     LOAD(args[2]),
                                                     SKIP_UNLESS(BPF_JEQ, ZERO_CHUNK_BYTES, 3),
                                                     LOAD(args[3]),
                                                     SKIP_UNLESS(BPF_JGE, 2 * ZERO_CHUNK_BYTES, 1),
                                                     RETURN(SECCOMP_RET_ALLOW),
                                                     LOAD(nr)};
  unsigned short size = 8;
  for (int i = 0; i < CALL_COUNT; ++i) {
    code[size++] = (struct sock_filter)SKIP_UNLESS(BPF_JEQ, calls[i].number, 1);
    code[size++] = (struct sock_filter)RETURN(SECCOMP_RET_USER_NOTIF);
  }
  code[size++] = (struct sock_filter)RETURN(SECCOMP_RET_ALLOW);
  const struct sock_fprog program = {size, code};
  prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
  return (int)syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_NEW_LISTENER,
                      &program);
}

static const char* required_variable(const char* name) {
  const char* value = getenv(name);
  if (value != NULL) return value;
  // NOLINTNEXTLINE(*.DeprecatedOrUnsafeBufferHandling): glibc has no fprintf_s
  fprintf(stderr, "failing_calls.c: %s is not set\n", name);
  _exit(125);
}

// The supervisor starts before the filter, so that its own calls pass. It must take no signals.
__attribute__((constructor)) static void start(void) {
  folder = required_variable("FAILING_CALLS_FOLDER");
  fault = required_variable("FAILING_CALLS_FAULT");
  fault_at = strtol(required_variable("FAILING_CALLS_AT"), NULL, 10);
  record = open(required_variable("FAILING_CALLS_RECORD"), O_WRONLY | O_CREAT | O_TRUNC, 0600);
  sem_init(&listener_ready, 0, 0);
  sigset_t all, before;
  sigfillset(&all);
  pthread_sigmask(SIG_SETMASK, &all, &before);
  pthread_t supervisor;
  pthread_create(&supervisor, NULL, supervise, NULL);
  pthread_sigmask(SIG_SETMASK, &before, NULL);
  listener = install_filter();
  if (listener < 0) {
    perror("failing_calls.c: cannot install a seccomp filter");
    _exit(125);
  }
  sem_post(&listener_ready);
}
