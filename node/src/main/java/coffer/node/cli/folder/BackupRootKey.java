package coffer.node.cli.folder;

import coffer.kms.rootkey.PassphraseRule;
import coffer.kms.rootkey.RootKey;
import coffer.kms.rootkey.RootKeyCopy;
import coffer.kms.rootkey.RootKeyException;
import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.RootKeySource.KeyFile;
import coffer.kms.rootkey.RootKeySource.Passphrase;
import coffer.kms.rootkey.RootKeys;
import coffer.kms.rootkey.UnreachableKeyException;
import coffer.node.backup.format.Manifest;
import coffer.node.backup.format.SavedKeys;
import coffer.node.backup.format.SavedKeys.Entry;
import coffer.node.config.StartException;
import coffer.stage.Reason;
import coffer.vital.PrivateFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The root key of a backup, for a command that has no node to ask. It comes from the operator's
 * copy, or from a sealed key in this backup or another. Either may be a later key, which has the
 * earlier ones.
 */
public final class BackupRootKey implements AutoCloseable {
  /** Each costs a key derivation, or a call to a service. */
  private static final int ATTEMPTS_MAX = 32;

  private final RootKeySource source;
  private final RootKey opened;
  private final RootKey key;

  /** What the key was opened from, if that is sealed by the source. */
  private final Optional<byte[]> sealed;

  private BackupRootKey(
      RootKeySource source, RootKey opened, RootKey key, Optional<byte[]> sealed) {
    this.source = source;
    this.opened = opened;
    this.key = key;
    this.sealed = sealed;
  }

  /**
   * Opens the key, and writes nothing. Blocks.
   *
   * @param keys those in the backup's place
   * @param copy as {@code --root-key} names it
   * @throws StartException when it cannot be opened, or is not that of the backup
   */
  public static BackupRootKey open(
      Manifest manifest, SavedKeys keys, RootKeySource source, Optional<Path> copy) {
    var own = Entry.of(manifest);
    try {
      var file =
          copy.or(() -> source instanceof KeyFile(var its) ? Optional.of(its) : Optional.empty());
      if (file.isPresent()) {
        return from(read(file.get()), file.get(), own, keys, source);
      }
      return fromBackups(own, keys, source);
    } catch (RootKeyException refused) {
      throw new StartException(Reason.of(refused));
    }
  }

  private static byte[] read(Path file) {
    if (!Files.exists(file)) {
      throw new RootKeyException("the root key file " + file + " does not exist");
    }
    try {
      return PrivateFile.read(file, RootKeys.FILE_BYTES_MAX);
    } catch (IOException failed) {
      throw new RootKeyException("cannot read " + file + ": " + Reason.of(failed), failed);
    }
  }

  private static BackupRootKey fromBackups(Entry own, SavedKeys keys, RootKeySource source) {
    var refusals = new ArrayList<RootKeyException>();
    for (var name : RootKeyCopy.sealedFile(source).stream().toList()) {
      for (var candidate : candidates(own, keys, name).entrySet()) {
        var where = Path.of(name + " of backup " + candidate.getValue());
        try {
          return from(candidate.getKey().array(), where, own, keys, source);
        } catch (RootKeyException refused) {
          if (refused.getCause() instanceof UnreachableKeyException) {
            throw refused;
          }
          refusals.add(refused);
        }
      }
    }
    throw refusals.isEmpty() ? missing(own, keys) : refusals.getFirst();
  }

  /**
   * The different contents of a sealed file, each with a backup that has it: the backup's own, and
   * then the newest first. An older one counts only if the backup has none, so that a passphrase
   * that was replaced does not open later backups.
   */
  private static Map<ByteBuffer, String> candidates(Entry own, SavedKeys keys, String name) {
    var entries = new ArrayList<>(List.of(own));
    keys.entries().stream()
        .filter(entry -> entry.leadsTo(own.fingerprint()))
        .filter(entry -> entry.id().compareTo(own.id()) > 0 || !own.sealed().containsKey(name))
        .forEach(entries::add);
    var found = new LinkedHashMap<ByteBuffer, String>();
    for (var entry : entries) {
      var content = entry.sealed().get(name);
      if (content != null && found.size() < ATTEMPTS_MAX) {
        found.putIfAbsent(ByteBuffer.wrap(content), entry.id());
      }
    }
    return found;
  }

