package coffer.node.folder.part;

import coffer.durable.DurableFile;
import coffer.kms.rootkey.RootKey;
import coffer.kms.rootkey.RootKeySource;
import coffer.node.config.DataFolder;
import coffer.node.config.StartException;
import coffer.node.folder.part.PartRecord.Owner;
import coffer.node.folder.part.PartRecord.Round;
import coffer.stage.Reason;
import coffer.vital.VitalFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The parts of a locked data folder. A disk that is not mounted, or is put back from a copy, leaves
 * a part that opens well by itself; its {@link PartRecord} shows that it does not belong with the
 * others. Safe for use by several threads.
 */
public final class StoreParts {
  /** The flaw of a folder that {@link #mayLackChunks}, if its index refers to a blob. */
  public static final Flaw NO_CHUNKS = new Flaw.Missing(Part.CHUNKS, "blobs");

  private final Path data;
  private final Survey survey;
  private final InstantSource clock;

  /** The parts that get the next record. */
  private final Set<Part> kept = EnumSet.of(Part.KEYS);

  /** The parts that have a record. */
  private final Set<Part> recorded = EnumSet.noneOf(Part.class);

  private Optional<PartRecord> latest;

  /** Whether all kept parts are known to have the latest record. */
  private boolean level;

  private Optional<Owner> owner = Optional.empty();

  private StoreParts(Path data, Survey survey, InstantSource clock) {
    this.data = data;
    this.survey = survey;
    this.clock = clock;
    latest = survey.newest();
    recorded.addAll(survey.recorded());
    kept.addAll(recorded);
    level = survey.found().stream().allMatch(found -> found.record().equals(latest));
  }

  /**
   * Refuses to make a new store where there should be one already. Writes nothing.
   *
   * @param store the id of the store that the folder must belong to; empty if it may be new
   */
  public static void requireStoreOrNew(Path data, Optional<String> store) {
    if (DataFolder.exists(data)) {
      return;
    }
    try {
      for (var part : List.of(Part.LOG, Part.INDEX, Part.CHUNKS)) {
        if (PartFiles.hasContent(part.in(data))) {
          throw new StartException(
              ("%s has data, but %s has no file identity, and a new store would ignore that data."
                      + " Mount the disk of %s or put its files back, and start again; nothing was"
                      + " written")
                  .formatted(part.named(data), Part.KEYS.named(data), data));
        }
      }
    } catch (IOException failed) {
      throw unreadable(data, failed);
    }
    if (store.isPresent()) {
      throw new StartException(
          ("the data folder %s is empty, but must belong to store %s. Mount its disk and start"
               + " again; nothing was written. If the disk is lost, restore a backup, or add --join"
               + " to replace a node of a cluster. A new store starts without a cluster id")
              .formatted(data, store.get()));
    }
  }

  /**
   * The node of this store that last wrote the chunk store, if the folder has neither a log nor an
   * index. A node that joins with such a folder succeeds that one. Writes nothing.
   */
  public static Optional<String> ownerOfLoneChunks(Path data, String store) {
    try {
      return PartFiles.hasContent(Part.LOG.in(data)) || PartFiles.hasContent(Part.INDEX.in(data))
          ? Optional.empty()
          : ownerOfChunks(data, store);
    } catch (IOException failed) {
      throw unreadable(data, failed);
    }
  }

  /** The node of this store that last wrote the chunk store. Writes nothing. */
  public static Optional<String> ownerOfChunks(Path data, String store) {
    try {
      return PartRecord.in(Part.CHUNKS.in(data))
          .map(PartRecord::owner)
          .filter(owner -> owner.store().equals(store))
          .map(Owner::node);
    } catch (IOException failed) {
      throw unreadable(data, failed);
    }
  }

  /** Deletes the records of a folder whose parts are about to be replaced by another's. */
  public static void forget(Path data) throws IOException {
    for (var part : Part.values()) {
      VitalFile.delete(part.in(data).resolve(PartRecord.FILE));
    }
  }

  /** Looks at the parts; writes nothing. */
  public static StoreParts of(DataFolder folder, RootKeySource rootKey, InstantSource clock) {
    try {
      var survey = PartFiles.survey(folder, rootKey instanceof RootKeySource.KeyFile);
      return new StoreParts(folder.path(), survey, clock);
    } catch (IOException failed) {
      throw unreadable(folder.path(), failed);
    }
  }

