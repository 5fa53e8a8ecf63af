package coffer.node.cli.doctor;

import coffer.node.storage.file.Inodes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;

/**
 * The facts about the disk of a folder.
 *
 * @param fileSystem for example {@code ext4}
 * @param flush the median time of a write of 4 KiB with its flush
 */
record DiskFacts(
    String fileSystem, long totalBytes, long usableBytes, Optional<Inodes> inodes, Duration flush) {
  private static final int WRITES_MAX = 200;
  private static final int WRITE_BYTES = 4096;
  private static final Duration MEASURED = Duration.ofSeconds(2);

  /** Measures the disk with a file in an existing folder, which is deleted again. */
  static DiskFacts measure(Path folder) throws IOException {
    var disk = Files.getFileStore(folder);
    return new DiskFacts(
        disk.type(),
        disk.getTotalSpace(),
        disk.getUsableSpace(),
        Inodes.await(folder),
        flush(folder));
  }

  private static Duration flush(Path folder) throws IOException {
    var file = Files.createTempFile(folder, "doctor", ".tmp");
    var times = new ArrayList<Duration>();
    try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      long begin = System.nanoTime();
      while (times.size() < WRITES_MAX && System.nanoTime() - begin < MEASURED.toNanos()) {
        long start = System.nanoTime();
        channel.write(ByteBuffer.allocate(WRITE_BYTES));
        channel.force(false);
        times.add(Duration.ofNanos(System.nanoTime() - start));
      }
    } finally {
      Files.delete(file);
    }
    times.sort(null);
    return times.get(times.size() / 2);
  }
}
