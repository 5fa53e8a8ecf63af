package coffer.http.s3.header;

import coffer.http.wire.RawTarget;
import coffer.store.text.PercentCoding;
import java.util.Optional;

/**
 * The parsed header {@code x-amz-copy-source}: a percent-encoded {@code bucket/key} with an
 * optional leading slash, optionally followed by {@code ?versionId=} and a version ID. The path is
 * decoded once, with {@code +} as a space, which older clients send. The version ID is separated
 * before decoding, so that encoded characters of a key are never taken for syntax.
 *
 * @param path the decoded {@code bucket/key}; may lack a key
 */
public record CopySourceHeader(String path, Optional<String> versionId) {
  public static final String NAME = "x-amz-copy-source";
  private static final String VERSION = "?versionId=";

  /**
   * Parses the header; fails like {@link PercentCoding#decode}, and with InvalidArgument for two
   * versions.
   */
  public static CopySourceHeader parse(String header) {
    var text = header.strip();
    var versionAt = text.lastIndexOf(VERSION);
    var version =
        versionAt < 0
            ? Optional.<String>empty()
            : Optional.of(text.substring(versionAt + VERSION.length()));
    var encoded = versionAt < 0 ? text : text.substring(0, versionAt);
    if (encoded.contains(VERSION)) {
      throw NumberParameters.invalid(NAME, header, "The source names two versions.");
    }
    var path = RawTarget.decode(encoded, true);
    return new CopySourceHeader(path.startsWith("/") ? path.substring(1) : path, version);
  }
}
