package coffer.store.object;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * The store from which an import wrote a version. It is kept among the version's headers, with a
 * checksum of the tags that the version arrived with.
 *
 * @param hasOriginalTags whether the version still has those tags
 */
public record ImportSource(String name, boolean hasOriginalTags) {
  public static final String HEADER = "x-coffer-imported-from";

  /** A name also fits into the value of a tag. */
  public static final Pattern NAME = Pattern.compile("[\\w.:-]{1,256}");

  /** The value of {@link #HEADER} for a new version with these headers. */
  public static String header(String name, Map<String, String> headers) {
    var checksum = new CRC32();
    checksum.update(headers.getOrDefault(TagSet.HEADER, "").getBytes(StandardCharsets.UTF_8));
    return name + " " + Long.toHexString(checksum.getValue());
  }

  /** Empty for versions of clients, for replicas, and for what release 0.3.0 imported. */
  public static Optional<ImportSource> of(Map<String, String> headers) {
    var stored = headers.get(HEADER);
    // Release 0.3.0 passed this header on to a copy, but not the old version id.
    if (stored == null || !headers.containsKey(Provenance.SOURCE_VERSION)) {
      return Optional.empty();
    }
    var name = stored.split(" ", 2)[0];
    return Optional.of(new ImportSource(name, stored.equals(header(name, headers))));
  }
}
