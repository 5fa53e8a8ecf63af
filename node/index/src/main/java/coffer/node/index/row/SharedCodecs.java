package coffer.node.index.row;

import coffer.kms.envelope.SealedKey;
import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.encryption.SseAlgorithm;
import java.util.List;
import java.util.Optional;

/**
 * The codecs of fields that several kinds of rows share. A code on disk is the index in one of
 * these lists: never reorder them, only append.
 */
final class SharedCodecs {
  private static final ChecksumAlgorithm[] CHECKSUMS = {
    ChecksumAlgorithm.CRC32,
    ChecksumAlgorithm.CRC32C,
    ChecksumAlgorithm.CRC64NVME,
    ChecksumAlgorithm.SHA1,
    ChecksumAlgorithm.SHA256
  };
  private static final Checksum.Type[] CHECKSUM_TYPES = {
    Checksum.Type.FULL_OBJECT, Checksum.Type.COMPOSITE
  };
  private static final SseAlgorithm[] SSE = {
    SseAlgorithm.AES256, SseAlgorithm.AWS_KMS, SseAlgorithm.AWS_KMS_DSSE, SseAlgorithm.CUSTOMER
  };
  private static final SealedKey.Purpose[] PURPOSES = {
    SealedKey.Purpose.STORE,
    SealedKey.Purpose.BUCKET_KEY,
    SealedKey.Purpose.OBJECT_KEY,
    SealedKey.Purpose.DUAL_LAYER_KEY,
    SealedKey.Purpose.CUSTOMER_KEY
  };

  private SharedCodecs() {}

  static <E> int code(E[] values, E value) {
    var code = List.of(values).indexOf(value);
    if (code < 0) {
      throw new IllegalArgumentException("no code on disk for " + value);
    }
    return code;
  }

  static void checksumAlgorithm(RowWriter writer, ChecksumAlgorithm algorithm) {
    writer.octet(code(CHECKSUMS, algorithm));
  }

  static ChecksumAlgorithm checksumAlgorithm(RowReader reader) {
    return reader.oneOf(CHECKSUMS);
  }

  static void checksumType(RowWriter writer, Checksum.Type type) {
    writer.octet(code(CHECKSUM_TYPES, type));
  }

  static Checksum.Type checksumType(RowReader reader) {
    return reader.oneOf(CHECKSUM_TYPES);
  }

  /** Whether rows have a code for the algorithm; {@link NamedChecksums} stores the others. */
  static boolean hasCode(ChecksumAlgorithm algorithm) {
    return algorithm.compareTo(ChecksumAlgorithm.SHA256) <= 0;
  }

  static void checksum(RowWriter writer, Checksum checksum) {
    if (!hasCode(checksum.algorithm())) {
      checksumAlgorithm(writer, ChecksumAlgorithm.SHA256);
      checksumType(writer, Checksum.Type.COMPOSITE);
      writer.string(NamedChecksums.partValue(checksum));
      return;
    }
    checksumAlgorithm(writer, checksum.algorithm());
    checksumType(writer, checksum.type());
    writer.string(checksum.value());
  }

  static Checksum checksum(RowReader reader) {
    var read = new Checksum(checksumAlgorithm(reader), checksumType(reader), reader.string());
    return read.algorithm() == ChecksumAlgorithm.SHA256 && read.type() == Checksum.Type.COMPOSITE
        ? NamedChecksums.ofPart(read.value()).orElse(read)
        : read;
  }

  static void sse(RowWriter writer, SseAlgorithm algorithm) {
    writer.octet(code(SSE, algorithm));
  }

  static SseAlgorithm sse(RowReader reader) {
    return reader.oneOf(SSE);
  }

  static void encryption(RowWriter writer, ObjectEncryption encryption) {
    sse(writer, encryption.algorithm());
    writer.optional(encryption.kmsKeyArn(), writer::string);
    writer.flag(encryption.bucketKey()).strings(encryption.userContext());
    encryption.customerKeySeal().ifPresent(writer::string);
  }

  static ObjectEncryption encryption(RowReader reader) {
    var algorithm = sse(reader);
    var keyArn = reader.optional(reader::string);
    if (keyArn.isPresent() != algorithm.usesKms()) {
      throw new CorruptRowException("a KMS key that does not match the algorithm");
    }
    try {
      return new ObjectEncryption(
          algorithm,
          keyArn,
          reader.flag(),
          reader.strings(),
          algorithm == SseAlgorithm.CUSTOMER ? Optional.of(reader.string()) : Optional.empty());
    } catch (IllegalArgumentException invalid) {
      throw new CorruptRowException("an impossible encryption");
    }
  }

  static void sealedKey(RowWriter writer, SealedKey key) {
    writer.octet(code(PURPOSES, key.purpose())).string(key.keyArn());
    writer.strings(key.context()).bytes(key.blob());
  }

  static SealedKey sealedKey(RowReader reader) {
    return new SealedKey(reader.oneOf(PURPOSES), reader.string(), reader.strings(), reader.bytes());
  }

  /** Needed since records compare arrays by identity. */
  static boolean same(SealedKey one, SealedKey other) {
    return one == other || one.sameAs(other);
  }
}
