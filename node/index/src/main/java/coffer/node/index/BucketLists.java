package coffer.node.index;

import coffer.node.index.call.IndexCall;
import coffer.node.index.call.IndexCalls;
import coffer.node.index.call.IndexReply;
import coffer.stage.Reason;
import coffer.stage.StageFailure;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.Buckets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lists of buckets from several groups of the index. */
final class BucketLists {
  private static final Logger LOG = LoggerFactory.getLogger(BucketLists.class);

  /** Short, since zones that do not answer in time are left out of a listing. */
  private static final Duration DEADLINE = Duration.ofSeconds(2);

  private BucketLists() {}

  /** One page of the buckets of those groups that answer, by name. */
  static CompletionStage<List<Bucket>> of(
      IndexCalls calls, List<String> groups, IndexCall.ListBuckets call) {
    if (groups.size() == 1) {
      return page(calls, groups.getFirst(), call);
    }
    return merged(groups.stream().map(group -> ofZone(calls, group, call)), call.limit());
  }

  /** One page of the buckets of all groups, by name; fails unless every group answers. */
  static CompletionStage<List<Bucket>> complete(
      IndexCalls calls, List<String> groups, IndexCall.ListBuckets call) {
    if (groups.size() == 1) {
      return of(calls, groups, call);
    }
    return merged(groups.stream().map(group -> named(calls, group, call)), call.limit());
  }

  /**
   * One page of a group's buckets, and of the group that it refers to; fails unless both answer.
   */
  private static CompletionStage<List<Bucket>> page(
      IndexCalls calls, String group, IndexCall.ListBuckets call) {
    return calls
        .call(group, call, IndexReply.class)
        .thenCompose(
            reply ->
                reply instanceof IndexReply.SomeBuckets(var first, var next)
                    ? named(calls, next, call).thenApply(rest -> joined(first, rest, call.limit()))
                    : CompletableFuture.completedStage(((IndexReply.Buckets) reply).buckets()));
  }

  /** A name is in both pages if its bucket was deleted and created again between the two calls. */
  private static List<Bucket> joined(List<Bucket> earlier, List<Bucket> later, int limit) {
    var byName = new TreeMap<String, Bucket>();
    earlier.forEach(bucket -> byName.put(bucket.name(), bucket));
    later.forEach(bucket -> byName.put(bucket.name(), bucket));
    return byName.values().stream().limit(limit).toList();
  }

  /** As {@link #page}, with the name of a group that does not answer. */
  private static CompletionStage<List<Bucket>> named(
      IndexCalls calls, String group, IndexCall.ListBuckets call) {
    return page(calls, group, call)
        .exceptionallyCompose(failure -> CompletableFuture.failedStage(naming(group, failure)));
  }

  private static Throwable naming(String group, Throwable failure) {
    var cause = StageFailure.cause(failure);
    return cause instanceof StoreException silent && silent.failure() == Failure.UNAVAILABLE
        ? new StoreException(
            Failure.UNAVAILABLE,
            "The buckets cannot be listed, because %s does not answer."
                .formatted(
                    group.contains("/") ? group.replace('/', ' ') : "the index group " + group))
        : cause;
  }

  /** One page of the buckets of all accounts; fails unless every group answers. */
  static CompletionStage<List<Bucket>> all(
      IndexCalls calls, BucketGroups groups, String after, int limit) {
    var call = new IndexCall.ListBuckets(Buckets.ANY_ACCOUNT, after, limit);
    return merged(
        Stream.of(BucketKind.values())
            .flatMap(kind -> groups.of(kind).stream())
            .map(group -> page(calls, group, call)),
        limit);
  }

  private static CompletionStage<List<Bucket>> merged(
      Stream<CompletionStage<List<Bucket>>> asked, int limit) {
    var pages = asked.map(CompletionStage::toCompletableFuture).toList();
    return CompletableFuture.allOf(pages.toArray(CompletableFuture<?>[]::new))
        .thenApply(
            all ->
                pages.stream()
                    .flatMap(page -> page.join().stream())
                    .sorted(Comparator.comparing(Bucket::name))
                    .limit(limit)
                    .toList());
  }

  /** A bucket of an account; empty only if every group says that it has none. */
  static CompletionStage<Optional<Bucket>> any(
      IndexCalls calls, BucketGroups groups, String account) {
    var call = new IndexCall.ListBuckets(account, "", 1);
    CompletionStage<Optional<Bucket>> found = CompletableFuture.completedFuture(Optional.empty());
    for (var kind : BucketKind.values()) {
      for (var group : groups.of(kind)) {
        found =
            found.thenCombine(
                page(calls, group, call),
                (earlier, page) -> earlier.or(() -> page.stream().findFirst()));
      }
    }
    return found;
  }

  private static CompletionStage<List<Bucket>> ofZone(
      IndexCalls calls, String zone, IndexCall.ListBuckets call) {
    return calls
        .call(zone, call, DEADLINE)
        .thenApply(reply -> ((IndexReply.Buckets) reply).buckets())
        .exceptionally(
            failure -> {
              LOG.warn(
                  "bucket listing is incomplete, {} did not answer: {}", zone, Reason.of(failure));
              return List.of();
            });
  }
}
