package coffer.node.replication;

import coffer.node.client.listing.Version;
import coffer.store.event.Event;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects.ListedVersion;
import java.util.Optional;

/**
 * What is to be done about one version or delete marker. It is read again when its turn comes.
 *
 * @param bytes of the version
 * @param candidate what may be its replica in a store that is no Coffer
 */
record Task(
    Need need,
    String key,
    String versionId,
    boolean isMarker,
    long bytes,
    Optional<Version> candidate) {
  /** What is known of the destination. */
  enum Need {
    /** The version is new here. Nothing is to do if it is marked as completed by now. */
    CREATED,
    /** As {@link #CREATED}, for its tags. */
    CHANGED,
    /**
     * Its legal hold was set. That is sent even if it is marked as completed: see {@link
     * LockGuard}.
     */
    HOLD_CHANGED,
    /** The same for its retention. */
    RETENTION_CHANGED,
    /** A comparison has not found it there. */
    MISSING,
    /** A comparison has found it, perhaps with other tags or another lock. */
    STALE,
    /** It is there, but below something that is not newer. */
    HIDDEN,
    /** A delete marker that is needed only if the version before it had to be written. */
    FOLLOWS
  }

  static Task of(Event event) {
    var need =
        switch (event.type()) {
          case PUT_TAGS, DELETE_TAGS -> Need.CHANGED;
          case PUT_LEGAL_HOLD -> Need.HOLD_CHANGED;
          case PUT_RETENTION -> Need.RETENTION_CHANGED;
          default -> Need.CREATED;
        };
    return new Task(
        need,
        event.key(),
        event.versionId().orElse(Version.NULL),
        event.content().isEmpty(),
        event.content().map(Event.Content::size).orElse(0L),
        Optional.empty());
  }

  static Task of(Need need, ListedVersion version) {
    return new Task(
        need,
        version.key(),
        version.versionId(),
        version.object().isEmpty(),
        version.object().map(ObjectInfo::size).orElse(0L),
        Optional.empty());
  }

  Task with(Optional<Version> similar) {
    return new Task(need, key, versionId, isMarker, bytes, similar);
  }

  boolean isFromComparison() {
    return need != Need.CREATED && need != Need.CHANGED && !isAboutLock();
  }

  boolean isAboutState() {
    return need == Need.CHANGED || need == Need.STALE || isAboutLock();
  }

  boolean isAboutLock() {
    return need == Need.HOLD_CHANGED || need == Need.RETENTION_CHANGED;
  }
}
