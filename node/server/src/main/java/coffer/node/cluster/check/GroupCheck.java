package coffer.node.cluster.check;

import coffer.kms.envelope.SealedKey;
import coffer.node.cluster.census.Holding;
import coffer.node.cluster.census.Holdings;
import coffer.node.cluster.check.CheckEvent.Cause;
import coffer.node.index.GroupRows;
import coffer.node.index.GroupRows.BlobRow;
import coffer.node.index.VersionBlobs;
import coffer.node.peer.placement.Slot;
import coffer.node.storage.BlobStore;
import coffer.stage.Reason;
import coffer.store.bucket.Bucket;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One search for the unreadable objects of a group that this node has the rows of. Blocks. */
final class GroupCheck {
  private static final Logger LOG = LoggerFactory.getLogger(GroupCheck.class);
  private static final long PROGRESS_NANOS = Duration.ofSeconds(1).toNanos();

  private final GroupRows rows;
  private final Holdings holdings;
  private final Predicate<SealedKey> keyGone;
  private final Question.Check question;
  private final CheckEvent.Sink sink;
  private long buckets;
  private long objects;
  private long bytes;
  private long badPieces;
  private long reportedAt = System.nanoTime();

  GroupCheck(
      GroupRows rows,
      Holdings holdings,
      Predicate<SealedKey> keyGone,
      Question.Check question,
      CheckEvent.Sink sink) {
    this.keyGone = keyGone;
    this.rows = rows;
    this.holdings = holdings;
    this.question = question;
    this.sink = sink;
  }

  void run() throws IOException, InterruptedException {
    try {
      var pages = rows.buckets();
      for (var page = pages.next(); page.isPresent(); page = pages.next()) {
        for (var bucket : page.get()) {
          if (question.bucket() == null || bucket.name().equals(question.bucket())) {
            check(bucket);
          }
        }
      }
    } catch (RuntimeException failed) {
      unread("the buckets of " + rows.group(), failed);
    }
    if (rows.diverged()) {
      sink.accept(
          new CheckEvent.Gap(
              "the replicas of %s have diverged, so objects may be missing: see coffer status"
                  .formatted(rows.group())));
    }
    report();
  }

  private void check(GroupRows.BucketRow row) throws IOException, InterruptedException {
    buckets++;
    if (row.bucket().isEmpty()) {
      sink.accept(
          new CheckEvent.Gap(
              "the row of bucket " + row.name() + " is damaged, so none of its objects is served"));
      return;
    }
    var bucket = row.bucket().get();
    for (var pages : rows.versions(bucket)) {
      try {
        for (var page = pages.next(); page.isPresent(); page = pages.next()) {
          check(bucket, page.get());
        }
      } catch (RuntimeException failed) {
        unread("all objects of bucket " + bucket.name(), failed);
      }
    }
  }

  private void unread(String what, RuntimeException failed) throws IOException {
    sink.accept(
        new CheckEvent.Gap(
            "cannot read %s from the index: %s"
                .formatted(
                    what,
                    rows.damage() == GroupRows.Damage.NONE
                        ? "see the node's log"
                        : "it is damaged")));
    // Not reached if the failure was that of the sink, whose client has left.
    LOG.warn("a check cannot read {}: {}", what, Reason.of(failed));
  }

  private void check(Bucket bucket, List<VersionBlobs> versions)
      throws IOException, InterruptedException {
    var blobIds =
        versions.stream().flatMap(one -> one.blobs().stream()).map(BlobRow::blobId).toList();
    var found = holdings.of(blobIds).iterator();
    for (var version : versions) {
      var causes = new TreeSet<Cause>();
      if (version.damaged()) {
        causes.add(Cause.DAMAGED);
      }
      if (version.sealedKeys().stream().anyMatch(keyGone)) {
        causes.add(Cause.KEY_DELETED);
      }
      for (var blob : version.blobs()) {
        cause(blob, found.next()).ifPresent(causes::add);
      }
      if (!causes.isEmpty()) {
        sink.accept(
            new CheckEvent.Unreadable(
                bucket.name(),
                version.key(),
                version.versionId().orElse(null),
                version.uploadId().orElse(null),
                causes.last()));
      }
      objects++;
      reportIfDue();
    }
  }

  private Optional<Cause> cause(BlobRow blob, Holding holding)
      throws IOException, InterruptedException {
    boolean readable = question.deep() ? read(blob, holding) : holding.state().isReadable();
    // Its object may have been deleted since the page was read.
    if (readable || !rows.refersTo(blob)) {
      return Optional.empty();
    }
    holdings.tell(holding.lacking());
    return Optional.of(holdings.anyUnasked() ? Cause.UNAVAILABLE : Cause.LOST);
  }

  /** Reads all pieces, and tells the nodes whose piece is not what they thought. */
  private boolean read(BlobRow blob, Holding known) throws IOException, InterruptedException {
    var pieces = Stream.concat(known.readable().stream(), known.damaged().stream()).toList();
    var reads = new PieceVerification(pieces, blob.storedBytes());
    for (int chunk = 0; reads.isReadable() && chunk < reads.chunks(); chunk++) {
      reads.read(chunk, holdings::verify);
      long left = blob.storedBytes() - (long) chunk * BlobStore.CHUNK_BYTES;
      bytes += pieces.isEmpty() ? 0 : Math.min(left, BlobStore.CHUNK_BYTES);
      reportIfDue();
    }
    // Repair knows the slots that a moving blob has yet to fill.
    var lacking = known.state() == Holding.State.MOVING ? List.<Slot>of() : known.lacking();
    holdings.tell(
        Stream.concat(pieces.stream(), lacking.stream())
            .distinct()
            .filter(piece -> reads.isBad(piece) == known.readable().contains(piece))
            .toList());
    if (reads.isReadable()) {
      badPieces +=
          Stream.concat(pieces.stream(), lacking.stream())
              .distinct()
              .filter(piece -> !pieces.contains(piece) || reads.isBad(piece))
              .count();
    }
    return reads.isReadable();
  }

  private void reportIfDue() throws IOException {
    if (System.nanoTime() - reportedAt >= PROGRESS_NANOS) {
      report();
    }
  }

  private void report() throws IOException {
    sink.accept(new CheckEvent.Progress(buckets, objects, bytes, badPieces));
    badPieces = 0;
    buckets = 0;
    objects = 0;
    bytes = 0;
    reportedAt = System.nanoTime();
  }
}
