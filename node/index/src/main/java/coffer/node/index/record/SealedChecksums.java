package coffer.node.index.record;

import coffer.kms.envelope.ChecksumKey;
import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.checksum.ChecksumOfParts;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The sealing of checksums, and the checksum of an object from those of its streams. Pure
 * functions.
 *
 * <p>Each stream has its checksums sealed under its own key. The row of an object with such a
 * stream keeps only algorithm and type, so a change of its keys or its streams never has to seal it
 * anew.
 */
@NullMarked
public final class SealedChecksums {
  private SealedChecksums() {}

  /** Seals a checksum of a stream, unless it is sealed. */
  public static Checksum seal(ChecksumKey key, Checksum checksum) {
    return checksum.isSealed()
        ? checksum
        : checksum.withValue(seal(key, checksum.algorithm().name(), checksum.value()));
  }

  /** Seals a value in base64. The number of parts at the end of a composite checksum stays open. */
  public static String seal(ChecksumKey key, String name, String value) {
    return Checksum.SEALED + apply(key, name, value);
  }

  /** Opens a checksum, unless it is open. Empty if its value was dropped. */
  public static Optional<Checksum> open(ChecksumKey key, Checksum checksum) {
    if (checksum.value().equals(Checksum.SEALED)) {
      return Optional.empty();
    }
    return Optional.of(
        checksum.withValue(open(key, checksum.algorithm().name(), checksum.value())));
  }

  /** Reverses {@link #seal(ChecksumKey, String, String)}; an open value stays as it is. */
  public static String open(ChecksumKey key, String name, String value) {
    return value.startsWith(Checksum.SEALED)
        ? apply(key, name, value.substring(Checksum.SEALED.length()))
        : value;
  }

  private static String apply(ChecksumKey key, String name, String value) {
    int dash = value.indexOf('-');
    int end = dash < 0 ? value.length() : dash;
    var applied = key.apply(name, Base64.getDecoder().decode(value.substring(0, end)));
    return Base64.getEncoder().encodeToString(applied) + value.substring(end);
  }

  /** Only the algorithm and the type. */
  public static Checksum withoutValue(Checksum checksum) {
    return checksum.withValue(Checksum.SEALED);
  }

  /**
   * The checksum of the streams together: empty unless each has one by the algorithm, and {@link
   * #withoutValue} if any is sealed.
   *
   * @param type {@code FULL_OBJECT} for several streams only with a CRC
   */
  public static Optional<Checksum> ofAll(
      ChecksumAlgorithm algorithm, Checksum.Type type, List<Extent> streams) {
    var values = new ArrayList<String>(streams.size());
    for (var stream : streams) {
      stream
          .checksum()
          .filter(checksum -> checksum.algorithm() == algorithm)
          .ifPresent(checksum -> values.add(checksum.value()));
    }
    if (values.isEmpty() || values.size() < streams.size()) {
      return Optional.empty();
    }
    if (streams.stream().anyMatch(Extent::hasSealedChecksum)) {
      return Optional.of(new Checksum(algorithm, type, Checksum.SEALED));
    }
    var sum = ChecksumOfParts.of(algorithm, type);
    for (int at = 0; at < values.size(); at++) {
      sum = sum.plus(values.get(at), streams.get(at).plainLength());
    }
    return Optional.of(sum.checksum());
  }
}
