package coffer.node.storage.repair;

import coffer.node.peer.partition.Catalogue;
import coffer.node.peer.partition.HeldBlob;
import coffer.node.runtime.pace.Throttle;
import coffer.node.runtime.scrub.Scrubbed;
import coffer.node.storage.disk.LocalBlobs;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * A node's copies, as its scrub reads them.
 *
 * @param verdicts receives what each copy has shown
 */
record ScrubbedBlobs(
    LocalBlobs local, Supplier<Catalogue> catalogue, BiConsumer<String, CopyVerdict> verdicts)
    implements Scrubbed {
  static final int PAGE = 256;

  private static final Pattern BLOB_ID = Pattern.compile("0[1-3][0-9a-f]{30}");

  @Override
  public Optional<Size> size() {
    return Optional.of(catalogue.get())
        .filter(Catalogue::complete)
        .map(Catalogue::totals)
        .map(totals -> new Size(totals.blobs(), totals.storedBytes()));
  }

  @Override
  public List<Item> next(Optional<String> after) {
    // A damaged position must not stop the scrub for good.
    return catalogue.get().inDiskOrder(after.filter(BLOB_ID.asMatchPredicate()), PAGE).stream()
        .<Item>map(blob -> new Copy(this, blob))
        .toList();
  }

  private void verify(HeldBlob blob, Throttle throttle) throws InterruptedException {
    if (!local.isOpen(blob.blobId())) {
      var verdict = CopyVerdict.of(local, blob.blobId(), 0, Math.max(1, blob.chunks()), throttle);
      // A part of a copy can show damage, but not soundness.
      if (blob.whole() || verdict instanceof CopyVerdict.Damaged) {
        verdicts.accept(blob.blobId(), verdict);
      }
    }
  }

  private record Copy(ScrubbedBlobs all, HeldBlob blob) implements Item {
    @Override
    public String name() {
      return blob.blobId();
    }

    @Override
    public long bytes() {
      return blob.storedBytes();
    }

    @Override
    public Instant written() {
      return Instant.ofEpochMilli(LocalBlobs.millisOf(blob.blobId()));
    }

    @Override
    public void verify(Throttle throttle) throws InterruptedException {
      all.verify(blob, throttle);
    }
  }
}
