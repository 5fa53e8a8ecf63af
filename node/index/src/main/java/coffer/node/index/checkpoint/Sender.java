package coffer.node.index.checkpoint;

import coffer.durable.DurableFile;
import coffer.node.index.log.raft.KeptLog;
import coffer.node.runtime.Folders;
import coffer.stage.Reason;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The side of a replica from which others catch up, whether it leads or not. For each of them it
 * keeps a checkpoint and the log from there on, across restarts. {@code outgoing/<node id>/} has
 * the checkpoint's files under their fingerprints and the {@link Offer}; the time of its last
 * change is when that node was last heard from. Blocks.
 */
final class Sender {
  /** How long checkpoint and log are kept for a node that is silent. */
  static final Duration LEASE = Duration.ofMinutes(30);

  private static final Logger LOG = LoggerFactory.getLogger(Sender.class);
  private static final String OFFER = "offer";

  /** Files that only a checkpoint still has may take one of this many parts of the room. */
  private static final int ROOM_PARTS = 4;

  private final Replica replica;
  private final KeptLog log;
  private final InstantSource clock;
  private final Path outgoing;
  private final AtomicBoolean doubting = new AtomicBoolean();

  Sender(Replica replica, KeptLog log, InstantSource clock) {
    this.replica = replica;
    this.log = log;
    this.clock = clock;
    outgoing = replica.folder("outgoing");
  }

  /** Writes the answer to a node's request. */
  void answer(String node, Request request, OutputStream to) throws IOException {
    switch (request) {
      case Request.Checkpoint wanted -> {
        var offer = offer(node, wanted);
        if (offer.isPresent()) {
          to.write(offer.get().encode());
        }
      }
      case Request.File(var fingerprint, var offset) ->
          FilePieces.send(outgoing.resolve(node).resolve(fingerprint), offset, to);
      case Request.Entries(var after) -> {
        var entries = new EntryStream(to);
        entries.end(holdLog(node, after) && log.read(after, replica.committed().get(), entries));
      }
      case Request.Renewal(var committed) -> to.write(renew(node, committed) ? 1 : 0);
      case Request.Doubt() -> doubt(node);
    }
  }

  private synchronized Optional<Offer> offer(String node, Request.Checkpoint wanted)
      throws IOException {
    var key = replica.keys().names().getFirst();
    var kept = keptOffer(node);
    if (kept.isPresent()
        && kept.get().index() > wanted.after()
        && kept.get().key().equals(key)
        && wanted.keys().contains(key)
        && log.holds(node, kept.get().index())) {
      heardFrom(node);
      return kept;
    }
    dropCheckpoint(node);
    // First, so that no purge comes between the checkpoint and the hold.
    log.hold(node, replica.rows().durable().index());
    if (!wanted.keys().contains(key) || !replica.keys().allBound().getAsBoolean()) {
      return Optional.empty();
    }
    var offer = checkpoint(outgoing.resolve(node), key);
    log.hold(node, offer.index());
    heardFrom(node);
    LOG.info(
        "{}: node {} fetches a checkpoint at entry {}, {} bytes in {} files",
        replica.group(),
        node,
        offer.index(),
        offer.bytes(),
        offer.files().size());
    return Optional.of(offer);
  }

  private Optional<Offer> keptOffer(String node) {
    var folder = outgoing.resolve(node);
    try {
      return Optional.of(Offer.decode(Files.readAllBytes(folder.resolve(OFFER))))
          .filter(
              offer ->
                  offer.files().stream()
                      .allMatch(file -> Files.exists(folder.resolve(file.fingerprint()))));
    } catch (IOException missingOrDamaged) {
      return Optional.empty();
    }
  }

  private Offer checkpoint(Path folder, String key) throws IOException {
    long index = replica.rows().applied().index();
    var fresh = folder.resolve("fresh");
    replica.rows().checkpoint(fresh);
    var files = new ArrayList<Offer.File>();
    for (var path : Folders.list(fresh)) {
      var file = Offer.File.of(path);
      Files.move(path, folder.resolve(file.fingerprint()));
      files.add(file);
    }
    Files.delete(fresh);
    var offer = new Offer(index, key, files);
    DurableFile.replace(folder.resolve(OFFER), offer.encode());
    return offer;
  }

  private void dropCheckpoint(String node) throws IOException {
    Folders.delete(outgoing.resolve(node));
    DurableFile.createFolders(outgoing.resolve(node));
    heardFrom(node);
  }

  private void heardFrom(String node) throws IOException {
    Files.setLastModifiedTime(outgoing.resolve(node), FileTime.from(clock.instant()));
  }

  private synchronized boolean holdLog(String node, long after) throws IOException {
    boolean present = log.holdIfPresent(node, after);
    if (present) {
      dropCheckpoint(node);
    }
    return present;
  }

  /**
   * A node has caught up when its log has all that could be purged: here, and on the leader, which
   * purges at other times.
   */
  private synchronized boolean renew(String node, long committed) throws IOException {
    long needed =
        Math.max(
            replica.rows().durable().index(),
            replica.committed().get().index() - replica.nearEntries());
    if (committed > 0 && committed >= needed) {
      release(node);
      return true;
    }
    if (Files.isDirectory(outgoing.resolve(node))) {
      heardFrom(node);
    }
    return false;
  }

  private void release(String node) throws IOException {
    log.release(node);
    Folders.delete(outgoing.resolve(node));
  }

  /** Reads all rows here, which has them replaced if the damage is in them. */
  private synchronized void doubt(String node) throws IOException {
    release(node);
    if (doubting.compareAndSet(false, true)) {
      Thread.ofPlatform().daemon().name("coffer-doubt-" + replica.group()).start(this::verify);
    }
  }

  private void verify() {
    try {
      StagedRows.verify(replica.rows());
    } catch (IOException | RuntimeException failed) {
      LOG.warn("{}: cannot verify the rows here: {}", replica.group(), Reason.of(failed));
    } finally {
      doubting.set(false);
    }
  }

  /** Deletes what was kept for silent nodes, and what takes too much room. */
  synchronized void sweep() throws IOException {
    for (var folder : Folders.list(outgoing)) {
      var node = folder.getFileName().toString();
      var heard = Files.getLastModifiedTime(folder).toInstant();
      if (Duration.between(heard, clock.instant()).abs().compareTo(LEASE) > 0) {
        LOG.info(
            "{}: nothing is kept for node {} any more: it does not respond", replica.group(), node);
        release(node);
      } else if (takesTooMuch(folder)) {
        LOG.warn(
            "{}: the checkpoint for node {} takes more than a quarter of the free space, and is"
                + " deleted. That node will fetch the index files that have changed meanwhile",
            replica.group(),
            node);
        dropCheckpoint(node);
      }
    }
    for (var node : log.holders()) {
      if (Files.notExists(outgoing.resolve(node))) {
        log.release(node);
      }
    }
    log.trim();
  }

  private boolean takesTooMuch(Path folder) throws IOException {
    long own = 0;
    for (var file :
        keptOffer(folder.getFileName().toString()).map(Offer::files).orElse(List.of())) {
      if (file.immutable() && Files.notExists(replica.rows().directory().resolve(file.name()))) {
        own += file.bytes();
      }
    }
    return own > (replica.freeBytes().getAsLong() + own) / ROOM_PARTS;
  }
}
