package coffer.node.replication;

import coffer.node.client.RemoteFailure;
import coffer.node.client.copy.CopyHeaders;
import coffer.node.client.copy.StateChange;
import coffer.node.client.copy.VersionUpload;
import coffer.node.client.listing.Version;
import coffer.node.config.StartException;
import coffer.policy.Principal;
import coffer.store.lock.ObjectLock;
import coffer.store.object.ObjectInfo;
import coffer.store.object.TagSet;
import coffer.store.replication.Replica;
import coffer.store.replication.ReplicationState;
import coffer.store.text.XmlElement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/**
 * Any other S3 store. It gives versions its own ids, which the source records, and each of its
 * answers is checked for what it has not kept.
 */
final class PlainReceiver implements Receiver {
  /** Keys that a store may take for a path, and clean. */
  private static final Pattern LIKE_A_PATH = Pattern.compile("^/|//|\\\\|(^|/)\\.\\.?(/|$)");

  /** What MinIO stores for the slash at the end of a key. Such a key breaks its listings. */
  private static final String MINIOS_SLASH = "__XLDIR__";

  private static final Set<String> OF_DAMAGE = Set.of("BadDigest", "XAmzContentChecksumMismatch");

  /**
   * How long the destination's word that it keeps versions is trusted. Without versioning, a write
   * replaces the version {@code null} of its key. Asking before every write would double the
   * requests, and still not protect those in flight.
   */
  private static final Duration VERSIONING_AGE_MAX = Duration.ofSeconds(1);

  private final LongSupplier nanoTime;
  private final SiteBucket bucket;
  private final SiteEncryption encryption;
  private volatile boolean hasLostVersioning;
  private volatile long versioningSeenNanos;

  /** The caller has just seen that the bucket keeps versions. */
  PlainReceiver(SiteBucket bucket) {
    this(bucket, System::nanoTime);
  }

  PlainReceiver(SiteBucket bucket, LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    versioningSeenNanos = nanoTime.getAsLong();
    this.bucket = bucket;
    encryption = new SiteEncryption(bucket);
  }

  boolean requiresEncryption() {
    return bucket.link().site().requiresEncryption();
  }

  /**
   * Fails for plaintext from before the site required encryption. Another copy would not remove it.
   */
  void requireEncrypted(Replica replica) {
    if (requiresEncryption() && !replica.isEncrypted()) {
      throw SiteEncryption.refusal(
          "its replica " + replica.versionId() + " is unencrypted and must be deleted there");
    }
  }

  /** Whether something else is current there; false if the site's key may not ask. */
  boolean hides(String key, Replica replica) {
    try {
      return !bucket
          .link()
          .client()
          .send("HEAD", bucket.path(key), Map.of())
          .header("x-amz-version-id")
          .orElse(Version.NULL)
          .equals(replica.versionId());
    } catch (RemoteFailure failed) {
      if (failed.isPassing()) {
        throw failed;
      }
      return failed.status() != 403;
    }
  }

  SiteBucket bucket() {
    return bucket;
  }

  @Override
  public Optional<Replica> put(SourceVersion version, Upload upload, LockGuard guard) {
    var info = version.info();
    if (hasLostVersioning
        || nanoTime.getAsLong() - versioningSeenNanos > VERSIONING_AGE_MAX.toNanos()) {
      requireVersioning();
    }
    if (requiresEncryption() && info.key().endsWith("/") && info.size() > 0) {
      throw SiteEncryption.refusal(
          "some stores take this key for a folder, which they do not encrypt");
    }
    var encrypted = encryption.headers(SiteBucket.trialKey(info.key()), version.encryption());
    requireSameKey(info.key(), encrypted);
    var headers = version.headers(CopyHeaders::forAnyStore);
    headers.putAll(encrypted);
    if (Comparison.hasEnded(ObjectLock.of(headers))) {
      headers.keySet().removeAll(List.of(ObjectLock.MODE, ObjectLock.RETAIN_UNTIL));
    }
    var receipt = send(version, headers, upload);
    if (!receipt.isEncrypted() && !Comparison.isFolder(info)) {
      encryption.doubt();
      if (requiresEncryption()) {
        throw SiteEncryption.refusal("the destination has stored it unencrypted");
      }
    }
    return receipt
        .versionId()
        .or(() -> missingId(info, upload))
        .map(
            id ->
                new Replica(
                    id,
                    receipt.isEncrypted(),
                    receipt.hasChecksum() || info.checksum().isEmpty(),
                    false));
  }

  /** Stores have no common error for an algorithm that they lack. */
  private VersionUpload.Receipt send(
      SourceVersion version, Map<String, String> headers, Upload upload) {
    var path = bucket.path(version.info().key());
    try {
      return upload.send(bucket.link(), path, version, Map.of(), headers, Upload.Check.BOTH);
    } catch (RemoteFailure failed) {
      if (!Refusal.is(failed)
          || failed.status() != 400 && failed.status() != 501
          || OF_DAMAGE.contains(failed.code()) && version.info().parts().isEmpty()) {
        throw failed;
      }
      return upload.send(bucket.link(), path, version, Map.of(), headers, Upload.Check.MD5);
    }
  }

