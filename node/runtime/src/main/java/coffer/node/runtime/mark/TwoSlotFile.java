package coffer.node.runtime.mark;

import coffer.node.runtime.DiskErrors;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file of a few numbers that are often replaced, in two slots written alternately, so that a torn
 * write leaves the other slot valid. A slot of {@value #SLOT_BYTES} bytes begins, big-endian:
 *
 * <pre>
 * version (u8, 1) | zero (7) | count (u64) | numbers (u64 each) | CRC32C of all before it (u32)
 * </pre>
 *
 * The valid slot with the higher count is current. Callers must not overlap, except in {@link
 * #force}.
 */
public final class TwoSlotFile implements AutoCloseable {
  public static final int SLOT_BYTES = 512;

  private static final Logger LOG = LoggerFactory.getLogger(TwoSlotFile.class);
  private static final int HEAD_BYTES = 2 * Long.BYTES;
  static final byte VERSION = 1;

  private final FileChannel file;
  private final int checkedBytes;
  private final ByteBuffer slot;
  private final long[] numbers;
  private long count;
  private boolean found;

  private TwoSlotFile(FileChannel file, int numbers) {
    this.file = file;
    this.checkedBytes = HEAD_BYTES + numbers * Long.BYTES;
    this.slot = ByteBuffer.allocate(checkedBytes + Integer.BYTES);
    this.numbers = new long[numbers];
  }

  /**
   * Opens the file, and creates it if there is none. On a read-only file system it can only be
   * read.
   *
   * @param numbers how many it stores
   */
  public static TwoSlotFile open(Path path, int numbers) throws IOException {
    var channel = channel(path);
    try {
      var file = new TwoSlotFile(channel, numbers);
      file.load();
      return file;
    } catch (IOException | RuntimeException failed) {
      channel.close();
      throw failed;
    }
  }

  private static FileChannel channel(Path path) throws IOException {
    try {
      return FileChannel.open(
          path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    } catch (IOException failed) {
      if (DiskErrors.isReadOnly(failed)) {
        return FileChannel.open(path);
      }
      throw failed;
    }
  }

  /**
   * As {@link #open}, but a file that is unreadable or has no valid slot is replaced by an empty
   * one. Writing a slot would not cure a bad sector, since the kernel must first read the rest of
   * its block.
   */
  public static TwoSlotFile openOrReplace(Path path, int numbers) throws IOException {
    if (Files.isRegularFile(path) && Files.size(path) > 0 && isDamaged(path, numbers)) {
      LOG.warn("{} is damaged, and begins anew: check the disk", path);
      Files.delete(path);
    }
    return open(path, numbers);
  }

  private static boolean isDamaged(Path path, int numbers) throws IOException {
    try (var file = open(path, numbers)) {
      return !file.found();
    } catch (AccessDeniedException | ClosedChannelException notDamage) {
      throw notDamage;
    } catch (IOException unreadable) {
      return true;
    }
  }

  /** The current numbers in the content of such a file; empty if no slot is valid. */
  public static Optional<long[]> numbersIn(byte[] content, int numbers) {
    return currentSlot(content, numbers)
        .map(
            slot -> {
              var found = new long[numbers];
              slot.position(HEAD_BYTES).asLongBuffer().get(found);
              return found;
            });
  }

  private static Optional<ByteBuffer> currentSlot(byte[] content, int numbers) {
    int checked = HEAD_BYTES + numbers * Long.BYTES;
    return Stream.of(SLOT_BYTES, 0)
        .filter(start -> start + checked + Integer.BYTES <= content.length)
        .map(start -> ByteBuffer.wrap(Arrays.copyOfRange(content, start, start + SLOT_BYTES)))
        .filter(slot -> slot.get(0) == VERSION && slot.getInt(checked) == checksum(slot, checked))
        .max(Comparator.comparingLong(slot -> slot.getLong(Long.BYTES)));
  }

  /** Whether the file had a valid slot when it was opened. */
  public boolean found() {
    return found;
  }

  /** Length of the file in bytes. */
  public long size() throws IOException {
    return file.size();
  }

  /** A number as last written; 0 before that. */
  public long number(int index) {
    return numbers[index];
  }

  /** Replaces the numbers; durable only after {@link #force}. */
  public void write(long... replacing) throws IOException {
    if (replacing.length != numbers.length) {
      throw new IllegalArgumentException("expected " + numbers.length + " numbers");
    }
    var next = count + 1;
    slot.clear();
    slot.putLong((long) VERSION << 56).putLong(next);
    for (var number : replacing) {
      slot.putLong(number);
    }
    slot.putInt(checksum(slot, checkedBytes)).flip();
    var start = (next & 1) * SLOT_BYTES;
    while (slot.hasRemaining()) {
      file.write(slot, start + slot.position());
    }
    count = next;
    System.arraycopy(replacing, 0, numbers, 0, numbers.length);
  }

  /** Writes both slots durably, unless they exist, so that the file's length no longer changes. */
  public void fill() throws IOException {
    if (count < 2) {
      while (count < 2) {
        write(numbers.clone());
      }
      force(true);
    }
  }

  /**
   * Syncs the file.
   *
   * @param length whether its length has changed, as with the first write of each slot
   */
  public void force(boolean length) throws IOException {
    file.force(length);
  }

  private void load() throws IOException {
    var content = ByteBuffer.allocate(2 * SLOT_BYTES);
    int length = Math.max(0, file.read(content, 0));
    var current = currentSlot(Arrays.copyOf(content.array(), length), numbers.length);
    if (current.isPresent()) {
      found = true;
      count = current.get().getLong(Long.BYTES);
      current.get().position(HEAD_BYTES).asLongBuffer().get(numbers);
    }
  }

  private static int checksum(ByteBuffer slot, int checkedBytes) {
    var crc = new CRC32C();
    crc.update(slot.array(), 0, checkedBytes);
    return (int) crc.getValue();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
