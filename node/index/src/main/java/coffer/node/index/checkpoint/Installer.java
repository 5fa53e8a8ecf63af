package coffer.node.index.checkpoint;

import coffer.node.index.checkpoint.Installation.Step;
import coffer.node.index.database.IndexRows;
import coffer.node.index.database.RowDamage;
import coffer.node.index.log.DamagedLogException;
import coffer.node.index.log.LogPosition;
import coffer.node.runtime.Folders;
import coffer.stage.Reason;
import java.io.IOException;
import java.io.Serial;
import java.nio.file.Path;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The replacement of a replica's rows by one checkpoint of another: fetch, verify, swap. Until the
 * swap the rows here are not touched. Blocks; one installation at a time.
 */
final class Installer {
  /** Room beyond the files, for the flushes and compactions of both databases. */
  private static final long SPARE_BYTES_MAX = 256L << 20;

  private final Replica replica;
  private final IncomingFiles incoming;
  private final Progress progress;
  private final Path staged;
  private final ReentrantLock lock = new ReentrantLock();

  /** Thrown when the disk has no room for a checkpoint, whichever node sends it. */
  static final class NoRoom extends IOException {
    @Serial private static final long serialVersionUID = 1L;

    NoRoom(String message) {
      super(message);
    }
  }

  /** The work on the received rows before they replace those here. */
  @FunctionalInterface
  interface Preparation {
    void prepare(IndexRows received) throws IOException;
  }

  Installer(Replica replica, IncomingFiles incoming, Progress progress) {
    this.replica = replica;
    this.incoming = incoming;
    this.progress = progress;
    staged = replica.folder("staged");
  }

  /**
   * @param after the checkpoint must include a later entry
   */
  void install(RowSource source, long after, Preparation preparation) throws IOException {
    lock.lock();
    try {
      Folders.delete(staged);
      var offer = source.offer(after, replica.keys().accepted());
      if (offer.index() <= after) {
        throw new IOException("node " + source.node() + " is not ahead of this one");
      }
      fetch(source, offer);
      progress.advance(source.node(), Step.VERIFYING, 0);
      try {
        incoming.stage(offer, staged);
        replica.rows().adopt(staged, prepared(source, offer, preparation));
      } finally {
        Folders.delete(staged);
      }
      progress.advance(source.node(), Step.ENTRIES, 0);
    } finally {
      lock.unlock();
    }
  }

  private void fetch(RowSource source, Offer offer) throws IOException {
    incoming.setSource(source.node());
    incoming.keepOnly(offer);
    long received = incoming.bytes();
    progress.files(source.node(), received, offer.bytes());
    requireRoom(offer, received);
    for (var file : offer.files()) {
      incoming.fetch(file, source, bytes -> progress.advance(source.node(), Step.FILES, bytes));
    }
  }

  private void requireRoom(Offer offer, long received) throws NoRoom {
    long rewritten = replica.keys().earlier(offer.key()).isPresent() ? offer.bytes() : 0;
    long needed = offer.bytes() - received + rewritten + Math.min(offer.bytes(), SPARE_BYTES_MAX);
    long free = replica.freeBytes().getAsLong();
    if (free < needed) {
      throw new NoRoom(
          "not enough space for another node's index rows: the disk of %s has %d MiB free, and needs %d MiB"
              .formatted(replica.rows().directory(), free >> 20, Math.ceilDiv(needed, 1 << 20)));
    }
  }

  private LogPosition prepared(RowSource source, Offer offer, Preparation preparation)
      throws IOException {
    try (var rows = StagedRows.open(staged, replica.keys(), offer.key())) {
      if (rows.rows().applied().index() < offer.index()) {
        throw new DamagedLogException("they end before entry " + offer.index());
      }
      preparation.prepare(rows.rows());
      return rows.rows().persist();
    } catch (RuntimeException failed) {
      if (!(failed instanceof DamagedLogException) && !RowDamage.in(failed)) {
        throw failed;
      }
      incoming.clear();
      source.doubt();
      throw new IOException(
          "the rows of node " + source.node() + " are damaged: " + Reason.of(failed), failed);
    }
  }

  /** Deletes all that was received, unless an installation is under way. */
  void clear() throws IOException {
    if (lock.tryLock()) {
      try {
        Folders.delete(staged);
        incoming.clear();
      } finally {
        lock.unlock();
      }
    }
  }
}
