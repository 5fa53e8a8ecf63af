package coffer.node.cluster.check;

import coffer.kms.stage.Reason;
import coffer.node.cluster.census.Holders;
import coffer.node.cluster.census.Holding;
import coffer.node.cluster.check.CheckEvent.Cause;
import coffer.node.index.GroupRows;
import coffer.node.index.GroupRows.BlobRow;
import coffer.node.index.VersionBlobs;
import coffer.node.peer.Member;
import coffer.node.storage.BlobStore;
import coffer.node.storage.disk.ChunkLayout;
import coffer.store.bucket.Bucket;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One search for the unreadable objects of a group that this node has the rows of. Blocks. */
final class GroupCheck {
  private static final Logger LOG = LoggerFactory.getLogger(GroupCheck.class);
  private static final long PROGRESS_NANOS = Duration.ofSeconds(1).toNanos();

  private final GroupRows rows;
  private final Holders holders;
  private final Question.Check question;
  private final CheckEvent.Sink sink;
  private long buckets;
  private long objects;
  private long bytes;
  private long reportedAt = System.nanoTime();

  GroupCheck(GroupRows rows, Holders holders, Question.Check question, CheckEvent.Sink sink) {
    this.rows = rows;
    this.holders = holders;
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
    LOG.warn("a check cannot read {}: {}", what, Reason.of(failed));
    sink.accept(
        new CheckEvent.Gap(
            "cannot read %s from the index: %s"
                .formatted(
                    what,
                    rows.damage() == GroupRows.Damage.NONE
                        ? "see the node's log"
                        : "it is damaged")));
  }

  private void check(Bucket bucket, List<VersionBlobs> versions)
      throws IOException, InterruptedException {
    var blobIds =
        versions.stream().flatMap(one -> one.blobs().stream()).map(BlobRow::blobId).toList();
    var holdings = holders.of(blobIds).iterator();
    for (var version : versions) {
      var causes = new TreeSet<Cause>();
      if (version.damaged()) {
        causes.add(Cause.DAMAGED);
      }
      for (var blob : version.blobs()) {
        cause(blob, holdings.next()).ifPresent(causes::add);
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
    boolean readable = question.deep() ? read(blob, holding) : !holding.sound().isEmpty();
    // Its object may have been deleted since the page was read.
    if (readable || !rows.refersTo(blob)) {
      return Optional.empty();
    }
    holders.tell(blob.blobId(), holding.lacking());
    return Optional.of(holders.anyUnasked() ? Cause.UNAVAILABLE : Cause.LOST);
  }

  /** Reads all copies, and tells the nodes whose copy is not what they thought. */
  private boolean read(BlobRow blob, Holding known) throws IOException, InterruptedException {
    var copies = Stream.concat(known.sound().stream(), known.damaged().stream()).toList();
    var bad = new HashSet<Member>();
    boolean readable = !copies.isEmpty();
    for (int chunk = 0; readable && chunk < ChunkLayout.chunksFor(blob.storedBytes()); chunk++) {
      readable = false;
      for (var node : copies) {
        var sound = holders.verify(node, blob.blobId(), chunk);
        readable |= sound.orElse(false);
        if (!sound.orElse(true)) {
          bad.add(node);
        }
      }
      long left = blob.storedBytes() - (long) chunk * BlobStore.CHUNK_BYTES;
      bytes += Math.min(left, BlobStore.CHUNK_BYTES);
      reportIfDue();
    }
    holders.tell(
        blob.blobId(),
        Stream.concat(copies.stream(), known.lacking().stream())
            .distinct()
            .filter(node -> bad.contains(node) == known.sound().contains(node))
            .toList());
    return readable;
  }

  private void reportIfDue() throws IOException {
    if (System.nanoTime() - reportedAt >= PROGRESS_NANOS) {
      report();
    }
  }

  private void report() throws IOException {
    sink.accept(new CheckEvent.Progress(buckets, objects, bytes));
    buckets = 0;
    objects = 0;
    bytes = 0;
    reportedAt = System.nanoTime();
  }
}
