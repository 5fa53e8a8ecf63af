package coffer.bench.limit;

import coffer.store.checksum.Crc64Nvme;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.List;
import java.util.Random;
import java.util.zip.CRC32C;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The maximum speeds of this machine for the components of an encrypting object store. Measured on
 * one core with 64 KiB at a time unless noted; rates in bytes/s.
 *
 * @param cores number of cores available to the JVM
 * @param cipher the JDK's AES-256-GCM, with a new nonce for each message
 * @param crc64 this project's CRC-64/NVME
 * @param flushSeconds duration of an append of 4 KiB with fdatasync
 * @param flushed rate of appends of 1 MiB, each with fdatasync
 * @param roundTripSeconds round trip of a byte over loopback TCP
 * @param loopback rate of one TCP stream over loopback
 */
public record MachineSpeed(
    int cores,
    double cipher,
    double sha256,
    double md5,
    double crc32c,
    double crc64,
    double flushSeconds,
    double flushed,
    double roundTripSeconds,
    double loopback) {
  private static final int BYTES = 64 * 1024;
  private static final int TAG_BITS = 128;
  private static final int TAG_BYTES = TAG_BITS / 8;
  private static final int WARMUP_CALLS = 20_000;
  private static final int WARMUP_BYTES = 1024;
  private static final int SMALL_BYTES = 4 * 1024;
  private static final int LARGE_BYTES = 1 << 20;

  /** File size at which the test file is truncated. */
  private static final long FILE_BYTES_MAX = 256L << 20;

  /**
   * Measures this machine, which takes about 20 seconds, in CPU time for computations.
   *
   * @param folder on the disk to measure, for a temporary file
   */
  public static MachineSpeed measure(Path folder) throws IOException {
    try {
      return measured(folder);
    } catch (GeneralSecurityException missing) {
      throw new IllegalStateException(missing);
    }
  }

  /** A row of a table. */
  public record Row(String name, double value, String unit) {}

  /** Returns all results in readable units. */
  public List<Row> rows() {
    return List.of(
        new Row("cores", cores, ""),
        new Row("AES-256-GCM, 64 KiB, one core", cipher / 1e6, "MB/s"),
        new Row("SHA-256, 64 KiB, one core", sha256 / 1e6, "MB/s"),
        new Row("MD5, 64 KiB, one core", md5 / 1e6, "MB/s"),
        new Row("CRC-32C, 64 KiB, one core", crc32c / 1e6, "MB/s"),
        new Row("CRC-64/NVME, 64 KiB, one core", crc64 / 1e6, "MB/s"),
        new Row("write of 4 KiB and fdatasync", flushSeconds * 1e6, "µs"),
        new Row("writes of 1 MiB, each with fdatasync", flushed / 1e6, "MB/s"),
        new Row("loopback, round trip of a byte", roundTripSeconds * 1e6, "µs"),
        new Row("loopback, one stream", loopback / 1e6, "MB/s"));
  }

  private static MachineSpeed measured(Path folder) throws IOException, GeneralSecurityException {
    var bytes = new byte[BYTES];
    new Random(1).nextBytes(bytes);
    var crc32c = new CRC32C();
    var crc64 = new Crc64Nvme();
    try (var loopback = new Loopback()) {
      return new MachineSpeed(
          Runtime.getRuntime().availableProcessors(),
          BYTES * PeakRate.perCoreSecond(cipher(bytes)),
          BYTES * PeakRate.perCoreSecond(digest("SHA-256", bytes)),
          BYTES * PeakRate.perCoreSecond(digest("MD5", bytes)),
          BYTES * PeakRate.perCoreSecond(() -> crc32c.update(bytes, 0, BYTES)),
          BYTES * PeakRate.perCoreSecond(() -> crc64.update(bytes, 0, BYTES)),
          1 / flushes(folder, SMALL_BYTES),
          LARGE_BYTES * flushes(folder, LARGE_BYTES),
          1 / PeakRate.perSecond(loopback::roundTrip),
          Loopback.CHUNK_BYTES * PeakRate.perSecond(loopback::chunk));
    }
  }

  private static PeakRate.Step cipher(byte[] bytes) throws GeneralSecurityException {
    var cipher = Cipher.getInstance("AES/GCM/NoPadding");
    var key = new SecretKeySpec(new byte[32], "AES");
    var sealed = new byte[BYTES + TAG_BYTES];
    var nonce = ByteBuffer.allocate(12);
    // The JIT compiles after a number of calls, which large messages reach late: see CipherWarmup.
    for (int i = 0; i < WARMUP_CALLS; i++) {
      seal(cipher, key, nonce, bytes, WARMUP_BYTES, sealed);
    }
    return () -> seal(cipher, key, nonce, bytes, BYTES, sealed);
  }

  private static void seal(
      Cipher cipher, SecretKeySpec key, ByteBuffer nonce, byte[] bytes, int length, byte[] sealed)
      throws GeneralSecurityException {
    nonce.putLong(0, nonce.getLong(0) + 1);
    cipher.init(Cipher.ENCRYPT_MODE, key, new GCMParameterSpec(TAG_BITS, nonce.array()));
    cipher.doFinal(bytes, 0, length, sealed, 0);
  }

  private static PeakRate.Step digest(String algorithm, byte[] bytes)
      throws GeneralSecurityException {
    var digest = MessageDigest.getInstance(algorithm);
    return () -> digest.update(bytes, 0, BYTES);
  }

  private static double flushes(Path folder, int bytes)
      throws IOException, GeneralSecurityException {
    var file = Files.createTempFile(folder, "bench", ".flush");
    try (var channel =
        FileChannel.open(file, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
      var block = ByteBuffer.allocateDirect(bytes);
      return PeakRate.perSecond(
          () -> {
            if (channel.position() >= FILE_BYTES_MAX) {
              channel.truncate(0);
            }
            channel.write(block.clear());
            channel.force(false);
          });
    }
  }
}
