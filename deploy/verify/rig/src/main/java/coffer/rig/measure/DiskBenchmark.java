package coffer.rig.measure;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Random;

/** A benchmark of sequential writes with fsync to a new file. */
final class DiskBenchmark {
  private static final int BLOCK = 1 << 20;

  private DiskBenchmark() {}

  /**
   * @param mebibytes size of the file
   * @param forcedMebibytes interval of fsync, which is also called at the end
   * @return bytes per second
   */
  static double write(Path folder, int mebibytes, int forcedMebibytes) throws IOException {
    var file = Files.createTempFile(folder, "disk-speed", "");
    var block = new byte[BLOCK];
    new Random(1).nextBytes(block);
    long begun = System.nanoTime();
    try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      for (int written = 1; written <= mebibytes; written++) {
        var buffer = ByteBuffer.wrap(block);
        while (buffer.hasRemaining()) {
          channel.write(buffer);
        }
        if (written % forcedMebibytes == 0 || written == mebibytes) {
          channel.force(false);
        }
      }
    } finally {
      Files.delete(file);
    }
    return (double) mebibytes * BLOCK * 1e9 / (System.nanoTime() - begun);
  }
}
