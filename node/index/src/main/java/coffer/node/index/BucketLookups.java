package coffer.node.index;

import coffer.cache.Caches;
import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexCalls;
import coffer.node.index.call.IndexReply;
import coffer.node.index.row.BucketCodec;
import coffer.node.peer.placement.BucketHome;
import coffer.store.bucket.Bucket;
import com.github.benmanes.caffeine.cache.Cache;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Finds and creates buckets by name. The group of the name's scope is asked first, and may refer
 * the caller to another one. It does that only for a name that it lacks and will never get. So a
 * name is unique, and its lookup linearizable, whatever this node knows of the groups. Thread-safe;
 * nothing blocks.
 */
final class BucketLookups {
  /** With more buckets in use, some lookups take two calls. */
  private static final int REMEMBERED_HEAP_DIVISOR = 128;

  private static final int LARGE_HEAP_DIVISOR = 32;

  private record Large(Bucket bucket, long fingerprint) {}

  private final IndexCalls calls;

  /** The groups of the buckets that were last found by a referral. */
  private final Cache<String, String> remembered =
      Caches.<String, String>ofHeap(REMEMBERED_HEAP_DIVISOR, (name, _) -> name.length()).build();

  /** Large buckets as they were last found. Each lookup has the index confirm or replace them. */
  private final Cache<String, Large> large =
      Caches.<String, Large>ofHeap(LARGE_HEAP_DIVISOR, (_, kept) -> kept.bucket.bytes()).build();

  BucketLookups(IndexCalls calls) {
    this.calls = calls;
  }

  /**
   * @param first the group of the name's scope
   */
  CompletionStage<Optional<Bucket>> find(String first, String name) {
    var group = remembered.getIfPresent(name);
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
    return ask(first, name)
        .thenCompose(
            reply ->
                reply instanceof IndexReply.Elsewhere(var group)
                    ? findIn(group, name)
                    : CompletableFuture.completedStage(((IndexReply.OneBucket) reply).bucket()));
  }

  private CompletionStage<Optional<Bucket>> findIn(String group, String name) {
    return ask(group, name)
        .thenApply(reply -> ((IndexReply.OneBucket) reply).bucket())
        .whenComplete(
            (found, failure) -> {
              if (failure == null && found.isPresent()) {
                remembered.put(name, group);
              } else {
                remembered.invalidate(name);
              }
            });
  }

  /** A large bucket travels, and is decoded, only when it has changed. */
  private CompletionStage<IndexReply> ask(String group, String name) {
    var known = Optional.ofNullable(large.getIfPresent(name));
    return calls
        .call(
            group, new IndexCall.FindBucket(name, known.map(Large::fingerprint)), IndexReply.class)
        .thenApply(
            reply -> {
              if (reply instanceof IndexReply.Done) {
                return new IndexReply.OneBucket(Optional.of(known.orElseThrow().bucket));
              }
              if (reply instanceof IndexReply.OneBucket(var found)) {
                found
                    .filter(Bucket::isLarge)
                    .ifPresentOrElse(
                        bucket ->
                            large.put(
                                name,
                                new Large(
                                    bucket, BucketCodec.fingerprint(BucketCodec.encode(bucket)))),
                        () -> large.invalidate(name));
              }
              return reply;
            });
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
