package coffer.node.object;

import coffer.node.index.record.Extent;
import coffer.node.index.record.ExtentQuery;
import coffer.store.object.TransferPace;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The parts of one download in their order. It has one page of their slices, and for a fast client
 * reads the next one ahead. For one thread at a time, except for {@link #close}.
 */
final class DownloadParts {
  /**
   * A page for a fast client has up to 1,000 parts. Two of them and their plaintext fit into its
   * reservation.
   */
  private static final int PAGE_BYTES_MAX = 1000 * ExtentQuery.EXTENT_BYTES;

  private static final int PAGE_BYTES_MIN = 96 << 10;

  /** Each inline slice takes some microseconds, however short it is. */
  private static final int RUN_SLICES_MAX = 128;

  /** Opens the slices of one page. */
  interface Opener {
    /** Opens the slices {@code [from, to)}: one in a blob, or any number of inline ones. */
    CompletionStage<Download.Part> open(int from, int to);
  }

  private final SlicePages pages;
  private final long length;
  private final SharedExtents shared;
  private final TransferPace pace;
  private final Function<List<Slice>, Opener> openers;

  private List<Slice> page = List.of();
  private @Nullable Opener opener;
  private int next;

  /** The number of bytes of the download up to the end of the page. */
  private long pageEnd;

  private @Nullable CompletionStage<List<Slice>> ahead;

  @GuardedBy("this")
  private Runnable unshare = () -> {};

  @GuardedBy("this")
  private boolean closed;

  DownloadParts(
      SlicePages pages,
      long length,
      SharedExtents shared,
      TransferPace pace,
      Function<List<Slice>, Opener> openers) {
    this.pages = pages;
    this.length = length;
    this.shared = shared;
    this.pace = pace;
    this.openers = openers;
  }

  /** Reads the first page, and returns its slices. */
  CompletionStage<List<Slice>> begin() {
    return pages.from(0, pageBytes()).thenApply(this::turnTo);
  }

  /**
   * Opens the next part. Inline slices that follow each other become one, so that the records of a
   * log are not sent one by one.
   *
   * @param bytesMax the size at which such a part ends
   * @param fast whether the download has its reservation
   * @param caller runs the work that follows a wait
   */
  CompletionStage<Download.Part> next(int bytesMax, boolean fast, Executor caller) {
    if (next == page.size()) {
      var coming =
          ahead != null
              ? ahead
              : pages.from(pageEnd, fast ? pageBytes() : SharedExtents.UNCOUNTED_BYTES / 2);
      ahead = null;
      return Download.continueOn(caller, coming)
          .thenApply(this::turnTo)
          .thenCompose(_ -> next(bytesMax, fast, caller));
    }
    if (fast && ahead == null && pageEnd < length) {
      ahead = pages.from(pageEnd, pageBytes());
    }
    int from = next++;
    long bytes = page.get(from).length();
    while (next < page.size()
        && next - from < RUN_SLICES_MAX
        && joins(page.get(from), page.get(next))
        && bytes + page.get(next).length() <= bytesMax) {
      bytes += page.get(next++).length();
    }
    return Objects.requireNonNull(opener).open(from, next);
  }

  private static boolean joins(Slice first, Slice later) {
    return first.extent().location() instanceof Extent.Inline
        && later.extent().location() instanceof Extent.Inline
        && StreamCiphers.opensTogether(first.extent().sealedKey())
        && first.extent().sealedKey().sameAs(later.extent().sealedKey());
  }

  private int pageBytes() {
    return Math.clamp(length / 4, PAGE_BYTES_MIN, PAGE_BYTES_MAX);
  }

  private List<Slice> turnTo(List<Slice> slices) {
    page = share(slices);
    opener = openers.apply(page);
    next = 0;
    for (var slice : slices) {
      pageEnd += slice.length();
    }
    return page;
  }

  private synchronized List<Slice> share(List<Slice> slices) {
    unshare();
    if (closed) {
      return slices;
    }
    var share = shared.share(slices);
    share.ifPresentOrElse(granted -> unshare = granted.release(), pace::keepAdmitted);
    return share.map(SharedExtents.Share::slices).orElse(slices);
  }

  private synchronized void unshare() {
    unshare.run();
    unshare = () -> {};
  }

  void dropReadAhead() {
    ahead = null;
  }

  /** Ends the sharing of its slices. */
  synchronized void close() {
    closed = true;
    unshare();
  }
}
