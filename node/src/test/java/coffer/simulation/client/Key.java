package coffer.simulation.client;

import coffer.http.Gateway;
import coffer.node.index.IndexNode;
import coffer.node.index.record.Extent;
import coffer.policy.Principal;
import coffer.simulation.scheduler.SimulatedProcess;
import coffer.store.bucket.Bucket;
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
import org.apache.pekko.util.ByteString;

/** The name of an object, and the requests about it. They run in a node's process, and block. */
record Key(Bucket bucket, String name) {
  static final String ACCOUNT = "000000000000";

  private static final Requester ROOT = Requester.of(Principal.root(ACCOUNT));
  private static final ObjectEncryption ENCRYPTION = ObjectEncryption.SSE_S3;

  static Gateway.Dependencies stores(SimulatedProcess node) {
    return node.get(Gateway.Dependencies.class);
  }

  static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  ObjectInfo put(SimulatedProcess node, Content content) {
    var put =
        new Objects.Put(
            bucket,
            name,
            Map.of(),
            ENCRYPTION,
            Objects.EtagRule.OPAQUE,
            WriteCondition.NONE,
            content,
            ROOT);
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
                true)));
  }

  Objects.Deletion delete(SimulatedProcess node) {
    return await(
        stores(node).objects().delete(bucket, name, Optional.empty(), WriteCondition.NONE));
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
    var found = await(stores(node).objects().find(bucket, name, Optional.empty()));
    if (found.isEmpty()) {
      return Register.ABSENT;
    }
    ActorSystem<?> system = node.get(ActorSystem.class);
    var bytes = await(found.get().read(0, found.get().info().size(), ROOT)).bytes();
    var parts =
        bytes.runWith(
            Sink.<ByteString>queue().withAttributes(Attributes.inputBuffer(1, 1)), system);
    var received = new ByteArrayOutputStream();
    for (var part = await(parts.pull()); part.isPresent(); part = await(parts.pull())) {
      if (received.size() == 0) {
        afterFirstBytes.run();
      }
      received.writeBytes(part.get().toArray());
    }
    return Content.valueOf(received.toByteArray());
  }

  /** The ids of the blobs that its row names. */
  Stream<String> blobs(SimulatedProcess node) {
    return await(node.get(IndexNode.class).index().find(bucket, name, Optional.empty())).stream()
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
