package coffer.simulation.machine;

import coffer.node.runtime.Folders;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * The writes to a drive that have not been flushed. They go to the real file at once, and this
 * remembers how to undo them. They outlast a killed process, but not a power cut.
 */
final class WriteCache {
  private static final int SECTOR_BYTES = 512;

  private final Map<Object, Inode> inodes = new LinkedHashMap<>();

  /** What a range of the file, and its size, were before a write. */
  private record Undo(long number, long from, long to, byte[] bytes, long size) {}

  /** A file that is open or has unflushed writes, under whichever name it has by now. */
  final class Inode {
    private final Object key;
    private final RandomAccessFile file;
    private final Deque<Undo> unflushed = new ArrayDeque<>();
    private long changes;
    private int users;

    private Inode(Object key, Path path) throws IOException {
      this.key = key;
      file = new RandomAccessFile(path.toFile(), "rw");
    }

    /** Call this before a range is written. */
    void beforeChange(long from, long to) throws IOException {
      long size = file.length();
      var bytes = new byte[Math.toIntExact(Math.max(0, Math.min(to, size) - from))];
      file.seek(from);
      file.readFully(bytes);
      unflushed.add(new Undo(++changes, from, to, bytes, size));
    }

    /** Notes that native code has appended all that follows this position. */
    void appendedFrom(long position) throws IOException {
      unflushed.add(new Undo(++changes, position, file.length(), new byte[0], position));
    }

    long changes() {
      return changes;
    }

    /** Makes the first so many {@link #changes} durable. */
    void flushed(long count) {
      unflushed.removeIf(undo -> undo.number() <= count);
    }

    void release() throws IOException {
      if (--users == 0 && unflushed.isEmpty()) {
        inodes.remove(key);
        file.close();
      }
    }

    /** Loses all changes, or only the later ones. Then the first lost write may be torn. */
    private void lose(RandomGenerator random) throws IOException {
      boolean all = random.nextBoolean();
      int kept = all ? 0 : random.nextInt(unflushed.size() + 1);
      while (unflushed.size() > kept) {
        var undo = unflushed.removeLast();
        long tear = undo.from();
        if (!all && unflushed.size() == kept && undo.to() <= file.length()) {
          long anywhere = undo.from() + (long) (random.nextDouble() * (undo.to() - undo.from()));
          tear = Math.max(tear, anywhere / SECTOR_BYTES * SECTOR_BYTES);
        }
        int written = (int) Math.min(tear - undo.from(), undo.bytes().length);
        file.seek(tear);
        file.write(undo.bytes(), written, undo.bytes().length - written);
        file.setLength(tear > undo.from() ? Math.max(tear, undo.size()) : undo.size());
      }
      file.close();
    }
  }

  /** Returns the state of an existing file, which the caller must release. */
  Inode acquire(Path file) throws IOException {
    var key = Folders.inodeOf(file);
    if (!inodes.containsKey(key)) {
      inodes.put(key, new Inode(key, file));
    }
    var inode = inodes.get(key);
    inode.users++;
    return inode;
  }

  /** Does what a power cut does. No file may be open. */
  void lose(RandomGenerator random) throws IOException {
    for (var inode : inodes.values()) {
      inode.lose(random);
    }
    inodes.clear();
  }
}
