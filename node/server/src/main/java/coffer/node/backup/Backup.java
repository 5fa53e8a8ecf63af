package coffer.node.backup;

import coffer.kms.rootkey.RootKey;
import coffer.kms.rootkey.RootKeys;
import coffer.node.backup.format.BlobIds;
import coffer.node.backup.format.BlobList;
import coffer.node.backup.format.DigestedContent;
import coffer.node.backup.format.FileCipher;
import coffer.node.backup.format.Manifest;
import coffer.node.backup.format.Manifest.Copied;
import coffer.node.backup.format.Manifest.Group;
import coffer.node.backup.format.Manifest.StoredFile;
import coffer.node.backup.format.PlaceLock;
import coffer.node.backup.format.PlaceOwner;
import coffer.node.backup.place.BackupPlace;
import coffer.node.backup.place.BackupPlace.Content;
import coffer.node.backup.place.PlaceFiles;
import coffer.node.backup.service.FrozenIndexes;
import coffer.node.backup.service.KeyCustody;
import coffer.node.backup.service.NodeCall;
import coffer.node.backup.service.NodeCall.Description;
import coffer.node.backup.service.NodeCall.Frozen;
import coffer.node.backup.service.NodeCall.SavedFile;
import coffer.node.config.StartException;
import coffer.node.index.LastBackup;
import coffer.node.runtime.pace.Heartbeat;
import coffer.node.runtime.rocksdb.RowFiles;
import coffer.node.runtime.scratch.Scratch;
import coffer.stage.Reason;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A backup of the cluster of a running node. First the rows of each group are saved as of one
 * moment, the region's last, since it has the KMS keys of all others. Then table files and blobs
 * that the place lacks are copied, while the cluster keeps its garbage. The {@link Manifest} comes
 * last. Only files that are {@linkplain PlaceFiles#isSound sound} count as being in the place. Each
 * table is {@linkplain Copied noted} at once, for the next backup if this one is interrupted.
 */
public final class Backup {
  private static final String TABLE = ".sst";

  /** How long the node may take to verify its index and to restart from a mirror. */
  private static final Duration REPLACEMENT_MAX = Duration.ofMinutes(30);

  private static final Duration RETRY_PAUSE = Duration.ofSeconds(3);

  /** Waiting for the node does not cure other failures, such as a full destination. */
  private static final int OTHER_FAILURES_MAX = 3;

  /** A node's index is damaged, and another node or a mirror has the same rows. */
  private static final class DamagedReplicaException extends IOException {
    DamagedReplicaException(String message) {
      super(message);
    }
  }

  /**
   * A backup that was made.
   *
   * @param keyCustody unless the key is saved, the store has not counted it as a success
   */
  public record Made(Manifest manifest, KeyCustody keyCustody) {}

  private static final DateTimeFormatter ID =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

  private final BackupPlace place;
  private final PlaceFiles files;
  private final NodeConnection node;
  private final Pace pace;
  private final Clock clock;
  private final String job;
  private final Description about;
  private final Map<String, StoredFile> before = new HashMap<>();
  private long fileBytes;

  private Backup(
      PlaceFiles files,
      NodeConnection node,
      Description about,
      String job,
      Pace pace,
      Clock clock) {
    this.place = files.place();
    this.files = files;
    this.node = node;
    this.about = about;
    this.job = job;
    this.pace = pace;
    this.clock = clock;
  }

  /**
   * Makes a backup, and begins again if the node has to replace its index. Blocks.
   *
   * @param data finds the folder of a running node, which changes when it restarts from a mirror
   * @param bytesPerSecond limit for reading from the node
   * @param hasKey whether the operator says to have a copy of the root key
   * @param progress receives sentences about the progress, and the names of objects that no node
   *     could read
   * @throws IOException when it failed; earlier backups are as they were
   */
  public static Made run(
      Supplier<Path> data,
      BackupPlace place,
      long bytesPerSecond,
      boolean hasKey,
      Clock clock,
      Consumer<String> progress)
      throws IOException {
    try {
      return attempt(data.get(), place, bytesPerSecond, hasKey, clock, progress);
    } catch (DamagedReplicaException damaged) {
      progress.accept(damaged.getMessage() + ": taking the index from a mirror or another node");
    }
    long deadline = System.nanoTime() + REPLACEMENT_MAX.toNanos();
    var heartbeat = new Heartbeat(progress);
    int otherFailures = 0;
    while (true) {
      try {
        return attempt(data.get(), place, bytesPerSecond, hasKey, clock, progress);
      } catch (IOException | StartException notYet) {
        boolean ofNode =
            notYet instanceof DamagedReplicaException
                || notYet instanceof NodeConnection.CallException
                || notYet instanceof StartException;
        otherFailures = ofNode ? 0 : otherFailures + 1;
        if (otherFailures == OTHER_FAILURES_MAX
            || System.nanoTime() - deadline > 0
            || Thread.currentThread().isInterrupted()) {
          throw notYet;
        }
        heartbeat.offer(() -> "trying again: " + Reason.of(notYet));
        LockSupport.parkNanos(RETRY_PAUSE.toNanos());
      }
    }
  }

  private static Made attempt(
      Path data,
      BackupPlace place,
      long bytesPerSecond,
      boolean hasKey,
      Clock clock,
      Consumer<String> progress)
      throws IOException {
    try (var node = NodeConnection.open(data)) {
      var about = node.call(new NodeCall.Describe(), Description.class);
      PlaceOwner.require(place, about.cluster());
      var job = "backup-" + UUID.randomUUID();
      try (var lock = PlaceLock.shared(place, clock);
          var held = HeldGarbage.hold(node, job);
          var scratch =
              FrozenIndexes.isOwn(data)
                  ? Scratch.in(FrozenIndexes.folder(data, job))
                  : Scratch.temporary()) {
        var files = new PlaceFiles(place, scratch);
        var backup = new Backup(files, node, about, job, Pace.of(bytesPerSecond), clock);
        var copied = backup.copyAll(data, hasKey, progress);
        var made = copied.manifest();
        held.requireHeld();
        lock.requireHeld();
        made.write(
            place, digest -> node.call(new NodeCall.Seal(digest, about.rootKey()), String.class));
        Copied.in(place).clear();
        if (made.wasComplete() && copied.keyCustody().isSaved()) {
          node.call(new NodeCall.Succeeded(new LastBackup(made.id(), made.time().toEpochMilli())));
        }
        backup.nameUnread(made, progress);
        for (var served : about.servedFolders()) {
          progress.accept("the backup leaves out the files of the served folder " + served);
        }
        return copied;
      }
    }
  }

  private void nameUnread(Manifest made, Consumer<String> progress) {
    if (made.wasComplete()) {
      return;
    }
    try (var saved = new SavedGroups(files, node, Optional.of(progress))) {
      saved.forEachAffected(
          made.groups(),
          made.neverCopied(files),
          name -> progress.accept("unreadable, not in the backup: " + name));
    } catch (IOException | UncheckedIOException failed) {
      progress.accept(
          "cannot list the objects that are missing from the backup: " + Reason.of(failed));
    }
  }

  /** Copies all but the manifest, which it returns. */
  private Made copyAll(Path data, boolean hasKey, Consumer<String> progress) throws IOException {
    // First: the lists of a backup that was frozen later may lack blobs that this one needs.
    readBefore(progress);
    Copied.in(place).forEach(this::buildOn);
    var began = clock.instant();
    var frozen = new ArrayList<Frozen>();
    for (var group : about.groups()) {
      frozen.add(freeze(group));
    }
    requireAllGroups(about.groups(), frozen.getLast());
    try (var blobs = new BlobCopy(node, files, pace, progress)) {
      var groups = new ArrayList<Group>();
      var heartbeat = new Heartbeat(progress);
      for (int at = 0; at < frozen.size(); at++) {
        groups.add(copy(about.groups().get(at), frozen.get(at), blobs, heartbeat, progress));
      }
      blobs.finish();
      var auditLogs =
          about.readsAuditLogs()
              ? new SavedAuditLogs(node, pace, this::saveAuditPiece).save(progress)
              : null;
      var missing = blobs.missing();
      var allMissing = missing.size() > Manifest.MISSING_MAX ? write(missing) : null;
      // Hours may have passed, in which the key was exported or sealed again.
      var now = node.call(new NodeCall.Describe(), Description.class);
      var custody = hasKey && !now.keyCustody().isSaved() ? KeyCustody.EXPORTED : now.keyCustody();
      var manifest =
          new Manifest(
              Manifest.versionOf(about.rotating()),
              ID.format(began) + "-" + job.substring(job.length() - 4),
              began.toString(),
              about.cluster(),
              about.zone(),
              about.unbound(),
              about.rootKey(),
              sealedOf(now),
              groups,
              blobs.count(),
              fileBytes + blobs.bytes(),
              firstOf(missing),
              data.toAbsolutePath().toString(),
              allMissing,
              auditLogs,
              custody.isSaved() ? about.fingerprints() : List.of());
      requireStored(manifest);
      return new Made(manifest, custody);
    }
  }

  /** The files as they were when the rows were saved, with the key as it is sealed at the end. */
  private Map<String, byte[]> sealedOf(Description now) {
    var sealed = new LinkedHashMap<>(about.sealed());
    Optional.ofNullable(now.sealed().get(RootKeys.WRAPPED_FILE))
        .ifPresent(wrapped -> sealed.put(RootKeys.WRAPPED_FILE, wrapped));
    return sealed;
  }

  private StoredFile saveAuditPiece(SavedFile piece, Content plain) throws IOException {
    var known = Optional.ofNullable(before.get(piece.source()));
    return known.filter(this::isSound).isPresent()
        ? known.get()
        : write(piece, known, stored -> encrypted(plain, stored));
  }

  private static List<String> firstOf(BlobIds missing) throws IOException {
    var first = new ArrayList<String>();
    missing.forEach(
        (blob, storedBytes) -> {
          if (first.size() < Manifest.MISSING_MAX) {
            first.add(blob);
          }
        });
    return first;
  }

  private StoredFile write(BlobIds missing) throws IOException {
    var list = files.scratch().folder().resolve("missing");
    try (var writer = new BlobList.Writer(list)) {
      missing.forEach(writer::add);
    }
    return write(list, Optional.empty());
  }

  /** Stores a {@link BlobList}. */
  private StoredFile write(Path list, Optional<StoredFile> damaged) throws IOException {
    var file = new SavedFile(list.getFileName().toString(), Files.size(list), "");
    try (var channel = FileChannel.open(list)) {
      return write(file, damaged, stored -> BlobList.content(channel, file.bytes()));
    }
  }

  private Frozen freeze(String group) throws IOException {
    var frozen = node.call(new NodeCall.Freeze(job, group), Frozen.class);
    var key = frozen.rootKey();
    if (!about.has(key)) {
      throw new IOException(
          "the rows of %s are under root key %s, which this node does not have: back up through a node that is already rotated"
              .formatted(group, RootKey.fingerprint(key)));
    }
    return frozen;
  }

  /**
   * The node that named the groups may have been behind. The one that saved the region's rows had
   * caught up, so it knows each group that had buckets when the backup began.
   */
  static void requireAllGroups(List<String> saved, Frozen region) throws IOException {
    for (var group : region.otherGroups().keySet()) {
      if (!saved.contains(group)) {
        throw new IOException(
            "the group %s was added to the index as the backup began: start it again"
                .formatted(group));
      }
    }
  }

  /** A backup may take hours, and a store may lose what it has acknowledged. */
  private void requireStored(Manifest manifest) throws IOException {
    var now = files.now();
    if (!files.packsAreIn(now)
        || !manifest.files().stream().allMatch(file -> now.isSound(file.stored(), file.bytes()))) {
      throw new IOException(
          "files in " + place + " were lost or damaged during the backup: start it again");
    }
  }

  /** The files of the newest backup, by their sources; none if it has another root key. */
  private void readBefore(Consumer<String> progress) throws IOException {
    var ids = Manifest.ids(place);
    if (ids.isEmpty()) {
      return;
    }
    try {
      var newest = Manifest.of(place, ids.getLast());
      if (!newest.rootKey().equals(about.rootKey())) {
        return;
      }
      newest.auditPieces().forEach(piece -> before.put(piece.source(), piece));
      for (var group : newest.groups()) {
        group.files().forEach(file -> before.put(group.name() + " " + file.source(), file));
      }
    } catch (IOException damaged) {
      PlaceFiles.requireDamage(damaged);
      progress.accept(damaged.getMessage() + ": copying the whole index again");
    }
  }

  private void buildOn(Copied note) {
    if (note.rootKey().equals(about.rootKey())) {
      // A table that was copied again after damage has several.
      before.merge(
          note.group() + " " + note.file().source(),
          note.file(),
          (one, other) -> isSound(other) ? other : one);
    }
  }

  private Group copy(
      String group, Frozen frozen, BlobCopy blobs, Heartbeat heartbeat, Consumer<String> progress)
      throws IOException {
    var copies = new ArrayList<StoredFile>();
    for (var file : frozen.files()) {
      heartbeat.offer(
          () ->
              "index files copied so far: %,d of %,d (%s)"
                  .formatted(copies.size(), frozen.files().size(), group));
      var known = Optional.ofNullable(before.get(group + " " + file.source()));
      boolean holdsRows = RowFiles.holdsRows(Path.of(file.name()));
      // A table that was damaged, or that an earlier release saved without a check, is read again.
      var trusted = known.filter(old -> !holdsRows || Boolean.TRUE.equals(old.intact()));
      StoredFile copy;
      if (trusted.filter(this::isSound).isPresent()) {
        copy = trusted.get();
      } else if (holdsRows) {
        copy = writeChecked(group, file, known, progress);
      } else {
        copy =
            write(
                file,
                known,
                stored -> encrypted(new NodeFile(node, job, group, file, pace), stored));
      }
      var list = known.map(StoredFile::blobs);
      if (trusted.isPresent() && (list.isEmpty() || hasAll(list.get(), blobs))) {
        copy = copy.with(list.orElse(null));
      } else if (file.name().endsWith(TABLE)) {
        copy = withBlobs(group, copy, list, blobs);
      }
      if (holdsRows && !known.equals(Optional.of(copy))) {
        Copied.in(place).add(new Copied(about.rootKey(), group, copy));
      }
      copies.add(copy);
    }
    return new Group(group, copies, about.otherGroups().get(group));
  }

  /**
   * Checks the very bytes that it saves. A damaged file is saved only if there is no better copy.
   */
  private StoredFile writeChecked(
      String group, SavedFile file, Optional<StoredFile> known, Consumer<String> progress)
      throws IOException {
    var source = new NodeFile(node, job, group, file, pace);
    var local = files.scratch().folder().resolve(Path.of(file.name()).getFileName());
    try {
      fetch(source, local);
      boolean intact = RowFiles.isIntact(local);
      if (!intact) {
        var damage = file.name() + " in the index of " + group + " is damaged";
        switch (node.call(
            new NodeCall.ReportDamage(job, group, file.name()), NodeCall.Replacement.class)) {
          case OTHER_REPLICA -> throw new DamagedReplicaException(damage);
          case NONE -> progress.accept(damage + ", and the store has no other copy");
          case SAME_FILE -> {
            progress.accept(damage + " as it was read: reading it again");
            fetch(source, local);
            intact = RowFiles.isIntact(local);
          }
        }
      }
      try (var channel = FileChannel.open(local)) {
        return write(
                file, known, stored -> encrypted(BlobList.content(channel, file.bytes()), stored))
            .checked(intact);
      }
    } finally {
      Files.deleteIfExists(local);
    }
  }

  private boolean isSound(StoredFile file) {
    return files.isSound(file.stored(), file.bytes());
  }

  /** Whether a list that was copied before is whole, and the place has all of its blobs. */
  private boolean hasAll(StoredFile list, BlobCopy blobs) throws IOException {
    var all = new boolean[] {true};
    try {
      BlobList.read(place, list, (blob, storedBytes) -> all[0] &= blobs.has(blob));
      files.foundWhole(list.stored());
      return all[0];
    } catch (IOException damaged) {
      PlaceFiles.requireDamage(damaged);
      files.foundDamaged(list.stored(), list.bytes(), damaged);
      return false;
    }
  }

  /** Lists the blobs that rows of the table refer to now, and notes them for copying. */
  private StoredFile withBlobs(
      String group, StoredFile table, Optional<StoredFile> listBefore, BlobCopy blobs)
      throws IOException {
    var list = listBlobs(group, table.name());
    if (list.bytes() == 0) {
      return table.with(null);
    }
    var copy = files.scratch().folder().resolve(Path.of(list.name()).getFileName());
    try {
      var sha256 = fetch(new NodeFile(node, job, group, list, pace), copy);
      BlobList.read(Files.newInputStream(copy), (blob, bytes) -> blobs.want(group, blob, bytes));
      var same = listBefore.filter(old -> old.sha256().equals(sha256));
      return table.with(same.filter(this::isSound).isPresent() ? same.get() : write(copy, same));
    } finally {
      Files.deleteIfExists(copy);
    }
  }

  private SavedFile listBlobs(String group, String table) throws IOException {
    for (var after = ""; ; ) {
      var list = node.call(new NodeCall.ListBlobs(job, group, table, after), NodeCall.Listed.class);
      after = list.next();
      if (after == null) {
        return new SavedFile(list.name(), list.bytes(), list.source());
      }
    }
  }

  /** Returns the digest. */
  private static String fetch(Content content, Path to) throws IOException {
    try (var out = Files.newOutputStream(to)) {
      return DigestedContent.copy(content, out);
    }
  }

  private Content encrypted(Content plain, String stored) throws IOException {
    return new FileCipher(node.fileKey(stored)).encrypted(plain);
  }

  /** The content of a file, which depends on its name in the place. */
  @FunctionalInterface
  private interface Source {
    Content as(String stored) throws IOException;
  }

  /**
   * Copies a file.
   *
   * @param damaged an earlier copy. It is replaced if the new one has its very bytes, which mends
   *     the earlier backups too; other bytes must not be encrypted under its key
   */
  private StoredFile write(SavedFile file, Optional<StoredFile> damaged, Source source)
      throws IOException {
    var stored =
        damaged.isPresent()
                && DigestedContent.copy(
                        source.as(damaged.get().stored()), OutputStream.nullOutputStream())
                    .equals(damaged.get().sha256())
            ? damaged.get().stored()
            : "tables/" + UUID.randomUUID().toString().replace("-", "");
    var digested = new DigestedContent(source.as(stored));
    place.write(stored, digested);
    files.foundWhole(stored);
    fileBytes += digested.length();
    return new StoredFile(
        file.name(), file.source(), stored, digested.length(), digested.sha256(), null);
  }
}