  /** A write without a version id has replaced the one before, and the next would replace it. */
  private Optional<String> missingId(ObjectInfo version, Upload upload) {
    hasLostVersioning = true;
    requireVersioning();
    if (Comparison.isFolder(version)) {
      return Optional.empty();
    }
    // A completion that takes long sends its headers before the version has an id.
    var latest =
        list(version.key(), "").of(version.key()).reversed().stream()
            .findFirst()
            .filter(
                there ->
                    !version.parts().isEmpty()
                        && !there.isNull()
                        && there.size() == version.size());
    if (latest.isEmpty() && upload.isFirstWithoutId()) {
      // Versioning may have been enabled again since the write began.
      throw Refusal.withoutVersioning(bucket.name());
    }
    return Optional.of(
        latest
            .orElseThrow(
                () ->
                    new Refusal(
                        "DstBucketUnversioned", "the destination keeps no versions of this key"))
            .id());
  }

  private void requireVersioning() {
    bucket.requireVersioning();
    versioningSeenNanos = nanoTime.getAsLong();
    hasLostVersioning = false;
  }

  /** MinIO stores {@code /a} as {@code a}, which would hide the replica of another object. */
  private void requireSameKey(String key, Map<String, String> headers) {
    var tried = SiteBucket.trialKey(key);
    if (key.endsWith(MINIOS_SLASH)
        || LIKE_A_PATH.matcher(key).find()
            && !bucket
                .tryUpload(tried, headers)
                .created()
                .xml("InitiateMultipartUploadResult")
                .childText("Key")
                .orElse(tried)
                .equals(tried)) {
      throw new Refusal("DstKeyChanged", "the destination would store it under another key");
    }
  }

  @Override
  public boolean update(SourceVersion version, LockGuard guard) {
    var info = version.info();
    var replica = ReplicationState.of(info).replicaAt(version.rule().destination());
    if (replica.isEmpty()) {
      return false;
    }
    Consumer<StateChange> send =
        change ->
            change.send(bucket.link().client(), bucket.path(info.key()), replica.get().versionId());
    try {
      send.accept(StateChange.tags(TagSet.of(info)));
    } catch (RemoteFailure failed) {
      // The id is malformed if the site's URL has come to lead to another kind of store.
      if (failed.status() != 404 && !failed.code().equals("InvalidArgument")) {
        throw failed;
      }
      return false;
    }
    var own = ObjectLock.of(info.headers());
    var there = lockThere(info.key(), replica.get());
    // A retention is never removed here, which has an omission of its own.
    var lock =
        guard.toSend(
            own, own.retention().isEmpty() ? there.withRetention(Optional.empty()) : there);
    lock.legalHold().map(StateChange::legalHold).ifPresent(send);
    if (lock.retention().isPresent()
        && !Comparison.hasEnded(lock)
        && !lock.retention().equals(there.retention())) {
      var change = StateChange.retention(lock.retention());
      try {
        send.accept(change);
      } catch (RemoteFailure failed) {
        // A retention that could not be read may be longer.
        if (!Refusal.is(failed) || !guard.mayShorten() && there.retention().isEmpty()) {
          throw failed;
        }
        // As at a Coffer, the rights of the site's key decide whether it can be shortened.
        send.accept(change.bypassingGovernance());
      }
    }
    requireEncrypted(replica.get());
    return true;
  }

  /** None if the site's key may not ask. */
  private ObjectLock lockThere(String key, Replica replica) {
    try {
      var query = Map.of("versionId", replica.versionId());
      return ObjectLock.of(bucket.link().client().send("HEAD", bucket.path(key), query).headers());
    } catch (RemoteFailure failed) {
      if (failed.isPassing()) {
        throw failed;
      }
      return ObjectLock.NONE;
    }
  }

  /** Without versioning, the request would destroy an object. */
  @Override
  public void putMarker(Principal reader, String key, String versionId, Instant time) {
    requireVersioning();
    requireSameKey(key, Map.of());
    int status = bucket.link().client().send("DELETE", bucket.path(key), Map.of()).status();
    if (status != 204) {
      throw new IllegalStateException("it answers a DELETE with the status " + status);
    }
  }

  @Override
  public Receiver.Versions list(String prefix, String after) {
    return SiteBucket.list(prefix, after, this::page);
  }

  /**
   * With {@code metadata}, MinIO adds tags and locks, in a document that can be malformed or too
   * long.
   */
  private XmlElement page(Map<String, String> query) {
    try {
      return bucket.page("ListVersionsResult", Map.of("versions", "", "metadata", "true"), query);
    } catch (StartException | RemoteFailure unreadable) {
      if (unreadable instanceof RemoteFailure failed
          && !failed.code().equals(RemoteFailure.TOO_LONG)) {
        throw failed;
      }
      return bucket.page("ListVersionsResult", Map.of("versions", ""), query);
    }
  }

  @Override
  public boolean isUp(String prefix) {
    return bucket.isUp(prefix);
  }
}
