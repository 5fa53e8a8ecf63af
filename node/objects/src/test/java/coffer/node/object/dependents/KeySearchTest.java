package coffer.node.object.dependents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.MemoryIndex;
import coffer.node.index.ObjectIndex;
import coffer.node.index.TwoGroups;
import coffer.node.index.call.IndexCall;
import coffer.node.index.record.ObjectRecord;
import coffer.node.index.record.Samples;
import coffer.node.index.record.UploadRecord;
import coffer.node.object.dependents.KeySearch.Position;
import coffer.node.peer.placement.ChosenGroup;
import coffer.node.peer.placement.GroupDirectory;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Versioning;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.store.object.Uploads;
import coffer.store.object.WriteCondition;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

final class KeySearchTest {
  private static final String OLD = "arn:old";
  private static final String NEW = "arn:new";

  private Predicate<IndexCall> fails = _ -> false;
  private ObjectIndex index =
      MemoryIndex.of(
          InstantSource.fixed(Samples.NOW),
          () -> true,
          call ->
              fails.test(call)
                  ? CompletableFuture.failedFuture(new StoreException(Failure.NO_SUCH_BUCKET))
                  : CompletableFuture.completedFuture(call));
  private int ids;
  private long examined;

  private static <T> T get(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  private Bucket bucket(String name) {
    var bucket = Samples.bucket(name, ++ids).withVersioning(Versioning.ENABLED);
    get(index.createBucket(bucket));
    return bucket;
  }

  private void put(Bucket bucket, String key, String keyArn) {
    var encryption = ObjectEncryption.kms(keyArn, false);
    var info =
        new ObjectInfo(key, 1, "e", Samples.NOW, Map.of(), encryption, Optional.empty(), List.of());
    var extent = Samples.extent(1, ++ids, 1, Samples.inline("x"));
    get(index.put(bucket, new ObjectRecord(info, List.of(extent)), WriteCondition.NONE));
  }

  private void begin(Bucket bucket, String key, String keyArn) {
    var upload =
        new Uploads.Upload(
            key,
            Samples.id(++ids),
            Samples.NOW,
            Map.of(),
            ObjectEncryption.kms(keyArn, false),
            Objects.EtagRule.OPAQUE,
            Optional.empty(),
            Optional.empty(),
            "root");
    get(index.createUpload(bucket, new UploadRecord(upload, Samples.SEALED)));
  }

  private List<String> search() {
    var found = new ArrayList<String>();
    var position = Optional.of(Position.START);
    while (position.isPresent()) {
      var search = new KeySearch(index, OLD, bucket -> bucket.name().equals("by-default"));
      var page = get(search.from(position.get()));
      assertTrue(page.found().size() < 2000);
      page.found().forEach(one -> found.add(one.kind() + " " + one.bucket().name() + one.key()));
      examined += page.examined();
      position = page.next();
    }
    return found;
  }

  @Test
  void writeThatTheGroupOfObjectsHadDecidedCommitsBeforeTheSearch() {
    var groups = new TwoGroups();
    groups.list(ChosenGroup.State.READY);
    var made = get(groups.gateway().createBucket(TwoGroups.bucket("new", 1))).orElseThrow();
    index =
        TwoGroups.gateway(
            (group, call, deadline) -> {
              if (call instanceof IndexCall.WriteKeyRing && group.equals(GroupDirectory.OBJECTS)) {
                put(made, "/late", OLD);
              }
              return groups.call(group, call, deadline);
            });
    assertEquals(List.of("OBJECT new/late"), search());

    groups.silent.add(GroupDirectory.OBJECTS);
    assertThrows(CompletionException.class, this::search);
  }

  @Test
  void everyPageOfEveryBucketIsRead() {
    for (int number = 100; number < 164; number++) {
      bucket("b" + number);
    }
    bucket("by-default");
    var full = bucket("full");
    for (int number = 0; number < 1100; number++) {
      begin(full, "/u", OLD);
      put(full, "/o", OLD);
    }
    begin(full, "/v", NEW);
    put(full, "/o", NEW);
    put(bucket("last"), "/z", OLD);

    var found = search();
    assertEquals(
        List.of("DEFAULT by-default", "UPLOAD full/u", "OBJECT full/o", "OBJECT last/z"),
        found.stream().distinct().toList());
    assertEquals(2202, found.size());
    assertEquals(2203, examined);
  }

  @Test
  void rowsThatCannotBeReadAreNeverTakenForNone() {
    put(bucket("only"), "/a", NEW);
    assertEquals(List.of(), search());
    for (var kind :
        List.of(
            IndexCall.ListBuckets.class,
            IndexCall.ListUploads.class,
            IndexCall.ListVersions.class)) {
      fails = kind::isInstance;
      assertThrows(CompletionException.class, this::search);
    }
  }
}
