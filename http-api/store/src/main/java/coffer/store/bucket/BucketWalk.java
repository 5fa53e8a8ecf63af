package coffer.store.bucket;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A walk over many buckets that has the documents of only one in memory at a time. Blocks.
 *
 * @param pages lists up to a number of {@link Bucket#outline outlines} after a name
 * @param lookup finds a whole bucket by its name
 */
public record BucketWalk(
    BiFunction<String, Integer, CompletionStage<List<Bucket>>> pages,
    Function<String, CompletionStage<Optional<Bucket>>> lookup) {
  private static final int PAGE = 1000;

  /** The walk over the buckets of a kind in all accounts, without zones that do not answer. */
  public static BucketWalk of(Buckets buckets, BucketKind kind) {
    return new BucketWalk(
        (after, limit) -> buckets.list(kind, Buckets.ANY_ACCOUNT, after, limit), buckets::find);
  }

  /** The outlines by name, read a page at a time. */
  public Stream<Bucket> outlines() {
    return Stream.iterate(
            page(""),
            page -> !page.isEmpty(),
            page -> page.size() < PAGE ? List.of() : page(page.getLast().name()))
        .flatMap(List::stream);
  }

  /** The present state of a listed bucket; empty if it has been deleted. */
  public Optional<Bucket> whole(Bucket outline) {
    return lookup
        .apply(outline.name())
        .toCompletableFuture()
        .join()
        .filter(found -> found.id().equals(outline.id()));
  }

  /** Passes on the whole of each bucket whose outline is wanted. */
  public void forEach(Predicate<Bucket> wanted, Consumer<Bucket> use) {
    outlines().filter(wanted).forEach(outline -> whole(outline).ifPresent(use));
  }

  private List<Bucket> page(String after) {
    return pages.apply(after, PAGE).toCompletableFuture().join();
  }
}
