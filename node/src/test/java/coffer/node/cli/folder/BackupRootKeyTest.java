package coffer.node.cli.folder;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.rootkey.RootKey;
import coffer.kms.rootkey.RootKeyCheck;
import coffer.kms.rootkey.RootKeyCopy;
import coffer.kms.rootkey.RootKeyRotation;
import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.RootKeySource.GeneratedFile;
import coffer.kms.rootkey.RootKeySource.KeyFile;
import coffer.kms.rootkey.RootKeySource.Passphrase;
import coffer.kms.rootkey.RootKeys;
import coffer.node.backup.format.Manifest;
import coffer.node.backup.format.SavedKeys;
import coffer.node.config.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** What opens a backup when its machine is gone. */
final class BackupRootKeyTest {
  private static final RootKeySource FIRST = new Passphrase("oak fig gull tram".toCharArray());
  private static final RootKeySource SECOND = new Passphrase("elm kiwi swan boat".toCharArray());

  @TempDir private Path folder = Path.of("");
  private final List<Manifest> backups = new ArrayList<>();
  private RootKey key = RootKeyRotation.generate();

  @BeforeEach
  void makeKey() {
    key = RootKeys.open(new GeneratedFile(), folder.resolve("data"));
  }

  private Manifest backup(Optional<RootKeySource> sealedBy) throws IOException {
    var sealed = new HashMap<String, byte[]>();
    if (sealedBy.isPresent()) {
      var aside = Files.createTempDirectory(folder, "sealed");
      RootKeyCopy.install(key, sealedBy.get(), aside);
      sealed.put(RootKeys.SEALED_FILE, Files.readAllBytes(aside.resolve(RootKeys.SEALED_FILE)));
    }
    if (!key.earlier().isEmpty()) {
      sealed.put(RootKeys.CHECK_FILE, RootKeyCheck.rotated(key));
    }
    var saved = sealedBy.map(_ -> key.all().stream().map(RootKey::fingerprint).toList());
    var id = "b" + backups.size();
    var none = List.<String>of();
    backups.addFirst(
        new Manifest(
            1,
            id,
            "2026-01-01T00:00:00Z",
            "c",
            "z",
            false,
            key.recognition(),
            sealed,
            List.of(),
            0,
            0,
            none,
            null,
            null,
            null,
            saved.orElse(null)));
    return backups.getFirst();
  }

  private void rotate() {
    var data = folder.resolve("data");
    key = RootKeyRotation.switchTo(RootKeyRotation.generate(), key, new GeneratedFile(), data);
  }

  private Optional<Path> export() throws IOException {
    return Optional.of(Files.write(folder.resolve(key.fingerprint()), RootKeyCopy.exported(key)));
  }

  private SavedKeys keys() {
    return new SavedKeys(backups.stream().map(SavedKeys.Entry::of).toList());
  }

  private BackupRootKey open(Manifest backup, RootKeySource source, Optional<Path> copy) {
    return BackupRootKey.open(backup, keys(), source, copy);
  }

  /** A new folder gets the key, and opens it as a start does. */
  private void assertRestores(Manifest backup, RootKeySource source, Optional<Path> copy)
      throws IOException {
    var restored = Files.createTempDirectory(folder, "restored");
    try (var opened = open(backup, source, copy)) {
      opened.requireFit();
      opened.writeTo(restored);
    }
    try (var started = RootKeys.open(source, restored)) {
      assertEquals(backup.rootKey(), started.recognition());
    }
  }

  private static void assertRefused(String reason, Executable opening) {
    var message = String.valueOf(assertThrows(StartException.class, opening).getMessage());
    assertTrue(message.contains(reason), message);
  }

  @Test
  void passphraseOpensItsBackupsAndAllEarlierOnes() throws IOException {
    var ofEarlierRelease = backup(Optional.empty());
    assertFalse(keys().hasKeyOf(ofEarlierRelease.id()));
    assertRefused("not in the backup", () -> open(ofEarlierRelease, FIRST, Optional.empty()));
    var first = backup(Optional.of(FIRST));
    var second = backup(Optional.of(SECOND));

    assertTrue(keys().hasKeyOf(ofEarlierRelease.id()));
    assertRestores(ofEarlierRelease, SECOND, Optional.empty());
    assertRestores(first, FIRST, Optional.empty());
    assertRestores(first, SECOND, Optional.empty());
    assertRefused("wrong passphrase", () -> open(second, FIRST, Optional.empty()));
    assertRefused(
        "set COFFER_ROOT_PASSPHRASE", () -> open(second, new GeneratedFile(), Optional.empty()));
  }

  @Test
  void laterKeyOpensTheBackupsOfTheOneThatItReplaced() throws IOException {
    var before = backup(Optional.empty());
    var oldCopy = export();
    rotate();
    var after = backup(Optional.of(SECOND));

    assertTrue(keys().hasKeyOf(before.id()));
    assertRestores(before, SECOND, Optional.empty());
    assertRestores(before, new GeneratedFile(), export());
    assertFalse(open(before, new GeneratedFile(), export()).opensAnywhere());
    assertRefused(
        "it needs " + after.fingerprint(), () -> open(after, new GeneratedFile(), oldCopy));
  }

  @Test
  void exportedKeyGoesToTheSourceOfTheNewNode() throws IOException {
    var backup = backup(Optional.empty());
    var copy = export();
    assertRestores(backup, new GeneratedFile(), copy);
    assertRestores(backup, FIRST, copy);
    assertRestores(backup, new KeyFile(folder.resolve("new")), copy);
    assertRestores(backup, new KeyFile(folder.resolve("new")), Optional.empty());

    rotate();
    var another = new KeyFile(export().orElseThrow());
    assertRefused("set root-key-file to a new file", open(backup, another, copy)::requireFit);
    var weak = new Passphrase("a".toCharArray());
    assertRefused("too easy to guess", open(backup, weak, copy)::requireFit);
  }

  @Test
  void unfitCopyIsRefusedByItsName() throws IOException {
    var backup = backup(Optional.of(FIRST));
    var sealed = Files.write(folder.resolve("kept"), backup.sealed().get(RootKeys.SEALED_FILE));
    var text = Files.writeString(folder.resolve("text"), "hello");
    var source = new GeneratedFile();
    assertRestores(backup, FIRST, Optional.of(sealed));
    assertRefused(sealed + " is encrypted", () -> open(backup, source, Optional.of(sealed)));
    assertRefused(text + " is not a root key", () -> open(backup, source, Optional.of(text)));
    assertRefused("does not exist", () -> open(backup, source, Optional.of(folder.resolve("x"))));
  }
}
