package coffer.node.index.decision;

import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexReply;
import coffer.node.index.row.BucketCodec;
import coffer.node.index.row.BucketOutlines;
import coffer.node.index.row.BucketStamp;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.peer.placement.GroupDirectory;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The decisions about buckets. Pure functions. */
final class BucketDecisions {
  private static final long LISTED_LENGTH_MAX = 8L << 20;
  private static final long ABORTED_BYTES_MAX = 2L << 20;

  private BucketDecisions() {}

  static Optional<Bucket> find(IndexView view, String name) {
    return view.get(RowKeys.bucket(name)).map(row -> BucketCodec.decode(name, row));
  }

  /** Fails with NoSuchBucket when the bucket of that id no longer exists. */
  static void require(IndexView view, Bucket bucket) {
    var present = view.stamp(bucket.name()).map(BucketStamp::id);
    if (!present.equals(Optional.of(bucket.id()))) {
      throw new StoreException(Failure.NO_SUCH_BUCKET);
    }
  }

  /** As {@link #find}, but names the group to ask next if there is one. */
  static IndexReply lookUp(IndexView view, String name) {
    var found = find(view, name);
    var next = found.isEmpty() ? successor(view) : Optional.<String>empty();
    return next.isPresent()
        ? new IndexReply.Elsewhere(next.get())
        : new IndexReply.OneBucket(found);
  }

  /**
   * As {@link #create}, unless another group takes the new buckets. A bucket for objects whose
   * bucket's row was lost is not new, and stays with them.
   */
  static Decision<IndexReply> createOrRefer(IndexView view, Bucket bucket) {
    return lookUp(view, bucket.name()) instanceof IndexReply.Elsewhere elsewhere
            && !hasObjects(view, bucket)
        ? Decision.unchanged(elsewhere)
        : create(view, bucket).map(IndexReply.OneBucket::new);
  }

  /** Whether {@link #createOrRefer} would store a bucket that the group has never had. */
  static boolean isNewHere(IndexView view, Bucket bucket) {
    return view.stamp(bucket.name()).isEmpty()
        && successor(view).isEmpty()
        && !hasObjects(view, bucket);
  }

  /** The group that takes new buckets in place of this one. Only the region's rows name one. */
  private static Optional<String> successor(IndexView view) {
    return GroupDecisions.objectsAreReady(view)
        ? Optional.of(GroupDirectory.OBJECTS)
        : Optional.empty();
  }

  private static boolean hasObjects(IndexView view, Bucket bucket) {
    return view.hasAny(RowKeys.objects(bucket.id())) || view.hasAny(RowKeys.versions(bucket.id()));
  }

  static Decision<Optional<Bucket>> create(IndexView view, Bucket bucket) {
    requireOpenZone(view);
    var present = find(view, bucket.name());
    if (present.isPresent()) {
      return Decision.unchanged(present);
    }

    return new Decision<>(store(bucket), Optional.empty());
  }

  /** False if the zone cannot be closed, since it has a bucket. */
  static Decision<Boolean> closeZone(IndexView view, boolean closed) {
    if (closed && view.hasAny(RowKeys.kind(RowKeys.BUCKET))) {
      return Decision.unchanged(false);
    }
    var key = RowKeys.closedZone();
    if (closed == view.get(key).isPresent()) {
      return Decision.unchanged(true);
    }
    return new Decision<>(
        closed ? new RowChanges().put(key, new byte[] {1}) : new RowChanges().delete(key), true);
  }

  static void requireOpenZone(IndexView view) {
    if (view.get(RowKeys.closedZone()).isPresent()) {
      throw new StoreException(
          Failure.INVALID_REQUEST,
          "The zone is being removed, and takes no new buckets until an operator runs coffer"
              + " decommission cancel.");
    }
  }

  static Decision<Optional<Bucket>> replace(IndexView view, Bucket changed) {
    require(view, changed);
    var present = find(view, changed.name()).orElseThrow();
    if (present.version() != changed.version()) {
      return Decision.unchanged(Optional.empty());
    }
    LockDecisions.requireConsistent(present, changed);
    ReplicationDecisions.requireVersioning(present, changed);
    var next = changed.withVersion(changed.version() + 1);
    return new Decision<>(store(next), Optional.of(next));
  }

