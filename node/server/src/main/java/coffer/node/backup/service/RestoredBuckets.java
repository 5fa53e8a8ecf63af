package coffer.node.backup.service;

import coffer.kms.key.KeyStates;
import coffer.node.backup.format.Manifest;
import coffer.node.backup.service.NodeCall.FoundBucket;
import coffer.node.backup.service.NodeCall.OpenBucket;
import coffer.node.config.NodeConfiguration;
import coffer.node.index.IndexNode;
import coffer.node.index.KeyRestore;
import coffer.node.index.salvage.LostAndFound;
import coffer.node.peer.placement.BucketHome;
import coffer.node.peer.placement.Scope;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketNames;
import coffer.store.bucket.BucketOriginals;
import coffer.store.bucket.LifecycleConfiguration;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/**
 * A node's side of a {@code BucketRestore}: the bucket that gets objects, and their keys. Blocks.
 */
record RestoredBuckets(IndexNode index) {
  /**
   * Finds the bucket that gets the objects, or creates it if the call says so.
   *
   * @param row of the saved bucket
   */
  FoundBucket open(OpenBucket call, byte[] row) throws IOException {
    var saved =
        index
            .backup()
            .objects(call.from().group(), call.from().unbound())
            .bucket(call.saved(), row)
            .orElseThrow(
                () ->
                    new IOException(
                        "the row of bucket " + call.saved() + " was changed on a disk"));
    var made =
        made(saved, call, find(saved.name()).filter(of -> of.account().equals(saved.account())));
    var buckets = index.index();
    var present = find(call.name());
    if (present.isEmpty() && call.create()) {
      BackupCalls.done(buckets.requireEnoughNodes(made), "a node does not answer");
      var stored =
          BackupCalls.done(buckets.createBucket(made), "the bucket was not created").orElse(made);
      if (stored.id().equals(made.id())) {
        return new FoundBucket(
            made.id(),
            BucketHome.group(stored),
            true,
            made.lifecycle().isPresent(),
            made.configuration().keepsCopies());
      }
      present = Optional.of(stored);
    }
    if (present.filter(bucket -> !bucket.account().equals(saved.account())).isPresent()) {
      throw new IOException(
          "the bucket " + call.name() + " belongs to another account: choose a name with --as");
    }
    if (present.filter(bucket -> !takes(bucket, saved)).isPresent()) {
      throw new IOException(
          "the bucket %s exists, and may be more open than %s: choose a new name with --as"
              .formatted(call.name(), saved.name()));
    }
    var bucket = present.orElse(made);
    return new FoundBucket(
        present.map(Bucket::id).orElse(null),
        present.map(BucketHome::group).orElseGet(() -> Scope.of(made).id()),
        false,
        bucket.lifecycle().filter(LifecycleConfiguration::anyEnabled).isPresent(),
        bucket.configuration().keepsCopies());
  }

  private Optional<Bucket> find(String name) throws IOException {
    return BackupCalls.done(index.index().findBucket(name), "the index does not answer");
  }

  /** Only the saved bucket and its copies have its restrictions. */
  static boolean takes(Bucket present, Bucket saved) {
    return present.name().equals(saved.name()) || BucketOriginals.of(present).contains(saved.arn());
  }

  /** Creates a bucket under the id that orphaned objects have, and returns its name. */
  String adopt(NodeCall.AdoptObjects call, NodeConfiguration settings) throws IOException {
    var bucket =
        new LostAndFound(settings.account(), settings.region(), Instant.ofEpochMilli(call.millis()))
            .bucket(index.directory().scopeOf(call.group()).id(), call.bucketId());
    BackupCalls.done(index.index().createBucket(bucket), "the bucket was not created");
    return bucket.name();
  }

  /**
   * The bucket that a restore creates. Its lifecycle rules are disabled: they count from the old
   * dates, and would delete again what has just come back.
   *
   * @param original the bucket of the saved name and account, if the store has one
   */
  static Bucket made(Bucket saved, OpenBucket call, Optional<Bucket> original) throws IOException {
    boolean same = call.name().equals(saved.name());
    var bucket =
        new Bucket(
            call.name(),
            BucketNames.kindOf(call.name()),
            UUID.randomUUID().toString().replace("-", ""),
            saved.account(),
            saved.region(),
            Optional.ofNullable(call.zone()),
            saved.locationType(),
            same ? saved.created() : Instant.ofEpochMilli(call.millis()),
            saved.configuration(),
            1);
    var resting = bucket.withLifecycle(saved.lifecycle().map(LifecycleConfiguration::disabled));
    return same ? resting : BucketCopy.of(resting, saved, original);
  }

  KeyStates keys() {
    return new KeyStates(index.keyRing());
  }

  /** Answers whether the cluster has the key of this saved row now. */
  byte[] ensureKey(NodeCall.EnsureKey call, byte[] row) throws IOException {
    BackupCalls.done(index.regionCaughtUp().thenApply(_ -> true), "the index does not answer");
    var savedAt = Instant.parse(call.savedAt());
    var saved = index.backup().objects(Manifest.REGION, call.unbound()).keyRow(row);
    // Twice, since a client's first write makes Coffer's own key, too.
    for (int attempt = 0; attempt < 2 && saved.isPresent(); attempt++) {
      var there = KeyRestore.ensure(index.keyRing(), saved.get(), call.restore(), savedAt);
      if (BackupCalls.done(there, "a key was not restored")) {
        var warning =
            KeyRestore.warning(keys(), saved.get(), call.materialId())
                .getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(1 + warning.length).put((byte) 1).put(warning).array();
      }
    }
    return new byte[] {0};
  }
}
