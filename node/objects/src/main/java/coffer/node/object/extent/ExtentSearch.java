package coffer.node.object.extent;

import coffer.node.index.record.Extent;
import coffer.node.index.record.ExtentQuery;
import coffer.node.object.extent.Landmarks.Landmark;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The search in a paged object. It adds up the lengths of extents, from a landmark before the
 * wanted one or from the object's tail, whichever is nearer.
 *
 * @param tail the first of the extents that came with the object's row
 */
record ExtentSearch(ExtentPages pages, Landmarks landmarks, Landmark tail) {
  /** For a page that is read only for the lengths of its extents. */
  static final int LISTING_BYTES = 128 * ExtentQuery.EXTENT_BYTES;

  /** The extent with an index before the tail, without its data. */
  CompletionStage<PlacedExtent> withIndex(int index) {
    return forward(
            index,
            Landmark::index,
            from ->
                pages.read(from.index(), index + 1, Long.MAX_VALUE, Long.MAX_VALUE, LISTING_BYTES))
        .thenApply(List::getFirst);
  }

  /** The extent with a byte before the tail, without its data. */
  CompletionStage<PlacedExtent> withByte(long offset) {
    return forward(
            offset,
            Landmark::start,
            from ->
                pages.read(
                    from.index(),
                    tail.index(),
                    Long.MAX_VALUE,
                    offset + 1 - from.start(),
                    LISTING_BYTES))
        .thenApply(List::getFirst);
  }

  /**
   * The first page of the bytes {@code [offset, end)}, which begin before the tail.
   *
   * @param before an extent that may end at the offset, which saves the search
   */
  CompletionStage<List<PlacedExtent>> page(
      long offset, long end, int heapBytes, Optional<PlacedExtent> before) {
    Reading reading =
        from ->
            pages.read(
                from.index(), tail.index(), offset - from.start(), end - from.start(), heapBytes);
    return before
        .filter(extent -> extent.end() == offset)
        .map(extent -> forward(Landmark.after(extent), offset, Landmark::start, reading))
        .orElseGet(() -> forward(offset, Landmark::start, reading));
  }

  /** Lists all the extents {@code [from, to)} without their data. */
  CompletionStage<List<Extent>> list(int from, int to) {
    return pages
        .read(from, to, Long.MAX_VALUE, Long.MAX_VALUE, LISTING_BYTES)
        .thenCompose(
            page ->
                from + page.size() == to
                    ? CompletableFuture.completedFuture(page)
                    : list(from + page.size(), to)
                        .thenApply(rest -> Stream.concat(page.stream(), rest.stream()).toList()));
  }

  /** Reads the page that begins at a landmark. */
  private interface Reading {
    CompletionStage<List<Extent>> from(Landmark landmark);
  }

  /**
   * @param measure gives what the target is: an index or an offset
   */
  private CompletionStage<List<PlacedExtent>> forward(
      long target, ToLongFunction<Landmark> measure, Reading reading) {
    var below =
        landmarks.of(pages.name()).reversed().stream()
            .filter(each -> each.index() < tail.index() && measure.applyAsLong(each) <= target)
            .findFirst()
            .orElse(Landmark.FIRST);
    double perExtent = (double) measure.applyAsLong(tail) / tail.index();
    double ahead = (target - measure.applyAsLong(below)) / perExtent;
    double behind = (measure.applyAsLong(tail) - target) / perExtent;
    var start =
        ahead <= Math.max(behind, 2 * Landmarks.SPACING)
            ? CompletableFuture.completedFuture(below)
            : backward(tail, (int) behind + Landmarks.SPACING, target, measure);
    return start.thenCompose(from -> forward(from, target, measure, reading));
  }

  /** Returns the page from the extent with the target on. */
  private CompletionStage<List<PlacedExtent>> forward(
      Landmark from, long target, ToLongFunction<Landmark> measure, Reading reading) {
    if (from.index() >= tail.index()) {
      throw new IllegalStateException("an object whose extents are shorter than its size");
    }
    return reading
        .from(from)
        .thenCompose(
            page -> {
              if (!from.streamId().isEmpty()
                  && !from.streamId().equals(page.getFirst().streamId())) {
                landmarks.forget(pages.name());
                return forward(target, measure, reading);
              }
              var placed = PlacedExtent.from(from.index(), from.start(), page);
              landmarks.note(pages.name(), placed);
              var wanted =
                  placed.stream()
                      .dropWhile(each -> measure.applyAsLong(Landmark.after(each)) <= target)
                      .toList();
              return wanted.isEmpty()
                  ? forward(Landmark.after(placed.getLast()), target, measure, reading)
                  : CompletableFuture.completedFuture(wanted);
            });
  }

  /**
   * Returns the start of the extent with the target, which is about so many steps before a known
   * one.
   */
  private CompletionStage<Landmark> backward(
      Landmark above, int steps, long target, ToLongFunction<Landmark> measure) {
    int stride = Math.min(steps, LISTING_BYTES / ExtentQuery.EXTENT_BYTES);
    return list(Math.max(0, above.index() - stride), above.index())
        .thenCompose(
            extents -> {
              var placed = PlacedExtent.before(above.index(), above.start(), extents);
              if (placed.getFirst().index() == 0 && placed.getFirst().start() != 0) {
                throw new IllegalStateException(
                    "an object whose extents do not add up to its size");
              }
              landmarks.note(pages.name(), placed);
              var starts =
                  placed.stream()
                      .map(each -> new Landmark(each.index(), each.start(), ""))
                      .toList();
              return starts.reversed().stream()
                  .filter(each -> measure.applyAsLong(each) <= target)
                  .findFirst()
                  .<CompletionStage<Landmark>>map(CompletableFuture::completedFuture)
                  .orElseGet(() -> backward(starts.getFirst(), 2 * stride, target, measure));
            });
  }
}
