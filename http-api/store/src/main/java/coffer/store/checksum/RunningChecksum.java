package coffer.store.checksum;

import com.dynatrace.hash4j.hashing.HashStream128;
import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.Hashing;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/** An incremental checksum. Not thread-safe. */
public sealed interface RunningChecksum {

  void update(byte[] bytes, int offset, int length);

  /** Completes the computation and returns the raw checksum, big-endian. */
  byte[] finish();

  /** Completes the computation and returns the checksum in base64, as in S3's headers. */
  default String finishBase64() {
    return Base64.getEncoder().encodeToString(finish());
  }

  static RunningChecksum of(ChecksumAlgorithm algorithm) {
    return switch (algorithm) {
      case CRC32 -> new Crc(new CRC32());
      case CRC32C -> new Crc(new CRC32C());
      case CRC64NVME -> new Crc64(new Crc64Nvme());
      case SHA1 -> digest("SHA-1");
      case SHA256 -> digest("SHA-256");
      case SHA512 -> digest("SHA-512");
      case MD5 -> md5();
      case XXHASH64 -> new XxHash64(Hashing.xxh64().hashStream());
      case XXHASH3 -> new XxHash64(Hashing.xxh3_64().hashStream());
      case XXHASH128 -> new XxHash128(Hashing.xxh3_128().hashStream());
    };
  }

  /** Creates an MD5 digest, which ETags and Content-MD5 also need. */
  static RunningChecksum md5() {
    return digest("MD5");
  }

  private static RunningChecksum digest(String algorithm) {
    return new Digest(Hashes.of(algorithm));
  }

  /** A CRC of the JDK. */
  record Crc(java.util.zip.Checksum running) implements RunningChecksum {
    @Override
    public void update(byte[] bytes, int offset, int length) {
      running.update(bytes, offset, length);
    }

    @Override
    public byte[] finish() {
      return ByteBuffer.allocate(4).putInt((int) running.getValue()).array();
    }
  }

  /** CRC-64/NVME. */
  record Crc64(Crc64Nvme running) implements RunningChecksum {
    @Override
    public void update(byte[] bytes, int offset, int length) {
      running.update(bytes, offset, length);
    }

    @Override
    public byte[] finish() {
      return ByteBuffer.allocate(8).putLong(running.value()).array();
    }
  }

  /** XXH64 or the 64-bit XXH3, without a seed. */
  record XxHash64(HashStream64 running) implements RunningChecksum {
    @Override
    public void update(byte[] bytes, int offset, int length) {
      running.putBytes(bytes, offset, length);
    }

    @Override
    public byte[] finish() {
      return ByteBuffer.allocate(8).putLong(running.getAsLong()).array();
    }
  }

  /** The 128-bit XXH3, without a seed. */
  record XxHash128(HashStream128 running) implements RunningChecksum {
    @Override
    public void update(byte[] bytes, int offset, int length) {
      running.putBytes(bytes, offset, length);
    }

    @Override
    public byte[] finish() {
      var hash = running.get();
      return ByteBuffer.allocate(16)
          .putLong(hash.getMostSignificantBits())
          .putLong(hash.getLeastSignificantBits())
          .array();
    }
  }

  /** A cryptographic hash. */
  record Digest(MessageDigest running) implements RunningChecksum {
    @Override
    public void update(byte[] bytes, int offset, int length) {
      running.update(bytes, offset, length);
    }

    @Override
    public byte[] finish() {
      return running.digest();
    }
  }
}
