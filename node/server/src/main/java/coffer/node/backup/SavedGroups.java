package coffer.node.backup;

import coffer.node.backup.format.BlobIds;
import coffer.node.backup.format.FileCipher;
import coffer.node.backup.format.Manifest;
import coffer.node.backup.format.Manifest.Group;
import coffer.node.backup.format.Manifest.StoredFile;
import coffer.node.backup.place.BackupPlace;
import coffer.node.backup.place.PlaceFiles;
import coffer.node.config.DataFolder;
import coffer.node.index.SavedIndex;
import coffer.node.index.SavedName;
import coffer.node.index.salvage.Salvage;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.Scope;
import coffer.node.runtime.rocksdb.DamagedDatabase;
import coffer.node.runtime.rocksdb.RowFiles;
import coffer.node.runtime.scratch.Scratch;
import coffer.stage.Reason;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketNames;
import coffer.store.checksum.Hashes;
import java.io.BufferedInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The index of a backup, decrypted in a temporary folder, where it can be read. */
public final class SavedGroups implements AutoCloseable {
  private static final int BUFFER_BYTES = 1 << 20;

  private final BackupPlace place;
  private final BackupKeys keys;
  private final Scratch scratch;
  private final Map<String, SavedIndex> opened = new HashMap<>();
  private final List<Path> folders = new ArrayList<>();
  private final Map<String, Salvage.Result> salvaged = new HashMap<>();
  private final Optional<Consumer<String>> losses;

  /** A file of the backup is not as it was written, so that trying again is of no use. */
  public static final class DamagedFileException extends IOException {
    public DamagedFileException(String message) {
      super(message);
    }
  }

  /**
   * @param losses if present, a damaged index is salvaged, and this receives what was lost.
   *     Otherwise it is refused with a {@link DamagedFileException}.
   */
  public SavedGroups(PlaceFiles files, BackupKeys keys, Optional<Consumer<String>> losses) {
    this.losses = losses;
    this.place = files.place();
    this.scratch = files.scratch();
    this.keys = keys;
  }

  /** Visits the objects, versions and uploads that consist of any of these blobs. */
  void forEachAffected(List<Group> groups, BlobIds lost, Consumer<SavedName> visitor)
      throws IOException {
    for (var group : groups) {
      index(group).damage(lost::contains, scratch).forEachName(visitor);
    }
  }

  /** The groups of a backup; fails with a sentence if the scope of one is unknown. */
  public static GroupDirectory directory(Manifest manifest) throws IOException {
    var groups = new ArrayList<GroupDirectory.Group>();
    for (var group : manifest.groups()) {
      // The command of an earlier release saves the group of objects without its scope.
      var implied = group.name().equals(GroupDirectory.OBJECTS) ? Manifest.REGION : group.name();
      var scope = Scope.withId(Objects.requireNonNullElse(group.scope(), implied));
      if (scope.isEmpty()) {
        throw new IOException(
            "backup %s has the group %s, which this release cannot restore"
                .formatted(manifest.id(), group.name()));
      }
      groups.add(new GroupDirectory.Group(group.name(), scope.get(), Set.of()));
    }
    return new GroupDirectory(groups);
  }

  /** The name of the group that has a bucket; fails with a sentence when none does. */
  public String holding(Manifest manifest, String bucket) throws IOException {
    boolean general = BucketNames.kindOf(bucket) == BucketKind.GENERAL_PURPOSE;
    var named = Scope.of(BucketNames.zone(bucket));
    var directory = directory(manifest);
    // A standalone node has the directory buckets of every zone in its own.
    for (var scope : general ? List.of(named) : List.of(named, new Scope.Zone(manifest.zone()))) {
      for (var group : directory.in(scope)) {
        if (index(manifest, group.name()).bucket(bucket).isPresent()) {
          return group.name();
        }
      }
    }
    throw new IOException(
        "backup "
            + manifest.id()
            + " has no bucket "
            + bucket
            + ": --backup selects another backup");
  }

  /** As {@link #index(Group)}, by the group's name. */
  public SavedIndex index(Manifest manifest, String name) throws IOException {
    return index(
        manifest.groups().stream()
            .filter(group -> group.name().equals(name))
            .findFirst()
            .orElseThrow(() -> new IOException("the backup has no group " + name)));
  }

