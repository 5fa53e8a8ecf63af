package coffer.node.object;

import coffer.node.index.record.Extent;
import coffer.node.object.extent.ObjectExtents;
import coffer.node.object.extent.PlacedExtent;
import coffer.node.object.hold.ReadHolds;
import coffer.stage.Timeouts;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A range of an object that stays readable when the object is deleted. Thread-safe.
 *
 * <p>The blobs of each page are held once it has been read. For the later pages, the index is asked
 * every few seconds to keep the extents, and when it answers that the object is gone, all their
 * blobs are held too.
 */
final class HeldRange implements SlicePages {
  private static final Duration RENEWAL = Duration.ofSeconds(10);

  private final ObjectExtents extents;
  private final long from;
  private final long end;
  private volatile Optional<PlacedExtent> lastRead = Optional.empty();

  /** The blobs that were read before the hold began. */
  @GuardedBy("this")
  private final List<String> unheld = new ArrayList<>();

  @GuardedBy("this")
  private ReadHolds.@Nullable Hold hold;

  HeldRange(ObjectExtents extents, long from, long length) {
    this.extents = extents;
    this.from = from;
    end = from + length;
  }

  @Override
  public CompletionStage<List<Slice>> from(long position, int heapBytes) {
    long offset = from + position;
    if (offset == end) {
      // An empty range of a simple object needs its key all the same.
      return CompletableFuture.completedFuture(
          extents.count() == 1 ? List.of(new Slice(extents.last(), from, 0)) : List.of());
    }
    return extents
        .page(offset, end, heapBytes, lastRead)
        .thenApply(
            page -> {
              var slices = Slice.within(page, offset, end - offset);
              if (slices.isEmpty()) {
                throw new IllegalStateException(
                    "an object whose extents are shorter than its size");
              }
              var last = page.getLast();
              lastRead =
                  Optional.of(
                      new PlacedExtent(
                          last.index(), last.start(), last.extent().withoutInlineData()));
              add(blobIds(slices.stream().map(Slice::extent).toList()));
              return slices;
            });
  }

  /** Holds the range until the hold is closed. */
  void holdBy(ReadHolds.Hold opened) {
    synchronized (this) {
      hold = opened;
      opened.add(unheld);
      unheld.clear();
    }
    if (extents.isPaged()) {
      renewLater(opened, false);
    }
  }

  /** Holds all blobs of the range, also those whose pages have not been read. */
  CompletionStage<Void> holdAll() {
    return from == end
        ? CompletableFuture.completedFuture(null)
        : extents
            .withByte(from)
            .thenCompose(
                first ->
                    extents
                        .withByte(end - 1)
                        .thenCompose(
                            last ->
                                extents.forEachPage(
                                    first.index(), last.index() + 1, page -> add(blobIds(page)))));
  }

  private synchronized void add(List<String> blobIds) {
    if (hold == null) {
      unheld.addAll(blobIds);
    } else {
      hold.add(blobIds);
    }
  }

  /** A renewal that fails is repeated by the next one. */
  private void renewLater(ReadHolds.Hold opened, boolean allHeld) {
    Timeouts.SHARED.unless(
        opened.released(),
        RENEWAL.toNanos(),
        () ->
            CompletableFuture.completedFuture(extents)
                .thenCompose(ObjectExtents::keep)
                .thenCompose(
                    deleted ->
                        deleted && !allHeld
                            ? holdAll().thenApply(_ -> true)
                            : CompletableFuture.completedFuture(allHeld))
                .exceptionally(_ -> allHeld)
                .thenAccept(held -> renewLater(opened, held)));
  }

  private static List<String> blobIds(List<Extent> page) {
    var ids = new ArrayList<String>();
    for (var extent : page) {
      if (extent.location() instanceof Extent.Blob blob) {
        // The downloads of an object with thousands of parts share these strings.
        ids.add(page.size() == 1 ? blob.blobId() : blob.blobId().intern());
      }
    }
    return ids;
  }
}
