package coffer.kms.rootkey;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.envelope.TamperedException;
import coffer.kms.rootkey.RootKeySource.GeneratedFile;
import coffer.kms.rootkey.RootKeySource.KeyFile;
import coffer.kms.rootkey.RootKeySource.Outside;
import coffer.kms.rootkey.RootKeySource.Passphrase;
import coffer.kms.rootkey.Rotation.Stage;
import coffer.vital.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The switch of a data folder to another root key, and what the key does at each stage. */
final class RootKeyRotationTest {
  private static final RootKeySource GENERATED = new GeneratedFile();
  private static final byte[] SECRET = {1, 2, 3};

  @TempDir private Path data = Path.of("");
  @TempDir private Path elsewhere = Path.of("");

  private RootKey switched(RootKey present) {
    return RootKeyRotation.switchTo(RootKeyRotation.generate(), present, GENERATED, data);
  }

  private KeyFile keyFile(String name, RootKey key) throws IOException {
    PrivateFile.write(elsewhere.resolve(name), key.copy());
    return new KeyFile(elsewhere.resolve(name));
  }

  private static List<String> fingerprints(RootKey key) {
    return key.all().stream().map(RootKey::fingerprint).toList();
  }

  @Test
  void oldKeyFileIsRefusedWithTheNameOfTheNewKey() throws IOException {
    var old = keyFile("old", RootKeyRotation.generate());
    var next = RootKeyRotation.generate();

    RootKeyRotation.switchTo(next, RootKeys.open(old, data), keyFile("new", next), data);

    var refused = assertThrows(RootKeyException.class, () -> RootKeys.open(old, data));
    assertTrue(String.valueOf(refused.getMessage()).contains("to key " + next.fingerprint()));
  }

  @Test
  void otherNodesReadTheNewKeyFromACopyOfItsFile() {
    var sources =
        List.of(
            GENERATED,
            new Passphrase("a long passphrase that is on no drive".toCharArray()),
            new Outside(new OutsideSeal(new FakeWrappingKey(WrappingKey.Kind.KMS, 1))));
    var files = List.of(RootKeys.GENERATED_FILE, RootKeys.SEALED_FILE, RootKeys.WRAPPED_FILE);
    for (int at = 0; at < files.size(); at++) {
      var folder = data.resolve("node" + at);
      var source = sources.get(at);
      var old = RootKeys.open(source, folder);
      var next = RootKeyRotation.generate();

      var opened = RootKeyRotation.switchTo(next, old, source, folder);

      assertEquals(List.of(next.fingerprint(), old.fingerprint()), fingerprints(opened));
      var copy = RootKeyRotation.read(folder.resolve(files.get(at)), source);
      assertEquals(next.fingerprint(), copy.fingerprint());
    }
  }

  @Test
  void oneOfTheKeysOpensTheFolderWhereverTheSwitchIsCut() throws IOException {
    var check = data.resolve(RootKeys.CHECK_FILE);
    var keyFile = data.resolve(RootKeys.GENERATED_FILE);
    var old = RootKeys.open(GENERATED, data);
    var oldCheck = Files.readAllBytes(check);
    var oldKey = Files.readAllBytes(keyFile);
    var next = switched(old);
    var newKey = Files.readAllBytes(keyFile);

    Files.move(check, data.resolve(RootKeyRotation.NEXT_CHECK_FILE));
    PrivateFile.write(check, oldCheck);
    PrivateFile.write(keyFile, oldKey);
    assertEquals(fingerprints(old), fingerprints(RootKeys.open(GENERATED, data)));

    PrivateFile.write(keyFile, newKey);
    assertEquals(fingerprints(next), fingerprints(RootKeys.open(GENERATED, data)));
    assertTrue(Files.notExists(data.resolve(RootKeyRotation.NEXT_CHECK_FILE)));
  }

  @Test
  void keyWrapsForOtherNodesUnderTheOldOneUntilAllHaveIt() throws IOException {
    var old = RootKeys.open(GENERATED, data);
    var key = switched(old);
    var told = new ArrayList<String>();
    key.onShared(shared -> told.add(shared.fingerprint()));
    RootKeyRotation.reach(Stage.WAITING, key, data);

    var early = key.wrap("test", SECRET);
    assertArrayEquals(SECRET, old.unwrap("test", early));
    assertArrayEquals(SECRET, key.unwrapToken("test", early));
    assertEquals(Optional.empty(), key.rewrap("test", early));

    RootKeyRotation.reach(Stage.REWRAPPING, key, data);

    assertEquals(List.of(key.fingerprint()), told);
    var late = RootKeys.open(GENERATED, data).wrap("test", SECRET);
    assertThrows(TamperedException.class, () -> old.unwrap("test", late));
    assertArrayEquals(late, key.rewrap("test", early).orElseThrow());
    assertArrayEquals(SECRET, key.unwrap("test", early));
    assertThrows(TamperedException.class, () -> key.unwrapToken("test", early));
  }

  @Test
  void keyThatNotAllNodesGotIsNeverShared() {
    var first = RootKeys.open(GENERATED, data);

    var third = switched(switched(first));

    assertEquals(first.fingerprint(), third.shared().fingerprint());
  }

  @Test
  void changedCheckIsRefused() throws IOException {
    switched(RootKeys.open(GENERATED, data));
    var check = data.resolve(RootKeys.CHECK_FILE);
    var content = Files.readAllBytes(check);
    content[content.length - 1] ^= 1;
    Files.write(check, content);

    assertThrows(RootKeyException.class, () -> RootKeys.open(GENERATED, data));
  }
}
