package coffer.node.cli.folder;

import coffer.durable.DurableFile;
import coffer.kms.rootkey.RootKey;
import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.RootKeys;
import coffer.node.backup.format.Manifest;
import coffer.node.backup.format.SavedKeys;
import coffer.node.backup.place.BackupPlace;
import coffer.node.backup.restore.Restore;
import coffer.node.backup.service.KeyExports;
import coffer.node.backup.service.NodeSecrets;
import coffer.node.config.DataFolder;
import coffer.node.config.ExposedSecrets;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.StartException;
import coffer.node.folder.host.HostSecrets;
import coffer.node.start.Node;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The restore of a backup into an empty data folder: a node serves the folder on loopback while it
 * is filled. The file {@code restoring} is there from the first change to the last; no node starts
 * on a folder that has it. Once the folder is that of a node, the file names backup, zone and
 * drives: the next restore of these goes on, and any other begins anew.
 */
public final class FolderRestore {

  private final Path data;
  private final RestoredDrives drives;
  private final Manifest manifest;
  private final RootKeySource source;
  private final BackupRootKey key;
  private final NodeConfiguration configured;

  /** The operator's copy of the root key, if that outlives the machine. */
  private final Optional<Path> copy;

  private FolderRestore(
      NodeConfiguration settings, Manifest manifest, BackupRootKey key, Optional<Path> keyFile) {
    configured = settings;
    data = settings.data();
    drives = new RestoredDrives(data, settings.drives());
    this.manifest = manifest;
    source = settings.rootKey();
    this.key = key;
    var places = new KeyCopyPlace(settings);
    copy = keyFile.filter(file -> key.opensAnywhere() && places.objection(file).isEmpty());
  }

  private static FolderRestore of(
      NodeConfiguration settings, BackupPlace place, String id, Optional<Path> keyFile)
      throws IOException {
    var manifest = Manifest.of(place, id);
    try {
      var key = BackupRootKey.open(manifest, SavedKeys.in(place), settings.rootKey(), keyFile);
      key.requireFit();
      return new FolderRestore(settings, manifest, key, keyFile);
    } catch (StartException refused) {
      throw new StartException(refused.getMessage() + "; nothing was written");
    }
  }

  /** A restore that was given the key shows that the operator has it. */
  private void noteCopy() throws IOException {
    if (copy.isPresent()) {
      var file = copy.get().toAbsolutePath().toString();
      var now = Clock.systemUTC().instant().toString();
      KeyExports.note(data, new KeyExports.Export(manifest.fingerprint(), file, now));
    }
  }

  /**
   * Restores a backup. Blocks.
   *
   * @param settings of the node that will serve the folder; asked again once the folder has a zone
   * @param keyFile the operator's copy of the root key, unless the backups have it
   * @param skipDamaged whether to go on without what the backup has lost
   * @throws IOException with a sentence; the folder is as empty as before, unless it has data that
   *     the next attempt goes on with
   */
  public static Restore.Result run(
      Supplier<NodeConfiguration> settings,
      Optional<String> zone,
      Optional<Path> keyFile,
      BackupPlace place,
      String id,
      boolean skipDamaged,
      Clock clock,
      Consumer<String> progress)
      throws IOException {
    var first = settings.get();
    var data = first.data();
    requireEmpty(data);
    if (Files.exists(DataFolder.restoreMark(data)) && DataFolder.inUse(data)) {
      throw new StartException("another command is restoring into " + data);
    }
    var restore = of(first, place, id, keyFile);
    restore.drives.requireEmpty();
    boolean existed = Files.exists(data);
    var chosenZone = zone.orElse(restore.manifest.zone());
    var mark = "see coffer restore\n%s\n%s\n%s".formatted(id, chosenZone, restore.drives.lines());
    boolean resumable = false;
    try (var key = restore.key) {
      if (key.isEarlier()) {
        progress.accept(
            "the restored store has the backup's root key %s, which its original has replaced"
                .formatted(key.key().fingerprint()));
      }
      var node = restore.resume(mark, settings, clock, progress);
      if (node.isEmpty()) {
        DurableFile.createFolders(data);
        restore.mark("see coffer restore\n");
        restore.empty();
        restore.prepare(chosenZone);
        node = Optional.of(restore.start(settings, clock));
      }
      Restore.Result result;
      try {
        restore.mark(mark);
        result = Restore.run(data, place, id, skipDamaged, clock, progress);
      } catch (IOException | RuntimeException failed) {
        resumable = restore.isUnfinished();
        throw failed;
      } finally {
        node.get().close();
      }
      restore.noteCopy();
      Files.delete(DataFolder.restoreMark(data));
      DurableFile.forceFolder(data);
      if (!first.drives().isEmpty()) {
        progress.accept(
            "the index and the keys are only in "
                + data
                + " until coffer serve starts with the same drives and mirrors them");
      }
      return result;
    } catch (IOException | RuntimeException failed) {
      if (resumable) {
        progress.accept(
            data + " keeps the data restored so far: run the same command again to resume");
        throw failed;
      }
      restore.empty();
      Files.deleteIfExists(DataFolder.restoreMark(data));
      if (!existed) {
        Files.deleteIfExists(data);
      }
      throw failed;
    }
  }

