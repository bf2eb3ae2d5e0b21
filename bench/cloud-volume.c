// cloud-volume FILE GIGABYTES MB/S: serves FILE from memory through FUSE, with the latency and operations of a default cloud volume (Amazon's gp3).
// Reads and writes share the limits, and complete in order of arrival. bench/neighbours puts a file system on it.
#define _GNU_SOURCE
#define FUSE_USE_VERSION 34
#include <fuse3/fuse_lowlevel.h>
#include <poll.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/param.h>
#include <sys/prctl.h>
#include <time.h>

enum {
  SECOND_NS = 1000000000,
  OPERATION_NS = SECOND_NS / 3000,
  OPERATION_BYTES = 256 << 10,
  LATENCY_NS = 800000,
  CREDIT_NS = 100000000,
  IN_FLIGHT_MAX = 1024,
};

struct transfer {
  fuse_req_t request;
  const char *result;  // NULL for a write
  size_t bytes;
  int64_t end_ns;
};

static struct transfer in_flight[IN_FLIGHT_MAX];
static size_t begun, ended, size, megabytes_per_s;
static char *content;

static int64_t now_ns(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec * SECOND_NS + time.tv_nsec;
}

static void begin(fuse_req_t request, const char *result, size_t bytes) {
  static int64_t bytes_paid_ns, operations_paid_ns;
  int64_t now = now_ns();
  bytes_paid_ns = MAX(bytes_paid_ns, now - CREDIT_NS) + bytes * 1000 / megabytes_per_s;
  operations_paid_ns = MAX(operations_paid_ns, now - CREDIT_NS) + howmany(bytes, OPERATION_BYTES) * OPERATION_NS;
  int64_t start_ns = MAX(now, MAX(bytes_paid_ns, operations_paid_ns));
  in_flight[begun++ % IN_FLIGHT_MAX] = (struct transfer){request, result, bytes, start_ns + LATENCY_NS};
}

// Returns the time until the next transfer ends.
static int64_t end_due(void) {
  for (; ended < begun; ended++) {
    struct transfer *next = &in_flight[ended % IN_FLIGHT_MAX];
    int64_t left_ns = next->end_ns - now_ns();
    if (left_ns > 0) return left_ns;
    if (next->result) fuse_reply_buf(next->request, next->result, next->bytes);
    else fuse_reply_write(next->request, next->bytes);
  }
  return SECOND_NS;
}

static void configure(void *data, struct fuse_conn_info *connection) {
  connection->max_background = IN_FLIGHT_MAX;
  connection->congestion_threshold = IN_FLIGHT_MAX;
}

static void describe(fuse_req_t request, fuse_ino_t inode, struct fuse_file_info *file) {
  struct stat attributes = {.st_ino = inode, .st_mode = S_IFREG | S_IRUSR | S_IWUSR, .st_nlink = 1, .st_size = size};
  fuse_reply_attr(request, &attributes, 86400);
}

static void load(fuse_req_t request, fuse_ino_t inode, size_t bytes, off_t position, struct fuse_file_info *file) {
  begin(request, content + position, bytes);
}

static void store(fuse_req_t request, fuse_ino_t inode, const char *data, size_t bytes, off_t position, struct fuse_file_info *file) {
  memcpy(content + position, data, bytes);
  begin(request, NULL, bytes);
}

int main(int argc, char **argv) {
  if (argc != 4 || (megabytes_per_s = atoi(argv[3])) == 0) return 2;
  size = (size_t)atoi(argv[2]) << 30;
  content = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_POPULATE, -1, 0);
  struct fuse_args options = FUSE_ARGS_INIT(1, argv);
  struct fuse_lowlevel_ops operations = {.init = configure, .getattr = describe, .read = load, .write = store};
  struct fuse_session *session = fuse_session_new(&options, &operations, sizeof operations, NULL);
  if (content == MAP_FAILED || !session || fuse_session_mount(session, argv[1])) return 1;
  prctl(PR_SET_TIMERSLACK, 1);
  for (struct fuse_buf message = {0}; !fuse_session_exited(session);) {
    int64_t wait_ns = end_due();
    struct pollfd kernel = {fuse_session_fd(session), begun - ended < IN_FLIGHT_MAX ? POLLIN : 0};
    struct timespec timeout = {wait_ns / SECOND_NS, wait_ns % SECOND_NS};
    if (ppoll(&kernel, 1, &timeout, NULL) > 0 && fuse_session_receive_buf(session, &message) > 0) fuse_session_process_buf(session, &message);
  }
  return 0;
}
