package coffer.store.object;

import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumAlgorithm;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The checksums of an uploaded part, with which those in a completion are compared.
 *
 * @param size in bytes
 * @param own the one from which the object's checksum is computed
 * @param others see {@link Body#otherChecksums}; empty also if an earlier release stored the part
 */
public record PartChecksums(long size, Optional<Checksum> own, List<Checksum> others) {
  public PartChecksums {
    others = List.copyOf(others);
  }

  /** The value by an algorithm, if it is known. */
  Optional<String> by(ChecksumAlgorithm algorithm) {
    return Stream.concat(own.stream(), others.stream())
        .filter(checksum -> checksum.algorithm() == algorithm)
        .map(Checksum::value)
        .findFirst();
  }

  /**
   * Whether a completion may list the part with this checksum. Earlier releases verified the
   * checksum that a client sent for an upload without an algorithm, but did not keep it: such a
   * part is given the benefit of the doubt.
   *
   * @param ofUpload the algorithm with which the upload was created
   */
  public boolean match(Checksum listed, Optional<ChecksumAlgorithm> ofUpload) {
    return by(listed.algorithm())
        .map(listed.value()::equals)
        .orElse(ofUpload.isEmpty() && others.isEmpty());
  }
}