  /** This node has no clients, so it starts without the configured drain and region aliases. */
  private Node start(Supplier<NodeConfiguration> settings, Clock clock) {
    return Node.startToRestore(settings.get(), clock);
  }

  private void mark(String text) throws IOException {
    DurableFile.replace(DataFolder.restoreMark(data), text.getBytes(StandardCharsets.UTF_8));
  }

  /** Starts the node of an interrupted restore with this mark, if that has written something. */
  private Optional<Node> resume(
      String mark, Supplier<NodeConfiguration> settings, Clock clock, Consumer<String> progress)
      throws IOException {
    var file = DataFolder.restoreMark(data);
    if (!Files.exists(file)
        || !Arrays.equals(Files.readAllBytes(file), mark.getBytes(StandardCharsets.UTF_8))) {
      return Optional.empty();
    }
    try {
      var node = start(settings, clock);
      if (isUnfinished()) {
        return Optional.of(node);
      }
      node.close();
    } catch (StartException refused) {
      progress.accept("starting over, because " + refused.getMessage());
    }
    return Optional.empty();
  }

  private boolean isUnfinished() {
    try {
      return Restore.isUnfinished(data);
    } catch (IOException | StartException silent) {
      return false;
    }
  }

  private static void requireEmpty(Path data) throws IOException {
    DataFolder.requireOwner(data);
    if (!Files.exists(data) || Files.exists(DataFolder.restoreMark(data))) {
      return;
    }
    try (var files = Files.newDirectoryStream(data)) {
      for (var file : files) {
        if (!file.endsWith("lost+found")) {
          throw new StartException(
              data + " is not empty, it has " + file.getFileName() + ": restore into a new folder");
        }
      }
    }
  }

  /**
   * Makes an empty data folder of the cluster that a backup is of, with its root key, authority and
   * credentials: the first node of a new cluster, which the data is restored into once it runs.
   *
   * @see #run
   */
  public static void keys(
      NodeConfiguration settings,
      Optional<String> zone,
      Optional<Path> keyFile,
      BackupPlace place,
      String id)
      throws IOException {
    requireEmpty(settings.data());
    var restore = of(settings, place, id, keyFile);
    try (var _ = restore.key) {
      DurableFile.createFolders(settings.data());
      restore.prepare(zone.orElse(restore.manifest.zone()));
      restore.noteCopy();
    }
  }

  /**
   * Deletes everything but the mark; first on the drives, which only the folder tells from others.
   */
  private void empty() throws IOException {
    if (!Files.isDirectory(data)) {
      return;
    }
    drives.empty();
    try (var files = Files.newDirectoryStream(data)) {
      for (var file : files) {
        if (!file.equals(DataFolder.restoreMark(data)) && !file.endsWith("lost+found")) {
          DataFolder.delete(file);
        }
      }
    }
  }

  private void writeSealed(String name) throws IOException {
    var content = manifest.sealed().get(name);
    if (content != null) {
      DurableFile.createFolders(data.resolve(name).resolveSibling(""));
      DurableFile.replace(data.resolve(name), content);
    }
  }

  /** Writes the files by which the folder belongs to the cluster of the backup. */
  private void prepare(String zone) throws IOException {
    for (var name : NodeSecrets.files()) {
      writeSealed(name);
    }
    writeSealed(RootKeys.CHECK_FILE);
    try (var folder = DataFolder.open(data, zone, Optional.of(manifest.cluster()))) {
      writeSealed(ExposedSecrets.FILE);
      var secrets = new HostSecrets(configured, folder);
      if (source instanceof RootKeySource.GeneratedFile) {
        secrets.takeKey(key.key());
      } else {
        key.writeTo(data);
      }
      try (RootKey rootKey = secrets.openKey()) {
        new NodeSecrets(rootKey)
            .credentials(manifest.sealed())
            .ifPresent(saved -> secrets.save(saved, rootKey));
      }
    }
  }
}
