package coffer.store.object;

import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.checksum.ChecksumMath;
import java.util.List;
import java.util.Optional;

/** The check of the checksum that a completion gives for the whole object. */
public final class WholeChecksum {
  private WholeChecksum() {}

  /**
   * Fails with BadDigest if the checksum is false.
   *
   * @param ofUpload the algorithm with which the upload was created
   * @param ofObject the checksum that the object gets
   */
  public static void require(
      Checksum given,
      Optional<ChecksumAlgorithm> ofUpload,
      Optional<Checksum> ofObject,
      List<PartChecksums> parts) {
    var own = ofObject.filter(checksum -> checksum.algorithm() == given.algorithm());
    var value = bare(given.value());
    boolean counted = !value.equals(given.value());
    boolean matches =
        own.map(checksum -> bare(checksum.value()).equals(value))
            .orElseGet(
                () -> ofUpload.isEmpty() && mayFollow(given.algorithm(), value, counted, parts));
    if (!matches || (counted && !given.value().equals(value + "-" + parts.size()))) {
      throw new StoreException(
          Failure.CHECKSUM_MISMATCH,
          "The %s you specified did not match the calculated checksum."
              .formatted(given.algorithm().wireName()));
    }
  }

  /**
   * Judges a value by an algorithm that the upload did not announce, which may be composite or of
   * all the data. S3 accepts any; here it is refused if the parts prove it false. They cannot for a
   * hash of the data of several parts.
   *
   * @param composite whether the value is known to be composite
   */
  private static boolean mayFollow(
      ChecksumAlgorithm algorithm, String value, boolean composite, List<PartChecksums> parts) {
    var values = parts.stream().flatMap(part -> part.by(algorithm).stream()).toList();
    if (values.size() < parts.size()
        || bare(ChecksumMath.composite(algorithm, values)).equals(value)) {
      return true;
    }
    if (parts.size() > 1 && !algorithm.isCombinable()) {
      return !composite;
    }
    var ofData = values.getFirst();
    for (int at = 1; at < values.size(); at++) {
      ofData = ChecksumMath.combine(algorithm, ofData, values.get(at), parts.get(at).size());
    }
    return ofData.equals(value);
  }

  /** Clients may leave out the number of parts at the end of a composite checksum. */
  private static String bare(String value) {
    int dash = value.indexOf('-');
    return dash < 0 ? value : value.substring(0, dash);
  }
}