  private static StartException unreadable(Path data, IOException failed) {
    return new StartException("cannot read the data folder " + data + ": " + Reason.of(failed));
  }

  /** What was wrong when the parts were looked at. */
  public List<Flaw> flaws() {
    return survey.flaws();
  }

  /** The flaws as one clause each. */
  public String text(List<Flaw> flaws) {
    return flaws.stream().map(flaw -> flaw.text(data)).collect(Collectors.joining("; "));
  }

  /** The error of a start that these flaws prevent. */
  public StartException refusal(List<Flaw> flaws) {
    return new StartException(
        ("%s. Mount its disk or put the right folder back, and start again. If it is permanently"
             + " lost, restore a backup, or run coffer recover --data %s to see what can be saved")
            .formatted(text(flaws), data));
  }

  /**
   * Whether there is no chunk store, and no record says if there was one, as in a key service of an
   * earlier release. Then only the index can tell.
   */
  public boolean mayLackChunks() {
    return survey.served() && survey.lacks(Part.CHUNKS) && !survey.recorded().contains(Part.CHUNKS);
  }

  /**
   * Refuses another root key than the one that the parts were written with, or its successor. Call
   * before any of the methods that write.
   */
  public synchronized void require(RootKey rootKey) {
    var known = rootKey.all().stream().map(StoreParts::recognition).toList();
    if (latest.filter(record -> !known.contains(record.owner().rootKey())).isPresent()) {
      throw new StartException(
          ("%s has the root key of another store. Put back root-key.check and the key that this"
                  + " store was created with, and start again")
              .formatted(Part.KEYS.named(data)));
    }
    owner = Optional.of(new Owner(survey.store(), survey.node(), known.getFirst()));
  }

  private static long recognition(RootKey rootKey) {
    return ByteBuffer.wrap(rootKey.derive("coffer/part/v1", RootKey.BYTES)).getLong();
  }

  /** Includes parts that have been opened in the next round. */
  public synchronized void opened(Part... parts) {
    Stream.of(parts).filter(survey::covers).forEach(kept::add);
    // One may have been replaced by a new folder.
    for (var part : parts) {
      if (!VitalFile.exists(part.in(data).resolve(PartRecord.FILE))) {
        recorded.remove(part);
      }
    }
  }

  /** Deletes the content of a part, which other nodes are known to hold. */
  public synchronized void discard(Part part) throws IOException {
    PartFiles.empty(part.in(data));
    if (latest.isPresent()) {
      latest.get().writeTo(part.in(data));
    }
  }

  /** Declares the parts as they are now to be the store; for an operator who has agreed to that. */
  public synchronized void accept(List<Flaw> flaws) throws IOException {
    var givenUp = EnumSet.noneOf(Part.class);
    latest.ifPresent(record -> givenUp.addAll(record.givenUp()));
    for (var flaw : flaws) {
      DurableFile.createFolders(flaw.part().in(data));
      opened(flaw.part());
      if (flaw instanceof Flaw.Missing) {
        givenUp.add(flaw.part());
      }
    }
    advance(givenUp);
  }

  /** Makes every earlier copy of a part an older one. */
  synchronized void advance() throws IOException {
    advance(Set.of());
  }

  /** Two rounds, since a part that is one behind may be so after a crash. */
  private void advance(Set<Part> givenUp) throws IOException {
    if (!level && latest.isPresent()) {
      write(latest.get());
    }
    for (int count = 0; count < 2; count++) {
      var round =
          latest
              .map(PartRecord::round)
              .orElse(Round.NONE)
              .next(ThreadLocalRandom.current().nextLong(), clock.millis());
      write(new PartRecord(owner.orElseThrow(), round, recorded, givenUp));
    }
  }

  private void write(PartRecord record) throws IOException {
    latest = Optional.of(record);
    level = false;
    for (var part : kept) {
      var file = part.in(data).resolve(PartRecord.FILE);
      if (recorded.contains(part) && !VitalFile.exists(file)) {
        // Its disk has gone: the empty mount point must not pass for it.
        throw new NoSuchFileException(file.toString());
      }
      record.writeTo(part.in(data));
    }
    recorded.addAll(kept);
    level = true;
  }
}
