package coffer.node.storage.repair;

import coffer.node.peer.partition.Catalogue;
import coffer.node.peer.partition.HeldBlob;
import coffer.node.runtime.pace.Throttle;
import coffer.node.runtime.scrub.Scrubbed;
import coffer.node.storage.disk.LocalBlobs;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Gatherers;

/**
 * A node's copies, as its scrub reads them.
 *
 * @param verdicts receives what each copy has shown
 */
record ScrubbedBlobs(
    LocalBlobs local, Supplier<Catalogue> catalogue, BiConsumer<String, CopyVerdict> verdicts)
    implements Scrubbed {
  static final int PAGE = 256;

  /** The most pieces that are read at once. */
  private static final int WIDTH_MAX = 32;

  @Override
  public Optional<Size> size() {
    return Optional.of(catalogue.get())
        .filter(Catalogue::complete)
        .map(Catalogue::totals)
        .map(
            totals ->
                new Size(
                    Math.ceilDiv(totals.blobs(), width(totals.blobs())), totals.storedBytes()));
  }

  @Override
  public List<Item> next(Optional<String> after) {
    // A damaged position must not stop the scrub for good.
    var page = catalogue.get().inDiskOrder(after.filter(DamagedCopies::isPiece), PAGE);
    return page.stream()
        .gather(Gatherers.windowFixed(width(page.size())))
        .<Item>map(pieces -> new Row(this, pieces))
        .toList();
  }

  /**
   * Returns how many pieces to read at once: one for each drive, since consecutive pieces of the
   * catalogue are usually on different drives. Without pieces, the drives are not asked.
   */
  private int width(long pieces) {
    return pieces == 0 ? 1 : Math.clamp(local.drives(), 1, WIDTH_MAX);
  }

  private void verify(HeldBlob blob, Throttle throttle) throws InterruptedException {
    if (!local.isOpen(blob.blobId())) {
      var verdict = CopyVerdict.of(local, blob.blobId(), 0, Math.max(1, blob.chunks()), throttle);
      // Reading an incomplete copy can prove that it is damaged, but not that it is sound, so only
      // damage is reported for it.
      if (blob.whole() || verdict instanceof CopyVerdict.Damaged) {
        verdicts.accept(blob.blobId(), verdict);
      }
    }
  }

  /** Pieces that are read side by side. */
  record Row(ScrubbedBlobs all, List<HeldBlob> pieces) implements Item {
    @Override
    public String name() {
      return pieces.getLast().blobId();
    }

    @Override
    public long bytes() {
      return pieces.stream().mapToLong(HeldBlob::storedBytes).sum();
    }

    @Override
    public Instant written() {
      return Instant.ofEpochMilli(
          pieces.stream()
              .map(HeldBlob::blobId)
              .mapToLong(LocalBlobs::millisOf)
              .min()
              .orElseThrow());
    }

    @Override
    public void verify(Throttle throttle) throws InterruptedException {
      if (pieces.size() == 1) {
        all.verify(pieces.getFirst(), throttle);
        return;
      }
      var reads = pieces.stream().map(piece -> read(piece, throttle)).toList();
      try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
        for (var read : threads.invokeAll(reads)) {
          if (read.state() == Future.State.FAILED) {
            throw new CompletionException(read.exceptionNow());
          }
        }
      }
    }

    private Callable<HeldBlob> read(HeldBlob piece, Throttle throttle) {
      return () -> {
        all.verify(piece, throttle);
        return piece;
      };
    }
  }
}
