package coffer.http.s3.header;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.Headers;
import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.checksum.ChecksumMath;
import coffer.store.text.XmlWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The codec of checksums in headers and XML. See the AWS page "Checking object integrity for data
 * uploads in Amazon S3".
 */
public final class ChecksumHeaders {
  public static final String ALGORITHM = "x-amz-checksum-algorithm";
  public static final String TYPE = "x-amz-checksum-type";

  private static final Pattern COMPOSITE = Pattern.compile("(.+)-[1-9]\\d{0,4}");

  private ChecksumHeaders() {}

  /** The response headers for a checksum. */
  public static Map<String, String> headers(Optional<Checksum> checksum) {
    var headers = new LinkedHashMap<String, String>();
    checksum.ifPresent(
        value -> {
          headers.put(value.algorithm().header(), value.shown());
          headers.put(TYPE, value.type().name());
        });
    return headers;
  }

  /** Writes the checksum of a part, for example {@code <ChecksumCRC32>...</ChecksumCRC32>}. */
  public static void write(XmlWriter xml, Optional<Checksum> checksum) {
    checksum.ifPresent(value -> xml.text("Checksum" + value.algorithm().name(), value.shown()));
  }

  /** Writes the checksum of an object and its type. */
  public static void writeWithType(XmlWriter xml, Optional<Checksum> checksum) {
    write(xml, checksum);
    checksum.ifPresent(value -> xml.text("ChecksumType", value.type().name()));
  }

  /** Parses {@code x-amz-checksum-algorithm}. */
  public static Optional<ChecksumAlgorithm> algorithm(Headers headers) {
    return headers.first(ALGORITHM).map(ChecksumHeaders::algorithmNamed);
  }

  /** Parses {@code x-amz-checksum-type}. */
  public static Optional<Checksum.Type> type(Headers headers) {
    return headers
        .first(TYPE)
        .map(
            text -> {
              for (var type : Checksum.Type.values()) {
                if (type.name().equalsIgnoreCase(text)) {
                  return type;
                }
              }
              throw NumberParameters.invalid(
                  TYPE, text, "Value for x-amz-checksum-type header is invalid.");
            });
  }

  /** The checksum type of a new upload: the requested one or the algorithm's default. */
  public static Optional<Checksum.Type> uploadType(
      Optional<ChecksumAlgorithm> algorithm, Optional<Checksum.Type> asked) {
    if (algorithm.isEmpty()) {
      if (asked.isPresent()) {
        throw new S3Exception(
            S3Error.InvalidRequest,
            "The x-amz-checksum-type header can only be used with the x-amz-checksum-algorithm"
                + " header.");
      }
      return Optional.empty();
    }
    var type =
        asked.orElse(
            algorithm.get() == ChecksumAlgorithm.CRC64NVME
                ? Checksum.Type.FULL_OBJECT
                : Checksum.Type.COMPOSITE);
    var allowed =
        switch (type) {
          case FULL_OBJECT -> algorithm.get().isCombinable();
          case COMPOSITE -> algorithm.get() != ChecksumAlgorithm.CRC64NVME;
        };
    if (!allowed) {
      throw new S3Exception(
          S3Error.InvalidRequest,
          "The "
              + type
              + " checksum type cannot be used with the "
              + algorithm.get().wireName()
              + " checksum algorithm.");
    }
    return Optional.of(type);
  }

  /**
   * Parses {@code x-amz-checksum-<algorithm>} of CompleteMultipartUpload, the checksum of the whole
   * object.
   */
  public static Optional<Checksum> ofWhole(Headers headers, Optional<Checksum.Type> uploadType) {
    Optional<Checksum> found = Optional.empty();
    for (var algorithm : ChecksumAlgorithm.values()) {
      var value = headers.first(algorithm.header());
      if (value.isPresent()) {
        if (found.isPresent()) {
          throw new S3Exception(
              S3Error.InvalidRequest,
              "Expecting a single x-amz-checksum- header. Multiple checksum Types are not"
                  + " allowed.");
        }
        found = Optional.of(whole(algorithm, value.get(), uploadType));
      }
    }
    return found;
  }

  private static Checksum whole(
      ChecksumAlgorithm algorithm, String value, Optional<Checksum.Type> uploadType) {
    var match = COMPOSITE.matcher(value);
    var composite = match.matches();
    if (!ChecksumMath.isValid(algorithm, composite ? match.group(1) : value)) {
      throw new S3Exception(
          S3Error.InvalidRequest, "Value for " + algorithm.header() + " header is invalid.");
    }
    var type = composite ? Checksum.Type.COMPOSITE : uploadType.orElse(Checksum.Type.FULL_OBJECT);
    return new Checksum(algorithm, type, value);
  }

  /** Finds an algorithm by its name in the API; fails with InvalidRequest if it is unsupported. */
  static ChecksumAlgorithm algorithmNamed(String name) {
    return ChecksumAlgorithm.ofName(name)
        .orElseThrow(
            () ->
                new S3Exception(
                    S3Error.InvalidRequest,
                    "Checksum algorithm provided is unsupported. Please try again with any of the"
                        + " valid types: [CRC32, CRC32C, CRC64NVME, MD5, SHA1, SHA256, SHA512,"
                        + " XXHASH128, XXHASH3, XXHASH64]"));
  }
}
