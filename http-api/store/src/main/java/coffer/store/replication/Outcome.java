package coffer.store.replication;

import coffer.store.event.ReplicationFailure;
import coffer.store.lock.ObjectLock;
import coffer.store.object.ObjectInfo;
import coffer.store.object.TagSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * How the sending of a version or delete marker to one destination has ended.
 *
 * @param versionId as in the API, so it may be the word {@code null}
 * @param sent the {@link #fingerprint} of the version as it was sent; empty for a delete marker
 * @param failure empty if the destination has it
 * @param named the {@link Destination#name names} of all destinations in the sender's rules
 * @param replica empty unless the destination has given the version an id of its own
 */
public record Outcome(
    String key,
    String versionId,
    String sent,
    Destination destination,
    Optional<ReplicationFailure> failure,
    List<String> named,
    Optional<Replica> replica) {
  public Outcome {
    named = List.copyOf(named);
  }

  public static Outcome of(
      ObjectInfo sent,
      Destination destination,
      Optional<ReplicationFailure> failure,
      List<String> named) {
    return new Outcome(
        sent.key(),
        sent.versionId().orElse("null"),
        fingerprint(sent),
        destination,
        failure,
        named,
        Optional.empty());
  }

  public static Outcome ofMarker(
      String key,
      String versionId,
      Destination destination,
      Optional<ReplicationFailure> failure,
      List<String> named) {
    return new Outcome(key, versionId, "", destination, failure, named, Optional.empty());
  }

  public Outcome with(Optional<Replica> made) {
    return new Outcome(key, versionId, sent, destination, failure, named, made);
  }

  /** Whether it is about this version, whose tags and lock may have changed since. */
  public boolean isOf(ObjectInfo version) {
    return sent.startsWith(identity(version));
  }

  private static String identity(ObjectInfo version) {
    return version.lastModified().toEpochMilli() + " " + version.etag() + " ";
  }

  public ReplicationStatus status() {
    return failure.isPresent() ? ReplicationStatus.FAILED : ReplicationStatus.COMPLETED;
  }

  /**
   * Whether the outcome is about what the store has now under the key and version id.
   *
   * @param version empty for a delete marker
   */
  public boolean describes(Optional<ObjectInfo> version) {
    return version.map(Outcome::fingerprint).orElse("").equals(sent);
  }

  /** All that replication sends and that can change under one version id. */
  private static String fingerprint(ObjectInfo version) {
    var changing = new TreeMap<>(version.headers());
    changing
        .keySet()
        .removeIf(name -> !name.equals(TagSet.HEADER) && !name.startsWith(ObjectLock.PREFIX));
    return identity(version) + changing;
  }
}
