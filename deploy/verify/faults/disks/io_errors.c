// A library for LD_PRELOAD that makes reads, writes or flushes fail with EIO, for the JVM and RocksDB alike.
// io_errors.py controls it through the file that IO_ERRORS names, which both map into memory.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <unistd.h>

#undef fread_unlocked

enum { BLOCK = 4096, PATH_BYTES = 4096, CURRENT_POSITION = -1 };
enum mode { OFF, READ, WRITE, FLUSH, TRACE };

static struct control {
  _Atomic int64_t mode, errors;
  // The block that cannot be read. It follows its file through renames and hard links.
  int64_t device, inode, offset;
  // For WRITE and FLUSH, a pattern of the files that fail. For TRACE, the file that lists all writes and flushes.
  char path[PATH_BYTES];
} unmapped, *control = &unmapped;

#define REAL(name) ({ static typeof(name) *real; real ? real : (real = dlsym(RTLD_NEXT, #name)); })

__attribute__((constructor)) static void map_control(void) {
  const char *file = getenv("IO_ERRORS");
  int fd = file ? open(file, O_RDWR) : -1;
  control = mmap(NULL, sizeof *control, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
  if (control == MAP_FAILED) {
    perror("cannot map the file in IO_ERRORS");
    _exit(2);
  }
  close(fd);
}

static int fail(void) {
  control->errors++;
  errno = EIO;
  return -1;
}

// Returns how many bytes of a range come before the bad block, which is all of them if the range does not touch it.
static size_t sound_bytes(int fd, off_t offset, size_t length) {
  struct stat file;
  if (control->mode != READ || fstat(fd, &file) != 0) return length;
  if ((int64_t) file.st_dev != control->device || (int64_t) file.st_ino != control->inode) return length;
  if (offset == CURRENT_POSITION) offset = lseek(fd, 0, SEEK_CUR);
  if (offset >= control->offset + BLOCK) return length;
  size_t before = offset < control->offset ? control->offset - offset : 0;
  return before < length ? before : length;
}

// As in the kernel, a read through the page cache ends before the bad block, and only the next read fails.
static bool read_fails(int fd, off_t offset, size_t *length) {
  size_t sound = sound_bytes(fd, offset, *length);
  if (sound == *length) return false;
  *length = sound;
  return sound == 0 || (fcntl(fd, F_GETFL) & O_DIRECT);
}

static bool operation_fails(enum mode operation, int fd) {
  enum mode mode = control->mode;
  if (mode != operation && mode != TRACE) return false;
  struct stat file;
  if (fstat(fd, &file) != 0 || !S_ISREG(file.st_mode)) return false;
  char link[32], path[PATH_BYTES] = "";
  snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
  if (readlink(link, path, sizeof path - 1) < 0) return false;
  if (mode == operation) return fnmatch(control->path, path, FNM_PATHNAME) == 0;
  int trace = open(control->path, O_WRONLY | O_APPEND);
  dprintf(trace, "%d %s\n", operation, path);
  close(trace);
  return false;
}

// A write to the bad block makes it readable again, as a disk then uses a spare sector.
static bool write_fails(int fd, off_t offset, size_t length) {
  if (sound_bytes(fd, offset, length) < length) control->mode = OFF;
  return operation_fails(WRITE, fd);
}

static size_t total_bytes(const struct iovec *buffers, int count) {
  size_t total = 0;
  for (int i = 0; i < count; i++) total += buffers[i].iov_len;
  return total;
}

ssize_t read(int fd, void *buffer, size_t length) {
  return read_fails(fd, CURRENT_POSITION, &length) ? fail() : REAL(read)(fd, buffer, length);
}

ssize_t pread(int fd, void *buffer, size_t length, off_t offset) {
  return read_fails(fd, offset, &length) ? fail() : REAL(pread)(fd, buffer, length, offset);
}

ssize_t readv(int fd, const struct iovec *buffers, int count) {
  size_t length = total_bytes(buffers, count);
  return sound_bytes(fd, CURRENT_POSITION, length) < length ? fail() : REAL(readv)(fd, buffers, count);
}

// RocksDB reads its manifest and logs with this function, whose own calls of read() cannot be intercepted.
size_t fread_unlocked(void *buffer, size_t size, size_t count, FILE *stream) {
  size_t sound = sound_bytes(fileno(stream), ftello(stream), size * count);
  if (sound == size * count) return REAL(fread_unlocked)(buffer, size, count, stream);
  size_t items = REAL(fread_unlocked)(buffer, size, sound / size, stream);
  stream->_flags |= _IO_ERR_SEEN;
  fail();
  return items;
}

ssize_t write(int fd, const void *buffer, size_t length) {
  return write_fails(fd, CURRENT_POSITION, length) ? fail() : REAL(write)(fd, buffer, length);
}

ssize_t pwrite(int fd, const void *buffer, size_t length, off_t offset) {
  return write_fails(fd, offset, length) ? fail() : REAL(pwrite)(fd, buffer, length, offset);
}

ssize_t writev(int fd, const struct iovec *buffers, int count) {
  return write_fails(fd, CURRENT_POSITION, total_bytes(buffers, count)) ? fail() : REAL(writev)(fd, buffers, count);
}

ssize_t sendfile(int to, int from, off_t *offset, size_t length) {
  if (read_fails(from, offset ? *offset : CURRENT_POSITION, &length) || write_fails(to, CURRENT_POSITION, length)) return fail();
  return REAL(sendfile)(to, from, offset, length);
}

ssize_t copy_file_range(int from, off_t *from_offset, int to, off_t *to_offset, size_t length, unsigned flags) {
  if (read_fails(from, from_offset ? *from_offset : CURRENT_POSITION, &length)) return fail();
  if (write_fails(to, to_offset ? *to_offset : CURRENT_POSITION, length)) return fail();
  return REAL(copy_file_range)(from, from_offset, to, to_offset, length, flags);
}

int fsync(int fd) {
  return operation_fails(FLUSH, fd) ? fail() : REAL(fsync)(fd);
}

int fdatasync(int fd) {
  return operation_fails(FLUSH, fd) ? fail() : REAL(fdatasync)(fd);
}

// RocksDB reserves space beyond the end of its files. On a tmpfs that only costs memory and time.
int fallocate(int fd, int mode, off_t offset, off_t length) {
  return mode == FALLOC_FL_KEEP_SIZE ? 0 : REAL(fallocate)(fd, mode, offset, length);
}

typeof(pread64) pread64 __attribute__((alias("pread")));
typeof(pwrite64) pwrite64 __attribute__((alias("pwrite")));
typeof(sendfile64) sendfile64 __attribute__((alias("sendfile")));
