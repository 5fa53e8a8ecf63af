package coffer.node.replication;

import coffer.node.client.RemoteFailure;
import coffer.node.client.copy.CopyHeaders;
import coffer.node.client.listing.State;
import coffer.node.client.listing.Version;
import coffer.policy.Principal;
import coffer.store.lock.ObjectLock;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Provenance;
import coffer.store.object.TagSet;
import coffer.store.replication.Replica;
import coffer.store.replication.Revision;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A bucket in a Coffer, where a version keeps its id, time and ETag, and a repetition changes
 * nothing.
 *
 * @param isCurrent whether a version that was read earlier has not changed since
 */
record CofferReceiver(Operations store, Predicate<ObjectInfo> isCurrent) implements Receiver {
  private static final int ALREADY_THERE = 412;
  private static final int HAS_LATER_REVISION = 412;
  private static final int ORDER_BITS_BELOW_MILLIS = 16;

  /** The operations for replicas. They block, and fail with {@link RemoteFailure}. */
  sealed interface Operations permits OtherCoffer, SameStore {
    void put(SourceVersion version, Provenance as, Map<String, String> headers, Upload upload);

    void update(SourceVersion version, Provenance as, Map<String, String> headers);

    void putMarker(Principal reader, String key, Provenance as);

    Receiver.Versions list(String prefix, String after);

    boolean isUp(String prefix);
  }

  @Override
  public Optional<Replica> put(SourceVersion version, Upload upload, LockGuard guard) {
    var info = version.info();
    var headers = version.headers(CopyHeaders::forCoffer);
    if (Revision.of(info) > 0) {
      headers.put(Revision.HEADER, Long.toString(Revision.of(info)));
    }
    try {
      store.put(version, provenance(info), headers, upload);
    } catch (RemoteFailure failed) {
      if (failed.status() != ALREADY_THERE) {
        throw failed;
      }
      if (!update(version, guard)) {
        throw new IllegalStateException("a replica was deleted while it was sent", failed);
      }
    }
    return Optional.empty();
  }

  @Override
  public boolean update(SourceVersion version, LockGuard guard) {
    var info = version.info();
    var lock = guard.toSend(ObjectLock.of(info.headers()), lockThere(info));
    var state = CopyHeaders.of(new State(TagSet.of(info), lock));
    var headers = new HashMap<>(state);
    headers.put(Revision.HEADER, Long.toString(Revision.of(version.info())));
    try {
      return update(version, headers);
    } catch (RemoteFailure failed) {
      if (failed.status() != HAS_LATER_REVISION) {
        throw failed;
      }
      if (!isCurrent.test(version.info())) {
        throw new IllegalStateException("a version was changed while it was sent", failed);
      }
      // This store has gone back in time, as after a restore, and is still the source.
      return update(version, state);
    }
  }

  /** A site's key may list versions with their locks, but need not be allowed to read them. */
  private ObjectLock lockThere(ObjectInfo version) {
    return store.list(version.key(), "").of(version.key()).stream()
        .filter(there -> there.id().equals(version.versionId().orElse(Version.NULL)))
        .findFirst()
        .flatMap(Version::state)
        .map(State::lock)
        .orElse(ObjectLock.NONE);
  }

  private boolean update(SourceVersion version, Map<String, String> headers) {
    try {
      store.update(version, provenance(version.info()), headers);
      return true;
    } catch (RemoteFailure failed) {
      if (failed.status() != 404) {
        throw failed;
      }
      return false;
    }
  }

  @Override
  public void putMarker(Principal reader, String key, String versionId, Instant time) {
    try {
      store.putMarker(reader, key, provenance(versionId, time, ""));
    } catch (RemoteFailure failed) {
      if (failed.status() != ALREADY_THERE) {
        throw failed;
      }
    }
  }

  @Override
  public Receiver.Versions list(String prefix, String after) {
    return store.list(prefix, after);
  }

  @Override
  public boolean isUp(String prefix) {
    return store.isUp(prefix);
  }

  private static Provenance provenance(ObjectInfo version) {
    return provenance(
        version.versionId().orElse(Version.NULL), version.lastModified(), version.etag());
  }

  /** The version {@code null} has no id to give its position, so its time does. */
  private static Provenance provenance(String versionId, Instant time, String etag) {
    boolean isNull = versionId.equals(Version.NULL);
    var position =
        isNull
            ? "%016x%016x".formatted(time.toEpochMilli() << ORDER_BITS_BELOW_MILLIS, 0)
            : versionId;
    return new Provenance(position, isNull, time.truncatedTo(ChronoUnit.MILLIS), etag, versionId)
        .asReplica();
  }
}