  /**
   * Uploads in progress prevent the deletion of a directory bucket, but are aborted with a general
   * purpose one, see the AWS page of DeleteBucket; more of them than fit into one log entry prevent
   * that too.
   */
  static Decision<Void> delete(IndexView view, Bucket bucket, Instant now) {
    require(view, bucket);
    if (hasObjects(view, bucket)) {
      throw notEmpty(bucket);
    }
    var changes = new RowChanges().delete(RowKeys.bucket(bucket.name()));
    switch (bucket.kind()) {
      case DIRECTORY -> {
        if (view.hasAny(RowKeys.uploads(bucket.id()))) {
          throw new StoreException(Failure.BUCKET_NOT_EMPTY);
        }
      }
      case GENERAL_PURPOSE -> abortAll(view, bucket, changes, now);
    }
    return done(changes);
  }

  private static StoreException notEmpty(Bucket bucket) {
    var message = Failure.BUCKET_NOT_EMPTY.message();
    return new StoreException(
        Failure.BUCKET_NOT_EMPTY,
        bucket.versioning().isEmpty()
            ? message
            : message + ". You must delete all versions in the bucket.");
  }

  private static void abortAll(IndexView view, Bucket bucket, RowChanges changes, Instant now) {
    var prefix = RowKeys.uploads(bucket.id());
    try (var cursor = view.cursor(prefix)) {
      for (cursor.seek(prefix); cursor.on(prefix); cursor.next()) {
        var name = RowKeys.uploadName(cursor.key());
        var key = new String(name.key(), StandardCharsets.UTF_8);
        var group = RowKeys.uploadGroup(key, name.uploadId());
        GarbageDecisions.dropGroup(view, changes, bucket.id(), group, now);
        OtherChecksums.drop(view, changes, bucket.id(), group);
        changes.delete(cursor.key());
        if (changes.bytes() > ABORTED_BYTES_MAX) {
          throw new StoreException(Failure.BUCKET_NOT_EMPTY);
        }
      }
    }
  }

  /** As {@link #list}, and names the group that has further buckets of this kind. */
  static IndexReply page(IndexView view, IndexCall.ListBuckets call) {
    var buckets = list(view, call);
    return successor(view)
        .<IndexReply>map(group -> new IndexReply.SomeBuckets(buckets, group))
        .orElseGet(() -> new IndexReply.Buckets(buckets));
  }

  /** Reads rows only if it must: they are long, and those of all accounts lie among each other. */
  static List<Bucket> list(IndexView view, IndexCall.ListBuckets call) {
    boolean outlines = call.outlines().orElse(false);
    var known = view.outlines();
    if (outlines && known.isPresent()) {
      return known.get().page(call.account(), call.after(), call.limit(), name -> find(view, name));
    }
    var found = new ArrayList<Bucket>();
    var prefix = RowKeys.kind(RowKeys.BUCKET);
    long length = 0;
    try (var cursor = view.cursor(prefix)) {
      cursor.seek(RowKeys.join(RowKeys.bucket(call.after()), new byte[1]));
      for (; found.size() < call.limit() && cursor.valid(); cursor.next()) {
        var row = cursor.value();
        if (BucketOutlines.selects(call.account(), BucketCodec.account(row))) {
          var bucket = BucketCodec.decode(RowKeys.nameIn(cursor.key()), row);
          found.add(outlines ? bucket.outline() : bucket);
          length += found.getLast().documentLength();
          if (length > LISTED_LENGTH_MAX) {
            // The caller would take a short page for the last one.
            throw new StoreException(
                Failure.UNAVAILABLE, "The buckets can only be listed through an upgraded node.");
          }
        }
      }
    }
    return found;
  }

  private static RowChanges store(Bucket bucket) {
    return new RowChanges().put(RowKeys.bucket(bucket.name()), BucketCodec.encode(bucket));
  }

  @SuppressWarnings("NullAway") // Void has no other value
  static Decision<Void> done(RowChanges changes) {
    return new Decision<>(changes, null);
  }
}
