package coffer.node.storage.journal;

import coffer.durable.DurableFile;
import coffer.node.runtime.DiskAccess;
import coffer.node.runtime.Folders;
import coffer.node.runtime.mark.Watermark;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A write-ahead log of records with a short header and a body. Threads that wait for durability
 * share syncs (group commit). A full file is followed by the next, and kept until it is retired.
 * Safe for use by several threads; blocks.
 *
 * <p>The folder holds {@link JournalFile}s and {@code watermark}, a {@link Watermark} of {@code
 * file number << 32 | offset}: the end of the last acknowledged record. An invalid record before it
 * is damaged and is skipped, while one after it was torn by a crash and ends its file.
 */
public final class Journal implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Journal.class);

  /** A visitor of the records found when the journal is opened, oldest first. */
  public interface Replay {
    /**
     * @param head the record's header
     */
    void record(Place place, ByteBuffer head) throws IOException;
  }

  /**
   * The limits of a journal.
   *
   * @param fileBytes size at which the next file is started
   * @param bodyBytesMax longest body
   * @param fileRecords number of records at which the next file is started
   */
  public record Limits(int fileBytes, int bodyBytesMax, int fileRecords) {}

  private final Path folder;
  private final DiskAccess access;
  private final Object folderInode;
  private final Limits limits;

  /** Null, like the current file, if the journal is open for reading. */
  private final @Nullable Watermark watermark;

  private final Runnable onFull;
  private final ByteBuffer buffer;

  /** All files, by number; records are appended to the last. */
  private final ConcurrentNavigableMap<Long, JournalFile> files = new ConcurrentSkipListMap<>();

  private final ReentrantLock flushing = new ReentrantLock();

  /** The files with unsynced records, including the current one. */
  private List<JournalFile> unflushed = new ArrayList<>();

  private @Nullable JournalFile current;
  private int currentRecords;
  private boolean failed;

  /** Files with lower numbers are deleted when they are retired, and not kept to be overwritten. */
  private volatile long reusableFrom;

  private Journal(
      Path folder, DiskAccess access, Limits limits, @Nullable Watermark watermark, Runnable onFull)
      throws IOException {
    this.folder = folder;
    this.access = access;
    this.folderInode = Folders.inodeOf(folder);
    this.limits = limits;
    this.watermark = watermark;
    this.onFull = onFull;
    this.buffer =
        ByteBuffer.allocateDirect(watermark == null ? 0 : recordBytesMax(limits.bodyBytesMax()));
  }

  /**
   * Opens the journal in {@code folder}, and creates it if there is none. The intact records of
   * existing files are replayed, and these files are no longer written to.
   *
   * @param mode with {@link OpenMode#RECOVER}, replayed records are not durable until the caller
   *     has copied them
   * @param after the next file gets a higher number than this
   * @param onFull called by an appending thread when a file has become full
   */
  public static Journal open(
      Path folder,
      DiskAccess access,
      Limits limits,
      OpenMode mode,
      long after,
      Replay replay,
      Runnable onFull)
      throws IOException {
    boolean writes = mode != OpenMode.READ;
    if (writes) {
      DurableFile.createFolders(folder);
    }
    var watermark = writes ? Watermark.open(folder.resolve("watermark")) : null;
    var journal = new Journal(folder, access, limits, watermark, onFull);
    try {
      // A number is never used twice, even if its file is lost: its records would count as flushed.
      long last = Math.max(after, watermark == null ? 0 : watermark.sequence() >>> 32);
      for (long number : numbers(folder)) {
        journal.replay(number, mode, replay);
        last = Math.max(last, number);
      }
      if (mode == OpenMode.RECOVER) {
        JournalFile.removeSpare(folder);
      }
      if (writes) {
        journal.begin(last + 1);
      }
      return journal;
    } catch (IOException | RuntimeException unopened) {
      journal.close();
      throw unopened;
    }
  }

  private void replay(long number, OpenMode mode, Replay replay) throws IOException {
    var file = JournalFile.reopen(folder, number, mode == OpenMode.WRITE);
    files.put(number, file);
    // Without a watermark, any record may have been acknowledged.
    long mark =
        watermark == null || watermark.sequence() == 0 ? Long.MAX_VALUE : watermark.sequence();
    int acknowledged = Math.clamp(mark - sequence(number, 0), 0, Integer.MAX_VALUE);
    boolean hasEnd = file.visit(limits.bodyBytesMax(), acknowledged, replay::record);
    // Whatever follows the end is lost when the file is retired, which an opening to read never
    // does.
    if (!hasEnd && mode != OpenMode.READ && file.continuesAtEnd()) {
      throw new UnreadRecordException(file.path(), file.end());
    }
    if (!hasEnd && file.end() < acknowledged && mark != Long.MAX_VALUE) {
      LOG.error(
          "{} is damaged from byte {} on; any chunks there are lost", file.path(), file.end());
    } else if (!hasEnd && !file.hadReadError()) {
      switch (mode) {
        case WRITE -> file.appendEnd(buffer);
        case RECOVER -> file.appendEndIfPossible(buffer);
        case READ -> {}
      }
    }
    if (mode == OpenMode.WRITE) {
      // Records that were replayed must also survive the next power cut.
      file.flush();
    }
  }

  private void begin(long number) throws IOException {
    var file = JournalFile.create(folder, number);
    files.put(number, file);
    unflushed.add(file);
    current = file;
    DurableFile.forceFolder(folder);
  }

  /**
   * Visits the head and the body of each intact record in a file that has left its journal.
   *
   * @throws DamagedJournalException before any visit, if a part of the file is unreadable
   */
  public static void readFile(Path path, Limits limits, BiConsumer<ByteBuffer, byte[]> visitor)
      throws IOException {
    try (var file =
        JournalFile.reopen(path.resolveSibling(""), JournalFile.numberOf(path), false)) {
      file.visit(limits.bodyBytesMax(), Integer.MAX_VALUE, (_, _) -> {});
      if (!file.hadReadError()) {
        file.visit(
            limits.bodyBytesMax(),
            Integer.MAX_VALUE,
            (place, head) ->
                visitor.accept(
                    head,
                    bytesOf(
                        Objects.requireNonNull(
                            file.checkedBody(place, ByteBuffer.allocate(place.recordBytes()))))));
      }
      if (file.hadReadError()) {
        throw new DamagedJournalException(path.getFileName() + " is unreadable");
      }
    }
  }

  private JournalFile current() {
    return Objects.requireNonNull(current, "the journal is open for reading");
  }

  private Watermark watermark() {
    return Objects.requireNonNull(watermark, "the journal is open for reading");
  }

  private static List<Long> numbers(Path folder) throws IOException {
    try (var paths = Files.list(folder)) {
      return paths.map(JournalFile::numberOf).filter(number -> number >= 0).sorted().toList();
    }
  }

  /** The number of the file that takes new records. */
  public synchronized long currentFile() {
    return current().number();
  }

  /** The number of records in that file. */
  public synchronized int currentRecords() {
    return currentRecords;
  }

  private static long sequence(long file, int offset) {
    return file << 32 | offset;
  }

  /**
   * Appends a record, which is durable only after {@link #flush}, and returns its position.
   *
   * @param head at most 255 bytes
   * @param body its first {@code length} bytes are consumed before this returns
   * @param placed receives the position before the file can be {@link #full}; must not block
   */
  public Place append(byte[] head, byte[] body, int length, Consumer<Place> placed)
      throws IOException {
    boolean full = false;
    Place place;
    synchronized (this) {
      if (failed) {
        throw new IOException("the journal has failed to sync");
      }
      var bytes = JournalFile.PREFIX_BYTES + head.length + length;
      if (current().end() + bytes + JournalFile.PREFIX_BYTES > limits.fileBytes()
          || currentRecords == limits.fileRecords()
          || isIdleAndDeleted()) {
        next();
        full = true;
      }
      place = current().append(buffer, head, body, length);
      currentRecords++;
      placed.accept(place);
    }
    if (full) {
      onFull.run();
    }
    return place;
  }

  /**
   * Continues in an empty file. Once the earlier files are retired, the folder has none of their
   * bytes. Call it from the thread that retires files.
   */
  public void startEmptyFile() throws IOException {
    synchronized (this) {
      if (failed) {
        throw new IOException("the journal has failed to sync");
      }
      JournalFile.removeSpare(folder);
      next();
      reusableFrom = current().number();
    }
    // A power cut can bring back a deleted file. Without its end record, it would hide the new one.
    flushing.lock();
    try {
      flushAll();
    } finally {
      flushing.unlock();
    }
  }

  /**
   * Continues in a new file if the current one was deleted, whose records last only while it is
   * open.
   */
  public void leaveDeletedFile() throws IOException {
    synchronized (this) {
      if (!isDeleted(current())) {
        return;
      }
      next();
    }
    onFull.run();
  }

  /** Whether a flush has failed. The journal then takes no more records. */
  public synchronized boolean hasFailed() {
    return failed;
  }

  /** The path of a file, if the disk has failed a read of it. */
  public Optional<Path> unreadableFile(long number) {
    return Optional.ofNullable(files.get(number))
        .filter(JournalFile::hadReadError)
        .map(JournalFile::path)
        .filter(path -> !Files.notExists(path));
  }

  /** Costs one stat for each flush at most. A busy journal relies on {@link #leaveDeletedFile}. */
  private boolean isIdleAndDeleted() {
    var file = current();
    return (file.end() == 0 || watermark().sequence() == sequence(file.number(), file.end()))
        && isDeleted(file);
  }

  /** False if the whole folder is gone or replaced, since another disk must get no new file. */
  private boolean isDeleted(JournalFile file) {
    try {
      return Files.notExists(file.path()) && folderInode.equals(Folders.inodeOf(folder));
    } catch (IOException gone) {
      return false;
    }
  }

  private void next() throws IOException {
    var next = JournalFile.create(folder, current().number() + 1);
    try {
      DurableFile.forceFolder(folder);
      current().appendEnd(buffer);
    } catch (IOException unwritten) {
      next.remove();
      throw unwritten;
    }
    files.put(next.number(), next);
    unflushed.add(next);
    current = next;
    currentRecords = 0;
  }

  /** Returns when the record, and all before it, are durable. */
  public void flush(Place place) throws IOException {
    if (isDurable(place)) {
      return;
    }
    flushing.lock();
    try {
      flushUnlessDurable(place);
    } finally {
      flushing.unlock();
    }
  }

  /**
   * As {@link #flush}, but returns at once when another thread is syncing, possibly without this
   * record.
   *
   * @return whether the record is durable
   */
  public boolean flushIfFree(Place place) throws IOException {
    if (isDurable(place)) {
      return true;
    }
    if (!flushing.tryLock()) {
      return false;
    }
    try {
      flushUnlessDurable(place);
      return true;
    } finally {
      flushing.unlock();
    }
  }

  /**
   * Whether the record's own file was flushed after it was written, or has been retired. This does
   * not use the watermark, by which {@link #flush} decides, and so can check that decision.
   */
  public boolean wasFlushed(Place place) {
    var file = files.get(place.file());
    return file == null || file.flushedEnd() >= place.end();
  }

  private boolean isDurable(Place place) {
    return watermark().sequence() >= sequence(place.file(), place.end());
  }

  /** The previous holder of the lock may have synced the record. */
  private void flushUnlessDurable(Place place) throws IOException {
    if (!isDurable(place)) {
      flushAll();
    }
  }

  private void flushAll() throws IOException {
    List<JournalFile> written;
    long end;
    synchronized (this) {
      if (failed) {
        throw new IOException("the journal has failed to sync");
      }
      written = unflushed;
      unflushed = new ArrayList<>(List.of(current()));
      end = sequence(current().number(), current().end());
    }
    try {
      access.beforeFlush();
      for (var file : written) {
        file.flush();
      }
      watermark().advance(end);
    } catch (IOException unflushable) {
      // After a failed fsync the disk's state is unknown, and a second fsync may wrongly succeed.
      synchronized (this) {
        failed = true;
      }
      throw unflushable;
    }
  }

  /**
   * Reads a record's body without verifying it; null when its file was removed.
   *
   * @param into has the length of the body, and is returned
   */
  public byte @Nullable [] read(Place place, byte[] into) throws IOException {
    var file = files.get(place.file());
    return file == null ? null : orRemoved(place, file.body(place, into));
  }

  /**
   * As {@link #read}, into a new array, after verifying the checksum.
   *
   * @throws DamagedJournalException when the record has changed
   */
  public byte @Nullable [] readChecked(Place place) throws IOException {
    var body = readChecked(place, ByteBuffer.allocate(place.recordBytes()));
    return body == null ? null : bytesOf(body);
  }

  private static byte[] bytesOf(ByteBuffer body) {
    var bytes = new byte[body.remaining()];
    body.get(bytes);
    return bytes;
  }

  /**
   * As {@link #readChecked(Place)}.
   *
   * @param into a buffer of at least {@link #recordBytesMax}, which is overwritten
   * @return the body, within that buffer
   */
  public @Nullable ByteBuffer readChecked(Place place, ByteBuffer into) throws IOException {
    var file = files.get(place.file());
    return file == null ? null : orRemoved(place, file.checkedBody(place, into));
  }

  /** The largest size of a record with a body of this length. */
  public static int recordBytesMax(int bodyBytes) {
    return JournalFile.PREFIX_BYTES + JournalFile.HEAD_BYTES_MAX + bodyBytes;
  }

  /**
   * A closed file that was not removed, for example because a thread was interrupted, is an error.
   */
  private <T> @Nullable T orRemoved(Place place, @Nullable T body) throws IOException {
    if (body == null && files.containsKey(place.file())) {
      throw new IOException("a journal file is closed");
    }
    return body;
  }

  /** The full files, oldest first. */
  public synchronized List<Long> full() {
    return List.copyOf(files.headMap(current().number()).keySet());
  }

  /** Releases a {@link #full} file. One such file is kept to be overwritten by a later one. */
  public void retire(long number) throws IOException {
    JournalFile file;
    // A sync in progress may include the file.
    flushing.lock();
    try {
      synchronized (this) {
        file = files.remove(number);
        unflushed.remove(file);
      }
    } finally {
      flushing.unlock();
    }
    if (file != null && (number < reusableFrom || file.hadReadError())) {
      file.remove();
    } else if (file != null) {
      file.retire();
    }
  }

  @Override
  public void close() throws IOException {
    for (var file : files.values()) {
      file.close();
    }
    if (watermark != null) {
      watermark.close();
    }
  }
}
