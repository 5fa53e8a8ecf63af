package coffer.store.checksum;

import java.time.Duration;
import java.util.List;

/**
 * The warm-up of checksums at start-up: computes digests until the just-in-time compiler has
 * compiled them. Before that, the JDK does not use the CPU's instructions for digests. Without the
 * warm-up, large bodies would be slow for some seconds, because the compiler counts calls, not
 * bytes.
 */
public final class DigestWarmup {
  /** Long enough to use all lanes of {@link Crc64Nvme}. */
  private static final int BYTES = 4096;

  private DigestWarmup() {}

  /**
   * Runs the warm-up, at most slightly longer than the limit.
   *
   * @return whether all rounds were completed within the limit
   */
  public static boolean run(int rounds, Duration limit) {
    long start = System.nanoTime();
    var bytes = new byte[BYTES];
    var longCrc = RunningChecksum.of(ChecksumAlgorithm.CRC64NVME);
    // It goes on with short pieces as it began.
    longCrc.update(new byte[Crc64Nvme.FOLDED_BYTES_MIN], 0, Crc64Nvme.FOLDED_BYTES_MIN);
    var digests =
        List.of(
            RunningChecksum.of(ChecksumAlgorithm.SHA256),
            RunningChecksum.md5(),
            RunningChecksum.of(ChecksumAlgorithm.CRC64NVME),
            longCrc);
    for (int round = 0; round < rounds; round++) {
      if (System.nanoTime() - start > limit.toNanos()) {
        return false;
      }
      for (var digest : digests) {
        digest.update(bytes, 0, bytes.length);
      }
    }
    return true;
  }
}
