package coffer.node.index.row;

import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumAlgorithm;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The storage of checksums whose algorithm has no code in rows: SHA512, MD5 and the XXHASHes.
 * Readers of the first format take an unknown code for a damaged row and discard the whole replica,
 * so these checksums are stored by name where such readers ignore them: among the headers of an
 * object or upload, and in the value of a part's checksum.
 */
public final class NamedChecksums {
  /** A header name that no request can set on an object. */
  static final String HEADER = "x-coffer-checksum";

  private static final char SEPARATOR = ' ';

  private NamedChecksums() {}

  /** The headers to store for an object. */
  static Map<String, String> withChecksum(Map<String, String> headers, Optional<Checksum> of) {
    return of.isEmpty() || SharedCodecs.hasCode(of.get().algorithm())
        ? headers
        : with(
            headers, typed(of.get().algorithm(), of.get().type()) + SEPARATOR + of.get().value());
  }

  /** The headers to store for an upload. */
  static Map<String, String> withAlgorithm(
      Map<String, String> headers,
      Optional<ChecksumAlgorithm> algorithm,
      Optional<Checksum.Type> type) {
    return algorithm.isEmpty() || SharedCodecs.hasCode(algorithm.get())
        ? headers
        : with(headers, typed(algorithm.get(), type.orElse(Checksum.Type.COMPOSITE)));
  }

  private static String typed(ChecksumAlgorithm algorithm, Checksum.Type type) {
    return algorithm.name() + SEPARATOR + type.name();
  }

  private static Map<String, String> with(Map<String, String> headers, String text) {
    var all = new LinkedHashMap<>(headers);
    all.put(HEADER, text);
    return all;
  }

  /**
   * Removes the checksum from headers that were read. Its value is empty for an upload, and for an
   * object that an earlier release completed from one.
   */
  static Optional<Checksum> take(Map<String, String> headers) {
    if (!headers.containsKey(HEADER)) {
      return Optional.empty();
    }
    var text = headers.remove(HEADER);
    var fields = text.split(String.valueOf(SEPARATOR), -1);
    return Optional.of(
        new Checksum(algorithm(fields[0]), type(fields), fields.length > 2 ? fields[2] : ""));
  }

  private static Checksum.Type type(String[] fields) {
    return fields.length > 1 && fields[1].equals(Checksum.Type.FULL_OBJECT.name())
        ? Checksum.Type.FULL_OBJECT
        : Checksum.Type.COMPOSITE;
  }

  /** Whether commit 7904da4 has the algorithm. */
  public static boolean isInFirstRelease(ChecksumAlgorithm algorithm) {
    return SharedCodecs.hasCode(algorithm);
  }

  /** The same checksum for readers that may not have its algorithm; see {@link #named}. */
  public static Checksum coded(Checksum checksum) {
    return isInFirstRelease(checksum.algorithm())
        ? checksum
        : new Checksum(
            ChecksumAlgorithm.SHA256,
            Checksum.Type.COMPOSITE,
            typed(checksum.algorithm(), checksum.type()) + SEPARATOR + checksum.value());
  }

  /** Reverses {@link #coded}. */
  public static Checksum named(Checksum read) {
    if (read.value().indexOf(SEPARATOR) < 0) {
      return read;
    }
    var fields = read.value().split(String.valueOf(SEPARATOR), -1);
    return ChecksumAlgorithm.ofName(fields[0])
        .filter(algorithm -> fields.length == 3)
        .map(algorithm -> new Checksum(algorithm, type(fields), fields[2]))
        .orElse(read);
  }

  /** The stored value of a part's checksum. */
  static String partValue(Checksum checksum) {
    return checksum.algorithm().name() + SEPARATOR + checksum.value();
  }

  /** Decodes the result of {@link #partValue}; empty for an ordinary value. */
  static Optional<Checksum> ofPart(String value) {
    var separator = value.indexOf(SEPARATOR);
    return separator < 0
        ? Optional.empty()
        : Optional.of(
            new Checksum(
                algorithm(value.substring(0, separator)),
                Checksum.Type.FULL_OBJECT,
                value.substring(separator + 1)));
  }

  private static ChecksumAlgorithm algorithm(String name) {
    return ChecksumAlgorithm.ofName(name)
        .orElseThrow(() -> new CorruptRowException("unknown checksum algorithm"));
  }
}
