package coffer.simulation.client;

import coffer.http.Gateway;
import coffer.node.index.IndexNode;
import coffer.node.index.record.Extent;
import coffer.node.index.record.ObjectRecord;
import coffer.policy.Principal;
import coffer.simulation.scheduler.Scheduler;
import coffer.simulation.scheduler.SimulatedProcess;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketConfiguration;
import coffer.store.bucket.BucketKind;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.store.object.ReencryptionPlan;
import coffer.store.object.Requester;
import coffer.store.object.Uploads;
import coffer.store.object.WriteCondition;
import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * The name of an object, and the requests about it. They run in a node's process, and block.
 *
 * @param versionId the version that reads and deletions address; empty for the latest
 */
record Key(Bucket bucket, String name, Optional<String> versionId) {
  static final String ACCOUNT = "000000000000";
  static final String REGION = "us-east-1";

  /** More than any bucket of a run has. */
  private static final int LISTED_MAX = 1000;

  private static final Requester ROOT = Requester.of(Principal.root(ACCOUNT));
  private static final ObjectEncryption ENCRYPTION = ObjectEncryption.SSE_S3;

  Key(Bucket bucket, String name) {
    this(bucket, name, Optional.empty());
  }

  static Gateway.Dependencies stores(SimulatedProcess node) {
    return node.get(Gateway.Dependencies.class);
  }

  static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  static Bucket newBucket(String name, int number, BucketKind kind, Optional<String> zone) {
    return new Bucket(
        name,
        kind,
        "%032x".formatted(number),
        ACCOUNT,
        REGION,
        zone,
        zone.map(_ -> "AvailabilityZone"),
        Scheduler.EPOCH,
        BucketConfiguration.INITIAL,
        1);
  }

  static Bucket findBucket(SimulatedProcess node, String name) {
    return await(stores(node).buckets().find(name)).orElseThrow();
  }

  static List<Bucket> generalPurposeBuckets(SimulatedProcess node) {
    return await(stores(node).buckets().list(BucketKind.GENERAL_PURPOSE, ACCOUNT, "", LISTED_MAX));
  }

  static List<Objects.ListedVersion> listVersions(SimulatedProcess node, Bucket bucket) {
    var query = new Objects.VersionQuery(bucket, "", "", "", Optional.empty(), LISTED_MAX);
    return await(stores(node).objects().listVersions(query)).versions();
  }

  /** Aborts the multipart uploads that faults have interrupted, and returns their number. */
  static int abortUploads(SimulatedProcess node, Bucket bucket) {
    var uploads = stores(node).uploads();
    var open = await(uploads.list(new Uploads.ListQuery(bucket, "", "", "", "", LISTED_MAX)));
    open.uploads().forEach(one -> await(uploads.abort(bucket, one.key(), one.uploadId())));
    return open.uploads().size();
  }

  ObjectInfo put(SimulatedProcess node, Content content) {
    return put(node, content, WriteCondition.NONE);
  }

  /**
   * @param etag that of the object to replace; empty if there must be none
   */
  ObjectInfo putIf(SimulatedProcess node, Content content, Optional<String> etag) {
    var condition =
        new WriteCondition(
            etag,
            etag.isEmpty(),
            OptionalLong.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    return put(node, content, condition);
  }

  private ObjectInfo put(SimulatedProcess node, Content content, WriteCondition condition) {
    var put =
        new Objects.Put(
            bucket, name, Map.of(), ENCRYPTION, Objects.EtagRule.OPAQUE, condition, content, ROOT);
    return await(stores(node).objects().put(put));
  }

  ObjectInfo putAsPart(SimulatedProcess node, Content content) {
    var uploads = stores(node).uploads();
    var draft =
        new Uploads.Upload(
            name,
            "",
            Instant.now(),
            Map.of(),
            ENCRYPTION,
            Objects.EtagRule.OPAQUE,
            Optional.empty(),
            Optional.empty(),
            ACCOUNT);
    var upload = await(uploads.create(bucket, draft, ROOT.principal()));
    var part = await(uploads.putPart(bucket, upload, 1, content, ROOT));
    var listed = List.of(new Uploads.ListedPart(1, part.etag(), Optional.empty()));
    return await(
        uploads.complete(
            new Uploads.Complete(
                bucket,
                upload,
                listed,
                Optional.empty(),
                OptionalLong.empty(),
                WriteCondition.NONE,
                true),
            ROOT));
  }

  Objects.Deletion delete(SimulatedProcess node) {
    return await(stores(node).objects().delete(bucket, name, versionId, WriteCondition.NONE));
  }

  boolean reencrypt(SimulatedProcess node) {
    var plan = new ReencryptionPlan(same -> same, _ -> true, ROOT, ReencryptionPlan.Pacer.NONE);
    return stores(node).objects().reencryptData(bucket, name, Optional.empty(), plan);
  }

  /** Returns the number of the write whose content it has, or {@link Register#ABSENT}. */
  int read(SimulatedProcess node) {
    return read(node, () -> {});
  }

  int read(SimulatedProcess node, Runnable afterFirstBytes) {
    return download(node, afterFirstBytes).map(Content::valueOf).orElse(Register.ABSENT);
  }

  /** Gets as far as the head of the answer to a GET. */
  Optional<Source<ByteString, ?>> open(SimulatedProcess node) {
    return await(stores(node).objects().find(bucket, name, versionId))
        .map(found -> await(found.read(0, found.info().size(), ROOT)).bytes());
  }

  Optional<byte[]> download(SimulatedProcess node, Runnable afterFirstBytes) {
    var bytes = open(node);
    if (bytes.isEmpty()) {
      return Optional.empty();
    }
    ActorSystem<?> system = node.get(ActorSystem.class);
    var parts =
        bytes
            .get()
            .runWith(Sink.<ByteString>queue().withAttributes(Attributes.inputBuffer(1, 1)), system);
    var received = new ByteArrayOutputStream();
    for (var part = await(parts.pull()); part.isPresent(); part = await(parts.pull())) {
      if (received.size() == 0) {
        afterFirstBytes.run();
      }
      received.writeBytes(part.get().toArray());
    }
    return Optional.of(received.toByteArray());
  }

  Optional<ObjectRecord> row(SimulatedProcess node) {
    return await(node.get(IndexNode.class).index().find(bucket, name, versionId));
  }

  /** The ids of the blobs that its row names. */
  Stream<String> blobs(SimulatedProcess node) {
    return row(node).stream()
        .flatMap(object -> object.extents().stream())
        .flatMap(
            extent ->
                extent.location() instanceof Extent.Blob blob
                    ? Stream.of(blob.blobId())
                    : Stream.of());
  }

  @Override
  public String toString() {
    return bucket.name() + "/" + name;
  }
}
