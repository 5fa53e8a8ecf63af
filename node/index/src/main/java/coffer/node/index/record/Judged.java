package coffer.node.index.record;

import java.time.Instant;
import java.util.Optional;

/**
 * The identity of an object, version or delete marker that a lifecycle rule matched. If any of it
 * has changed by the time of the deletion, nothing is deleted.
 *
 * @param bucketVersion of the bucket's configuration with the rule
 * @param made when it was written, to the millisecond
 * @param tags as stored; empty for none
 * @param stream the id of its first stream, unique to the write; empty for none
 * @param latest the key's latest version at that time, see {@link #latest}; empty when the deletion
 *     names no version id. Versions may have been added above it, unless it is the one to delete
 */
public record Judged(long bucketVersion, Instant made, String tags, String stream, String latest) {

  /**
   * Identifies a version, also one whose id is {@code null}, which several versions may have had in
   * turn.
   */
  public static String latest(String versionId, Instant made) {
    return versionId + " " + made.toEpochMilli();
  }

  /** The version id in {@link #latest()}. */
  public Optional<String> latestId() {
    int end = latest.indexOf(' ');
    return end < 0 ? Optional.empty() : Optional.of(latest.substring(0, end));
  }
}