  private static RootKeyException missing(Entry own, SavedKeys keys) {
    var copy = "pass the file that coffer root-key export wrote with --root-key";
    if (!candidates(own, keys, RootKeys.SEALED_FILE).isEmpty()) {
      return new RootKeyException(
          "the root key of backup %s has a passphrase: set COFFER_ROOT_PASSPHRASE, or %s"
              .formatted(own.id(), copy));
    }
    if (!candidates(own, keys, RootKeys.WRAPPED_FILE).isEmpty()) {
      return new RootKeyException(
          ("the root key of backup %s is sealed by an external key: pass a --config that sets"
                  + " root-key-seal, or %s")
              .formatted(own.id(), copy));
    }
    return new RootKeyException(
        ("the root key is not in the backup: it needs %s, so %s, or a copy of the node's root-key"
                + " or root-key.sealed")
            .formatted(own.fingerprint(), copy));
  }

  private static BackupRootKey from(
      byte[] content, Path name, Entry own, SavedKeys keys, RootKeySource source) {
    var given = RootKeyCopy.open(content, source, name);
    var plain = RootKeyCopy.plain(content);
    plain.ifPresent(
        same -> {
          same.close();
          Arrays.fill(content, (byte) 0);
        });
    if (given.fingerprint().equals(own.fingerprint())) {
      return new BackupRootKey(
          source, given, given, plain.isPresent() ? Optional.empty() : Optional.of(content));
    }
    var successor =
        keys.entries().stream()
            .filter(entry -> entry.fingerprint().equals(given.fingerprint()))
            .flatMap(entry -> Optional.ofNullable(entry.sealed().get(RootKeys.CHECK_FILE)).stream())
            .findFirst()
            .map(check -> RootKeyCopy.withEarlier(given, check, name))
            .orElse(given);
    for (var earlier : successor.earlier()) {
      if (earlier.fingerprint().equals(own.fingerprint())) {
        return new BackupRootKey(source, successor, earlier, Optional.empty());
      }
    }
    try (successor) {
      throw new RootKeyException(
          "this is not the root key that backup %s was made with: it needs %s, and this is %s"
              .formatted(own.id(), own.fingerprint(), given.fingerprint()));
    }
  }

  /** It is closed with this. */
  public RootKey key() {
    return key;
  }

  /** Whether what the operator gave is a later key than the backup's. */
  boolean isEarlier() {
    return !opened.fingerprint().equals(key.fingerprint());
  }

  /**
   * @throws StartException if a new folder cannot keep the key as the settings say
   */
  void requireFit() {
    try {
      if (source instanceof Passphrase(char[] characters) && sealed.isEmpty()) {
        PassphraseRule.require(characters);
      }
      if (source instanceof KeyFile(var file) && Files.exists(file)) {
        try (var present = RootKeyCopy.open(read(file), source, file)) {
          if (!present.fingerprint().equals(key.fingerprint())) {
            throw new RootKeyException(
                ("the root-key-file %s has key %s, and the backup needs %s: set root-key-file to a"
                     + " new file, which the restore creates, and pass your copy with --root-key")
                    .formatted(file, present.fingerprint(), key.fingerprint()));
          }
        }
      }
    } catch (RootKeyException refused) {
      throw new StartException(Reason.of(refused));
    }
  }

  /** Puts the key where a node of that folder looks for it. */
  void writeTo(Path folder) throws IOException {
    var name = RootKeyCopy.sealedFile(source);
    if (sealed.isPresent() && name.isPresent()) {
      PrivateFile.write(folder.resolve(name.get()), sealed.get());
    } else {
      RootKeyCopy.install(key, source, folder);
    }
  }

  /** Whether what the operator gave is this very key, and needs no external key. */
  public boolean opensAnywhere() {
    return !isEarlier() && (sealed.isEmpty() || source instanceof Passphrase);
  }

  @Override
  public void close() {
    opened.close();
  }
}
