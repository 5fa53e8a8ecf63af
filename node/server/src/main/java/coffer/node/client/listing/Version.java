package coffer.node.client.listing;

import coffer.store.object.ImportSource;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/**
 * An object, a version or a delete marker, as a listing shows it.
 *
 * @param id {@code null}, as a word, also in a bucket without versioning
 * @param etag without quotes; empty for a delete marker
 * @param state empty if the store's listings do not show it
 * @param metadata likewise; by names in lower case
 * @param sourceId in the target, the id of an imported object in its source
 * @param source in the target, the store that it was imported from, if that was recorded
 */
public record Version(
    String key,
    String id,
    boolean isMarker,
    boolean isLatest,
    Instant time,
    String etag,
    long size,
    Optional<State> state,
    Optional<Map<String, String>> metadata,
    Optional<String> sourceId,
    Optional<ImportSource> source) {
  public static final String NULL = "null";

  /** The order of listings: by the bytes of UTF-8, which is that of code points. */
  public static final Comparator<String> KEY_ORDER =
      (one, other) -> {
        int length = Math.min(one.length(), other.length());
        for (int at = 0; at < length; at++) {
          if (one.charAt(at) != other.charAt(at)) {
            return Integer.compare(one.codePointAt(at), other.codePointAt(at));
          }
        }
        return Integer.compare(one.length(), other.length());
      };

  /** A version without a recorded source. */
  public Version(
      String key,
      String id,
      boolean isMarker,
      boolean isLatest,
      Instant time,
      String etag,
      long size,
      Optional<State> state,
      Optional<Map<String, String>> metadata,
      Optional<String> sourceId) {
    this(
        key, id, isMarker, isLatest, time, etag, size, state, metadata, sourceId, Optional.empty());
  }

  /** How a message names it. */
  public String nameIn(String bucket) {
    return bucket + "/" + key + (isNull() ? "" : " version " + id);
  }

  public boolean isNull() {
    return id.equals(NULL);
  }

  /** Whether the other has the same kind, time, ETag and size. */
  public boolean looksLike(Version other) {
    return isMarker == other.isMarker
        && time.equals(other.time)
        && etag.equals(other.etag)
        && size == other.size;
  }

  public static String bareEtag(String etag) {
    return etag.replace("\"", "");
  }
}