  /** What a group that has been opened has lost to damage of its index. */
  public Salvage.Result salvaged(String group) {
    return salvaged.getOrDefault(group, Salvage.Result.NO_LOSS);
  }

  boolean wasDamaged(Group group) {
    return salvaged.containsKey(group.name());
  }

  /** The rows of a group, which stay open until this is closed. */
  SavedIndex index(Group group) throws IOException {
    var index = opened.get(group.name());
    if (index == null) {
      index = open(group);
      opened.put(group.name(), index);
    }
    return index;
  }

  private SavedIndex open(Group group) throws IOException {
    var rowKeys = keys.rowKeys(group.name());
    var database = newFolder();
    var damage = new ArrayList<String>();
    for (var file : group.files()) {
      decrypt(file, database.resolve(file.name())).ifPresent(damage::add);
    }
    if (damage.isEmpty()) {
      if (DamagedDatabase.listsAllTables(database)) {
        return new SavedIndex(database, rowKeys);
      }
      damage.add("RocksDB's manifest was damaged before the backup");
    }
    if (losses.isEmpty()) {
      throw new DamagedFileException(
          "the index of %s is damaged: %s. --backup selects another backup, and --skip-damaged restores what is intact"
              .formatted(group.name(), damage.getFirst()));
    }
    losses.get().accept("salvaging the index of " + group.name() + ": " + damage.getFirst());
    var rest = newFolder();
    salvaged.put(group.name(), Salvage.run(database, rest, rowKeys, scratch, losses.get()));
    DataFolder.delete(database);
    return new SavedIndex(rest, rowKeys);
  }

  private Path newFolder() throws IOException {
    folders.add(Files.createTempDirectory(scratch.folder(), "group-"));
    return folders.getLast();
  }

  /**
   * Decrypts a file, and returns what is wrong with it. Of a damaged table it keeps what it can
   * get. Any other damaged file is left out, since a salvage does not need it.
   */
  private Optional<String> decrypt(StoredFile file, Path plain) throws IOException {
    var copy = plain.resolveSibling("encrypted");
    Optional<String> damage = Optional.empty();
    try (var out = Files.newOutputStream(copy);
        var in = place.readDamaged(file.stored())) {
      verify(in, file.bytes(), file.sha256(), file.stored() + " in " + place, out);
    } catch (FileNotFoundException | DamagedFileException lost) {
      damage = Optional.of(Reason.of(lost));
    }
    boolean holdsRows = RowFiles.holdsRows(plain);
    if (damage.isEmpty() || holdsRows) {
      var cipher = new FileCipher(keys.fileKey(file.stored()));
      try (var in = new BufferedInputStream(Files.newInputStream(copy));
          var out = Files.newOutputStream(plain)) {
        if (damage.isEmpty()) {
          cipher.decrypt(in, out);
        } else {
          cipher.decryptUnchecked(in, file.bytes(), out);
        }
      }
    }
    Files.delete(copy);
    return damage.isEmpty() && holdsRows && !RowFiles.isIntact(plain)
        ? Optional.of(file.name() + " was damaged before the backup")
        : damage;
  }

  /**
   * Copies a file.
   *
   * @throws IOException when it is missing, or not what the manifest says
   */
  static void verify(BackupPlace place, StoredFile file, OutputStream to) throws IOException {
    try (var in = place.read(file.stored())) {
      verify(in, file.bytes(), file.sha256(), file.stored() + " in " + place, to);
    }
  }

  private static void verify(
      InputStream in, long bytes, String sha256, String name, OutputStream to) throws IOException {
    var digest = Hashes.sha256();
    var buffer = new byte[BUFFER_BYTES];
    long length = 0;
    for (int read = read(in, buffer, name); read >= 0; read = read(in, buffer, name)) {
      digest.update(buffer, 0, read);
      to.write(buffer, 0, read);
      length += read;
    }
    if (length != bytes || !HexFormat.of().formatHex(digest.digest()).equals(sha256)) {
      throw new DamagedFileException(name + " is damaged");
    }
  }

  private static int read(InputStream in, byte[] buffer, String name) throws IOException {
    try {
      return in.read(buffer);
    } catch (IOException unreadable) {
      PlaceFiles.requireDamage(unreadable);
      throw new DamagedFileException(name + " cannot be read: " + Reason.of(unreadable));
    }
  }

  @Override
  public void close() {
    opened.values().forEach(SavedIndex::close);
    folders.forEach(DataFolder::delete);
  }
}
