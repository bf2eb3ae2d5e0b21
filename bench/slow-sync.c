/* Preloaded into a server: every sync takes 2 ms longer while the file named by SLOW_SYNC exists,
   and up to 5 ms longer, at random, while that of UNEVEN_SYNC does. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

static int is_on(const char *variable) {
  const char *marker = getenv(variable);
  return marker && access(marker, F_OK) == 0;
}

static void delay(void) {
  if (is_on("SLOW_SYNC")) usleep(2000);
  if (is_on("UNEVEN_SYNC")) usleep(random() % 5000);
}

int fsync(int file) {
  static int (*real)(int);
  if (!real) real = dlsym(RTLD_NEXT, "fsync");
  delay();
  return real(file);
}

int fdatasync(int file) {
  static int (*real)(int);
  if (!real) real = dlsym(RTLD_NEXT, "fdatasync");
  delay();
  return real(file);
}

static ssize_t write_at(int file, const void *bytes, size_t count, off64_t position) {
  static ssize_t (*real)(int, const void *, size_t, off64_t);
  if (!real) real = dlsym(RTLD_NEXT, "pwrite64");
  if (fcntl(file, F_GETFL) & O_DSYNC) delay();
  return real(file, bytes, count, position);
}

ssize_t pwrite(int file, const void *bytes, size_t count, off_t position) {
  return write_at(file, bytes, count, position);
}

ssize_t pwrite64(int file, const void *bytes, size_t count, off64_t position) {
  return write_at(file, bytes, count, position);
}
