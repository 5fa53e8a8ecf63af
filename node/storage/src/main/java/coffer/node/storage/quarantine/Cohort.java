package coffer.node.storage.quarantine;

import coffer.node.peer.partition.Digest;
import coffer.node.storage.disk.LocalBlobs;
import java.util.List;

/**
 * Any number of unnamed blobs of one partition, remembered in a few bytes: they are those that were
 * written until some time, for as long as these have the same digest.
 *
 * @param newestMillis the latest time in their ids
 */
public record Cohort(Digest digest, long newestMillis) {
  public static Cohort of(List<String> blobs) {
    return new Cohort(
        blobs.stream().map(Digest::of).reduce(Digest.EMPTY, Digest::plus),
        blobs.stream().mapToLong(LocalBlobs::millisOf).max().orElse(0));
  }

  /** Its blobs, if they are all among these and no older one has joined them; otherwise none. */
  public List<String> intactAmong(List<String> blobs) {
    var old = blobs.stream().filter(blob -> LocalBlobs.millisOf(blob) <= newestMillis).toList();
    return of(old).equals(this) ? old : List.of();
  }
}
