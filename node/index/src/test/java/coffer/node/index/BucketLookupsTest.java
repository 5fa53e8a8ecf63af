package coffer.node.index;

import static coffer.node.index.BucketGroups.REGION;
import static coffer.node.index.TwoGroups.ACCOUNT;
import static coffer.node.index.TwoGroups.bucket;
import static coffer.node.peer.placement.GroupDirectory.OBJECTS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.decision.Decision;
import coffer.node.index.record.Samples;
import coffer.node.index.row.BucketCodec;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.peer.placement.BucketHome;
import coffer.node.peer.placement.ChosenGroup.State;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.object.WriteCondition;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Tests of bucket names across the region and the group of objects. */
final class BucketLookupsTest {
  private final TwoGroups groups = new TwoGroups();
  private final ObjectIndex index = groups.gateway();

  private static <R> R get(CompletionStage<R> stage) {
    return stage.toCompletableFuture().join();
  }

  private static StoreException refusal(CompletionStage<?> stage) {
    var failed = assertThrows(CompletionException.class, () -> get(stage));
    return assertInstanceOf(StoreException.class, failed.getCause());
  }

  private Bucket create(String name, int number) {
    var draft = bucket(name, number);
    return get(index.createBucket(draft)).orElse(draft);
  }

  private void put(Bucket bucket) {
    var object = Samples.object("key", "e", Samples.extent(1, 1, 1, Samples.inline("x")));
    get(index.put(bucket, object, WriteCondition.NONE));
  }

  private CompletionStage<List<String>> names(String after, int limit) {
    return index
        .listBuckets(BucketKind.GENERAL_PURPOSE, ACCOUNT, after, limit)
        .thenApply(page -> page.stream().map(Bucket::name).toList());
  }

  @Test
  void onlyTheRegionIsAskedUntilTheGroupIsReady() {
    groups.list(State.FORMING);
    assertEquals(Optional.empty(), get(index.createBucket(bucket("old", 1))));
    assertEquals(Optional.empty(), get(index.findBucket("missing")));
    assertEquals(List.of("old"), get(names("", 10)));
    assertEquals(List.of(REGION, REGION, REGION), groups.asked);
  }

  @Test
  void newBucketAndItsObjectsAreInTheGroupOfObjects() {
    groups.list(State.READY);
    var made = create("new", 1);
    assertEquals(BucketHome.in(OBJECTS, bucket("new", 1)), made);
    assertEquals(Optional.of(made), get(groups.gateway().findBucket("new")));

    groups.asked.clear();
    put(made);
    var changed = get(index.replaceBucket(made.withCors(Optional.of("<c/>")))).orElseThrow();
    assertEquals(Failure.BUCKET_NOT_EMPTY, refusal(index.deleteBucket(changed)).failure());
    assertEquals(List.of(OBJECTS, OBJECTS, OBJECTS), groups.asked);
    assertEquals(0, groups.rows(REGION).count(RowKeys.BUCKET));
    assertEquals(1, groups.rows(OBJECTS).count(RowKeys.OBJECT));
  }

  @Test
  void largeBucketIsSentOnlyWhenItHasChanged() {
    var other = groups.gateway();
    var bucket = create("large", 1).withPolicy(Optional.of("{}"));
    for (var text : List.of("a", "b")) {
      bucket =
          get(other.replaceBucket(bucket.withLifecycle(Optional.of(text.repeat(50_000)))))
              .orElseThrow();
      var found = get(index.findBucket("large")).orElseThrow();
      assertEquals(bucket, found);
      assertSame(found, get(index.findBucket("large")).orElseThrow());
      assertEquals(
          bucket.version(), BucketCodec.fingerprint(BucketCodec.encode(found)) >>> Integer.SIZE);
    }
    var sameVersion = bucket.withLifecycle(Optional.of("c".repeat(50_000)));
    groups
        .rows(REGION)
        .apply(
            new Decision<>(
                new RowChanges().put(RowKeys.bucket("large"), BucketCodec.encode(sameVersion)), 0));
    assertEquals(Optional.of(sameVersion), get(index.findBucket("large")));
    get(other.deleteBucket(bucket));
    assertEquals(Optional.empty(), get(index.findBucket("large")));
  }

