package coffer.node.repair;

import coffer.node.blob.disk.LocalBlobs;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The detection of blobs left behind by writes that were never committed. Since every new blob is
 * unreferenced until its commit, and a long upload for hours, a blob counts as left behind only if
 * its id is older than the grace for commits, and it was closed and unreferenced for all of that
 * time.
 */
final class UnreferencedBlobs {
  private final Duration grace;
  private final Map<String, Instant> since = new HashMap<>();

  UnreferencedBlobs(Duration grace) {
    this.grace = grace;
  }

  /**
   * The blobs that no write can still commit.
   *
   * @param unknown all blobs that no row refers to
   * @param open whether a blob is being written
   */
  Set<String> leftBehind(Set<String> unknown, Predicate<String> open, Instant now) {
    since.keySet().retainAll(unknown);
    var leftBehind = new HashSet<String>();
    for (var blob : unknown) {
      if (open.test(blob)) {
        since.remove(blob);
        continue;
      }
      var first = since.putIfAbsent(blob, now);
      boolean seenLong = first != null && !now.isBefore(first.plus(grace));
      boolean old = !now.isBefore(Instant.ofEpochMilli(LocalBlobs.millisOf(blob)).plus(grace));
      if (seenLong && old) {
        leftBehind.add(blob);
      }
    }
    return leftBehind;
  }

  /** Whether other blobs than those left behind are waiting for their grace to end. */
  boolean waiting(Set<String> leftBehind) {
    return since.size() > leftBehind.size();
  }
}
