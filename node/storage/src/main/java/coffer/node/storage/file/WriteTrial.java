package coffer.node.storage.file;

import coffer.durable.DurableFile;
import coffer.stage.Reason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The measurement of which {@link WriteMode} a disk prefers. Direct writes save the kernel a copy,
 * and the memory for it; some virtual disks take half as much by them. The result is kept in the
 * file {@code write-mode}, which operators may edit or delete.
 */
public final class WriteTrial {
  private static final Logger LOG = LoggerFactory.getLogger(WriteTrial.class);
  private static final String RESULT = "write-mode";
  private static final String FILE = "write-trial";
  private static final int BYTES = 2 << 20;
  private static final int ALIGNED_BYTES = BlockBuffers.BLOCK_BYTES;
  private static final long NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(2_000);

  /** Direct writes are chosen once they have kept up in so many pairs of writes. */
  private static final int KEPT_UP = 4;

  /** The page cache is chosen if they fall behind in so many first. */
  private static final int BEHIND = 8;

  /**
   * How many times as long a direct write may take. The trial flatters the page cache, which gets
   * the memory of the file before; under load, new memory costs it a third of a node's CPU time.
   */
  private static final double HANDICAP = 1.5;

  private WriteTrial() {}

  /**
   * Returns the known result, or measures for 2 s at most and keeps the result. On a machine that
   * is too busy for that, the next start measures again.
   */
  public static WriteMode of(Path folder) {
    var result = folder.resolve(RESULT);
    try {
      if (!WriteMode.fitsBlocksOf(folder)) {
        return WriteMode.CACHED;
      }
      if (Files.exists(result)) {
        var known = Files.readString(result).strip();
        return known.equals(word(WriteMode.DIRECT)) && takesDirectWrites(folder.resolve(FILE))
            ? WriteMode.DIRECT
            : WriteMode.CACHED;
      }
      var found = measure(folder.resolve(FILE));
      if (found.isPresent()) {
        var text = word(found.get()) + "\n";
        DurableFile.replace(result, text.getBytes(StandardCharsets.US_ASCII));
      }
      return found.orElse(WriteMode.CACHED);
    } catch (IOException failed) {
      LOG.info("cannot measure the disk of {}: {}", folder, Reason.of(failed));
      return WriteMode.CACHED;
    }
  }

  /** The folder may have been moved to another disk since. */
  private static boolean takesDirectWrites(Path file) throws IOException {
    Files.deleteIfExists(file);
    Files.createFile(file);
    try (var channel = WriteMode.DIRECT.open(file)) {
      return channel.write(block(ALIGNED_BYTES)) == ALIGNED_BYTES;
    } catch (IOException | UnsupportedOperationException refused) {
      LOG.info("the disk does not support direct writes: {}", Reason.of(refused));
      return false;
    } finally {
      Files.deleteIfExists(file);
    }
  }

  private static ByteBuffer block(int bytes) {
    var block = ByteBuffer.allocateDirect(bytes + ALIGNED_BYTES).alignedSlice(ALIGNED_BYTES);
    return block.slice(0, bytes);
  }

  private static String word(WriteMode mode) {
    return mode.name().toLowerCase(Locale.ROOT);
  }

  private static Optional<WriteMode> measure(Path file) throws IOException {
    var block = block(BYTES);
    var slowdowns = new ArrayList<Double>();
    long since = System.nanoTime();
    try {
      while (choose(slowdowns).isEmpty() && System.nanoTime() - since <= NANOS_MAX) {
        double cached = nanos(file, WriteMode.CACHED, block);
        slowdowns.add(nanos(file, WriteMode.DIRECT, block) / cached);
      }
      return choose(slowdowns);
    } catch (IOException | UnsupportedOperationException refused) {
      LOG.info("the disk does not support direct writes: {}", Reason.of(refused));
      return Optional.of(WriteMode.CACHED);
    } finally {
      Files.deleteIfExists(file);
    }
  }

  /**
   * Lets the pairs of writes vote, so that no single one decides: a start is busy, and its drives
   * may share a disk. Empty while more pairs are needed.
   *
   * @param slowdowns for each pair, how many times as long the direct write took
   */
  static Optional<WriteMode> choose(List<Double> slowdowns) {
    long keptUp = slowdowns.stream().filter(times -> times <= HANDICAP).count();
    if (keptUp >= KEPT_UP) {
      return Optional.of(WriteMode.DIRECT);
    }
    return slowdowns.size() - keptUp >= BEHIND ? Optional.of(WriteMode.CACHED) : Optional.empty();
  }

  private static long nanos(Path file, WriteMode mode, ByteBuffer block) throws IOException {
    Files.deleteIfExists(file);
    Files.createFile(file);
    long since = System.nanoTime();
    try (var channel = mode.open(file)) {
      block.clear();
      while (block.hasRemaining()) {
        channel.write(block, block.position());
      }
      channel.force(false);
    }
    return System.nanoTime() - since;
  }
}
