package coffer.node.cli;

import coffer.kms.rootkey.RootKeyCopy;
import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.RootKeys;
import coffer.node.backup.BackupKeys;
import coffer.node.backup.format.Manifest;
import coffer.node.backup.format.SavedKeys;
import coffer.node.cli.folder.BackupRootKey;
import coffer.node.cli.folder.KeyCopyPlace;
import coffer.node.cli.option.FolderOptions;
import coffer.node.config.StartException;
import coffer.stage.Reason;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The search for the keys with which {@code coffer backup verify} opens an index. It first tries
 * what a restore would have: the operator's copy, or the sealed key in the backups. Then it asks
 * the node of {@code --data} or of the folder that the backup was made from, or reads its files.
 */
final class VerifyKeys implements AutoCloseable {
  private final FolderOptions folder;
  private final SavedKeys saved;
  private final Optional<Path> keyFile;
  private final Consumer<String> report;

  /** Opening one may take a key derivation or a call to a service, so backups share it. */
  private final Map<String, Attempt> asRestore = new HashMap<>();

  private final Map<String, Optional<BackupRootKey>> fromFolder = new HashMap<>();
  private final Set<String> unsaved = new TreeSet<>();
  private Optional<String> lastRefusal = Optional.empty();

  /**
   * @param refusal why a copy, passphrase or external key that was given is of no use
   */
  private record Attempt(Optional<BackupRootKey> key, Optional<String> refusal) {}

  /**
   * @param keyFile as {@code --root-key} names it
   */
  VerifyKeys(
      FolderOptions folder, SavedKeys saved, Optional<Path> keyFile, Consumer<String> report) {
    this.folder = folder;
    this.saved = saved;
    this.keyFile = keyFile;
    this.report = report;
  }

  /** Says why a key file or passphrase that was given is of no use. */
  Optional<BackupKeys> of(Manifest manifest) {
    var folders =
        Stream.concat(ownFolder().stream(), Stream.ofNullable(manifest.folder()).map(Path::of))
            .toList();
    var attempt = asRestore.computeIfAbsent(shareOf(manifest), _ -> asRestore(manifest));
    lastRefusal = attempt.refusal();
    var given = attempt.key();
    if (!saved.hasKeyOf(manifest.id())
        && !(given.isPresent() && isCopy(given.get()))
        && folders.stream().noneMatch(data -> BackupKeys.isExportedAt(data, manifest))) {
      unsaved.add(manifest.fingerprint());
    }
    return given
        .map(key -> BackupKeys.of(key.key()))
        .or(
            () ->
                folders.stream()
                    .flatMap(data -> BackupKeys.ofNode(data, manifest).stream())
                    .findFirst())
        .or(
            () ->
                fromFolder
                    .computeIfAbsent(manifest.fingerprint(), _ -> fromFolders(manifest, folders))
                    .map(key -> BackupKeys.of(key.key())));
  }

  /** The fingerprints of the keys, of all backups so far, that would be lost with the machine. */
  Set<String> unsaved() {
    return unsaved;
  }

  /** Why a restore of the last backup would fail with the key or passphrase that was given. */
  Optional<String> lastRefusal() {
    return lastRefusal;
  }

  /** Equal for backups whose keys are opened in the same way. */
  private String shareOf(Manifest manifest) {
    return Stream.of(RootKeys.SEALED_FILE, RootKeys.WRAPPED_FILE)
        .filter(name -> keyFile.isEmpty() && manifest.sealed().containsKey(name))
        .map(name -> Manifest.sha256(manifest.sealed().getOrDefault(name, new byte[0])))
        .reduce(manifest.fingerprint(), String::concat);
  }

  private Optional<Path> ownFolder() {
    try {
      return Optional.of(folder.settings().data());
    } catch (StartException unreadable) {
      return Optional.empty();
    }
  }

  private boolean isCopy(BackupRootKey key) {
    return key.opensAnywhere()
        && keyFile
            .filter(file -> new KeyCopyPlace(folder.configured()).objection(file).isEmpty())
            .isPresent();
  }

  private Attempt asRestore(Manifest manifest) {
    // A passphrase or a configuration that cannot be read would fail a restore too.
    boolean given = keyFile.isPresent() || folder.namesKeySource();
    try {
      var source = folder.configured().rootKey();
      given =
          keyFile.isPresent()
              || RootKeyCopy.sealedFile(source).filter(name -> has(name, manifest)).isPresent();
      var key = BackupRootKey.open(manifest, saved, source, keyFile);
      return new Attempt(Optional.of(key), Optional.empty());
    } catch (StartException none) {
      var refusal = given ? Optional.of(Reason.of(none)) : Optional.<String>empty();
      refusal.filter(reason -> !lastRefusal.equals(Optional.of(reason))).ifPresent(report);
      return new Attempt(Optional.empty(), refusal);
    }
  }

  private boolean has(String sealedFile, Manifest manifest) {
    return saved.entries().stream()
        .anyMatch(
            entry ->
                entry.leadsTo(manifest.fingerprint()) && entry.sealed().containsKey(sealedFile));
  }

  private Optional<BackupRootKey> fromFolders(Manifest manifest, List<Path> folders) {
    try {
      var source = folder.configured().rootKey();
      var name =
          source instanceof RootKeySource.Passphrase
              ? RootKeys.SEALED_FILE
              : RootKeys.GENERATED_FILE;
      return folders.stream()
          .map(data -> data.resolve(name))
          .filter(Files::exists)
          .findFirst()
          .map(file -> BackupRootKey.open(manifest, saved, source, Optional.of(file)));
    } catch (StartException none) {
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    Stream.concat(asRestore.values().stream().map(Attempt::key), fromFolder.values().stream())
        .flatMap(Optional::stream)
        .forEach(BackupRootKey::close);
  }
}