  @Test
  void nameIsTakenInEitherGroup() {
    var old = create("old", 1);
    groups.list(State.READY);
    var made = create("new", 2);
    assertEquals(old, create("old", 3));
    assertEquals(made, create("new", 4));
    assertEquals(1, groups.rows(OBJECTS).count(RowKeys.BUCKET));
  }

  @Test
  void nameOfADeletedBucketMovesToTheNewGroup() {
    var old = create("name", 1);
    groups.list(State.READY);
    get(index.deleteBucket(old));
    assertEquals(Optional.empty(), get(index.findBucket("name")));
    var again = create("name", 2);
    assertEquals(OBJECTS, BucketHome.group(again));
    assertEquals(Failure.NO_SUCH_BUCKET, refusal(index.deleteBucket(old)).failure());
    assertEquals(Optional.of(again), get(index.findBucket("name")));
  }

  @Test
  void knownBucketTakesOneCallUntilItIsGone() {
    create("old", 1);
    groups.list(State.READY);
    var made = create("new", 2);
    get(index.findBucket("new"));

    groups.asked.clear();
    assertEquals(Optional.of(made), get(index.findBucket("new")));
    assertTrue(get(index.findBucket("old")).isPresent());
    assertEquals(List.of(OBJECTS, REGION), groups.asked);

    get(groups.gateway().deleteBucket(made));
    assertEquals(Optional.empty(), get(index.findBucket("new")));
  }

  @Test
  void savedGroupOfABucketDoesNotChooseItsNewOne() {
    var stored = get(index.createBucket(BucketHome.in(OBJECTS, bucket("restored", 1))));
    assertEquals(Optional.of(bucket("restored", 1)), stored);
    assertEquals(stored, get(index.findBucket("restored")));
  }

  @Test
  void bucketForOrphanedObjectsStaysWithThem() {
    put(create("lost", 1));
    groups.rows(REGION).apply(new Decision<>(new RowChanges().delete(RowKeys.bucket("lost")), 0));
    groups.list(State.READY);
    assertTrue(get(index.info(create("found", 1), "key", Optional.empty())).isPresent());
  }

  @Test
  void pagesHaveTheBucketsOfBothGroupsInOrder() {
    create("bbb", 1);
    create("ddd", 2);
    groups.list(State.READY);
    create("aaa", 3);
    create("ccc", 4);
    create("eee", 5);
    assertEquals(List.of("aaa", "bbb"), get(names("", 2)));
    assertEquals(List.of("ccc", "ddd", "eee"), get(names("bbb", 10)));
    assertEquals(5, get(index.allBuckets("", 10)).size());
  }

  @Test
  void nameThatMovesDuringAListingIsListedOnce() {
    var old = create("name", 1);
    groups.list(State.READY);
    groups.before =
        group -> {
          if (group.equals(OBJECTS)) {
            groups.before = _ -> {};
            get(index.deleteBucket(old));
            create("name", 2);
          }
        };
    assertEquals(List.of("name"), get(names("", 10)));
  }

  @Test
  void accountWithOnlyANewBucketOwnsSomething() {
    groups.list(State.READY);
    var made = create("new", 1);
    assertEquals(Optional.of(made), get(index.anyBucket(ACCOUNT)));
  }

  @Test
  void silentGroupNeverLooksEmpty() {
    var old = create("old", 1);
    groups.list(State.READY);
    create("new", 2);
    groups.silent.add(OBJECTS);
    assertEquals(
        "The buckets cannot be listed, because the index group objects does not answer.",
        refusal(names("", 10)).getMessage());
    for (var asked :
        List.of(index.findBucket("new"), index.allBuckets("", 10), index.anyBucket("another"))) {
      assertEquals(Failure.UNAVAILABLE, refusal(asked).failure());
    }
    assertEquals(Optional.of(old), get(index.findBucket("old")));
  }
}
