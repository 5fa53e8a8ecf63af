package coffer.node.index;

import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexCalls;
import coffer.node.index.call.IndexReply;
import coffer.node.peer.placement.BucketHome;
import coffer.store.bucket.Bucket;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Finds and creates buckets by name. The group of the name's scope is asked first, and may refer
 * the caller to another one. It does that only for a name that it lacks and will never get. So a
 * name is unique, and its lookup linearizable, whatever this node knows of the groups. Thread-safe;
 * nothing blocks.
 */
final class BucketLookups {
  /** With more buckets in use, some lookups take two calls. */
  static final int REMEMBERED_MAX = 1 << 16;

  private final IndexCalls calls;

  /** The groups of the buckets that were last found by a referral. */
  private final Map<String, String> remembered = new ConcurrentHashMap<>();

  BucketLookups(IndexCalls calls) {
    this.calls = calls;
  }

  /**
   * @param first the group of the name's scope
   */
  CompletionStage<Optional<Bucket>> find(String first, String name) {
    var group = remembered.get(name);
    if (group == null) {
      return findFrom(first, name);
    }
    return findIn(group, name)
        .thenCompose(
            found ->
                found.isPresent()
                    ? CompletableFuture.completedStage(found)
                    : findFrom(first, name));
  }

  private CompletionStage<Optional<Bucket>> findFrom(String first, String name) {
    return calls
        .call(first, new IndexCall.FindBucket(name), IndexReply.class)
        .thenCompose(
            reply ->
                reply instanceof IndexReply.Elsewhere(var group)
                    ? findIn(group, name)
                    : CompletableFuture.completedStage(((IndexReply.OneBucket) reply).bucket()));
  }

  private CompletionStage<Optional<Bucket>> findIn(String group, String name) {
    return calls
        .call(group, new IndexCall.FindBucket(name), IndexReply.OneBucket.class)
        .thenApply(IndexReply.OneBucket::bucket)
        .whenComplete(
            (found, failure) -> {
              if (failure == null && found.isPresent()) {
                remember(name, group);
              } else {
                remembered.remove(name);
              }
            });
  }

  private void remember(String name, String group) {
    if (remembered.put(name, group) == null && remembered.size() > REMEMBERED_MAX) {
      remembered.clear();
    }
  }

  /**
   * As {@link ObjectIndex#createBucket}.
   *
   * @param first the group of the name's scope
   * @param admit fails if the bucket must not be created in another group than that
   */
  CompletionStage<Optional<Bucket>> create(
      String first, Bucket bucket, Function<Bucket, CompletionStage<Void>> admit) {
    var local = BucketHome.in(first, bucket);
    return calls
        .call(first, new IndexCall.CreateBucket(local), IndexReply.class)
        .thenCompose(
            reply ->
                reply instanceof IndexReply.Elsewhere(var group)
                    ? admit
                        .apply(bucket)
                        .thenCompose(_ -> createIn(group, BucketHome.in(group, bucket)))
                    : CompletableFuture.completedStage(
                        ((IndexReply.OneBucket) reply)
                            .bucket()
                            .or(() -> Optional.of(local).filter(made -> !made.equals(bucket)))));
  }

  private CompletionStage<Optional<Bucket>> createIn(String group, Bucket bucket) {
    return calls
        .call(group, new IndexCall.CreateBucket(bucket), IndexReply.OneBucket.class)
        .thenApply(reply -> reply.bucket().or(() -> Optional.of(bucket)));
  }
}
