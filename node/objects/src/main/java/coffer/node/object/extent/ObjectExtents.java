package coffer.node.object.extent;

import coffer.node.index.ObjectIndex;
import coffer.node.index.record.Extent;
import coffer.node.index.record.FoundObject;
import coffer.node.index.record.ObjectRecord;
import coffer.node.index.record.PagedObject;
import coffer.node.object.extent.Landmarks.Landmark;
import coffer.store.bucket.Bucket;
import coffer.store.object.ObjectInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The extents of one version of an object. All of a short object, and the last few of a long one,
 * have come with its row. The others are read from the index when they are needed. Thread-safe.
 */
public final class ObjectExtents {
  private final ObjectInfo info;
  private final List<PlacedExtent> tail;
  private final Optional<ExtentSearch> search;

  private ObjectExtents(ObjectInfo info, List<PlacedExtent> tail, Optional<ExtentSearch> search) {
    this.info = info;
    this.tail = tail;
    this.search = search;
  }

  public static ObjectExtents of(
      FoundObject found, ObjectIndex index, Bucket bucket, Landmarks landmarks) {
    return switch (found) {
      case ObjectRecord(var info, var all) ->
          new ObjectExtents(info, PlacedExtent.from(0, 0, all), Optional.empty());
      case PagedObject object -> {
        var tail =
            PlacedExtent.before(object.count(), object.info().size(), object.tail().extents());
        var first = new Landmark(tail.getFirst().index(), tail.getFirst().start(), "");
        var search = new ExtentSearch(new ExtentPages(index, bucket, object), landmarks, first);
        yield new ObjectExtents(object.info(), tail, Optional.of(search));
      }
    };
  }

  /** Without parts if {@link #isPaged}. */
  public ObjectInfo info() {
    return info;
  }

  public boolean isPaged() {
    return search.isPresent();
  }

  public int count() {
    return tail.isEmpty() ? 0 : tail.getLast().index() + 1;
  }

  public Extent last() {
    return tail.getLast().extent();
  }

  /** The index of the first extent with a greater part number. */
  public int indexAfter(int number) {
    return search
        .map(paged -> paged.pages().indexAfter(number))
        .orElseGet(
            () -> (int) tail.stream().filter(each -> each.extent().partNumber() <= number).count());
  }

  /** The extent with an index, perhaps without its data. */
  public CompletionStage<PlacedExtent> withIndex(int index) {
    int inTail = index - tail.getFirst().index();
    return inTail >= 0
        ? CompletableFuture.completedFuture(tail.get(inTail))
        : search.orElseThrow().withIndex(index);
  }

  /** The extent with a byte of the object, perhaps without its data. */
  public CompletionStage<PlacedExtent> withByte(long offset) {
    return offset >= tail.getFirst().start()
        ? CompletableFuture.completedFuture(
            tail.stream().filter(each -> each.end() > offset).findFirst().orElseThrow())
        : search.orElseThrow().withByte(offset);
  }

  /**
   * Returns consecutive extents with their data, which include that with the byte at {@code
   * offset}.
   *
   * @param end where the reader will stop
   * @param heapBytes about the most memory that they should take
   * @param before the last extent of the reader's previous page
   */
  public CompletionStage<List<PlacedExtent>> page(
      long offset, long end, int heapBytes, Optional<PlacedExtent> before) {
    return search.isEmpty() || offset >= tail.getFirst().start()
        ? CompletableFuture.completedFuture(tail)
        : search.get().page(offset, end, heapBytes, before);
  }

  /**
   * Passes the extents {@code [from, to)} to a visitor, a page at a time and perhaps without their
   * data.
   */
  public CompletionStage<Void> forEachPage(int from, int to, Consumer<List<Extent>> visitor) {
    if (from >= to) {
      return CompletableFuture.completedFuture(null);
    }
    int first = tail.getFirst().index();
    if (from >= first) {
      return CompletableFuture.completedFuture(tail.subList(from - first, to - first))
          .thenAccept(rest -> visitor.accept(rest.stream().map(PlacedExtent::extent).toList()));
    }
    return search
        .orElseThrow()
        .pages()
        .read(from, Math.min(to, first), Long.MAX_VALUE, Long.MAX_VALUE, ExtentSearch.LISTING_BYTES)
        .thenCompose(
            page -> {
              visitor.accept(page);
              return forEachPage(from + page.size(), to, visitor);
            });
  }

  /**
   * Maps the extents {@code [from, to)} a page at a time, so that only the results stay in memory.
   */
  public <T> CompletionStage<List<T>> map(
      int from, int to, Function<List<Extent>, List<T>> ofPage) {
    var all = new ArrayList<T>();
    return forEachPage(from, to, page -> all.addAll(ofPage.apply(page))).thenApply(_ -> all);
  }

  /** Keeps a paged object readable for another minute, and returns whether it has been deleted. */
  public CompletionStage<Boolean> keep() {
    return search.orElseThrow().pages().keep();
  }
}
