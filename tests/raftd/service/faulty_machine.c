// Loaded before the C library, this gives one process a clock that can be set and a disk whose
// syncs can fail. faulty_machine.py turns the knobs, through a file that both have mapped.

#define _GNU_SOURCE
#include <arpa/inet.h>
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/futex.h>
#include <signal.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

static volatile struct {
  int64_t seconds_ahead;
  int64_t next_sync_fails;
  int64_t syncs_to_live;
  int64_t sync_delay_ms;
} untouched, *knobs = &untouched;

__attribute__((constructor)) static void map_knobs(void) {
  const int file = open(getenv("FAULTY_MACHINE"), O_RDWR);
  knobs = mmap(NULL, sizeof *knobs, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  if (knobs == MAP_FAILED) abort();
  close(file);
}

#define FIND_REAL(name)          \
  static __typeof__(name)* real; \
  if (!real) real = dlsym(RTLD_NEXT, #name)

static int is_segment(int file) {
  char link[32], name[4096] = "";
  snprintf(link, sizeof link, "/proc/self/fd/%d", file);
  return readlink(link, name, sizeof name - 1) > 0 && strstr(name, ".wal");
}

static void count_sync(void) {
  if (knobs->syncs_to_live > 0 && --knobs->syncs_to_live == 0) raise(SIGKILL);
}

int fsync(int file) {
  FIND_REAL(fsync);
  count_sync();
  return real(file);
}

// Only once: a program that tried again would be told that all is well.
int fdatasync(int file) {
  FIND_REAL(fdatasync);
  count_sync();
  if (knobs->sync_delay_ms > 0) usleep(knobs->sync_delay_ms * 1000);
  if (!knobs->next_sync_fails || !is_segment(file)) return real(file);
  knobs->next_sync_fails = 0;
  errno = EIO;
  return -1;
}

// It calls from an address of its own, by which tests/raftd/processes/network.py knows it.
int connect(int socket, __CONST_SOCKADDR_ARG to, socklen_t size) {
  FIND_REAL(connect);
  const char* const address = getenv("CALLS_FROM");
  if (address) {
    struct sockaddr_in four = {.sin_family = AF_INET, .sin_addr = {inet_addr(address)}};
    struct sockaddr_in6 six = {.sin6_family = AF_INET6,
                               .sin6_addr.s6_addr32 = {0, 0, htonl(0xffff), inet_addr(address)}};
    if (bind(socket, &four, sizeof four) != 0) bind(socket, &six, sizeof six);
  }
  return real(socket, to, size);
}

int clock_gettime(clockid_t which, struct timespec* now) {
  // dlsym() may free memory, and ASan's allocator then reads the clock. That call must not
  // enter dlsym() again.
  static __thread volatile int in_dlsym __attribute__((tls_model("initial-exec")));
  if (in_dlsym) {
    *now = (struct timespec){0};
    return 0;
  }
  in_dlsym = 1;
  FIND_REAL(clock_gettime);
  in_dlsym = 0;
  const int result = real(which, now);
  if (which == CLOCK_REALTIME) now->tv_sec += knobs->seconds_ahead;
  return result;
}

int gettimeofday(struct timeval* now, void* zone) {
  FIND_REAL(gettimeofday);
  const int result = real(now, zone);
  now->tv_sec += knobs->seconds_ahead;
  return result;
}

// gRPC's threads sleep until a time of day, and the kernel still has the true one. A sleep that has
// begun before a jump keeps its length, which on a real machine it would not.
long syscall(long number, ...) {
  FIND_REAL(syscall);
  long with[6];
  va_list arguments;
  va_start(arguments, number);
  for (int i = 0; i < 6; ++i) with[i] = va_arg(arguments, long);
  va_end(arguments);
  struct timespec until;
  if (number == SYS_futex && (with[1] & FUTEX_CLOCK_REALTIME) && with[3]) {
    until = *(struct timespec*)with[3];
    until.tv_sec -= knobs->seconds_ahead;
    if (until.tv_sec < 0) until.tv_sec = 0;  // a deadline long past must stay valid
    with[3] = (long)&until;
  }
  return real(number, with[0], with[1], with[2], with[3], with[4], with[5]);
}
