package coffer.kms.rootkey;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.rootkey.RootKeySource.GeneratedFile;
import coffer.kms.rootkey.RootKeySource.KeyFile;
import coffer.kms.rootkey.RootKeySource.Outside;
import coffer.kms.rootkey.RootKeySource.Passphrase;
import coffer.kms.rootkey.WrappingKey.Kind;
import coffer.vital.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Moves of a root key between all of its sources. */
final class RootKeyMoveTest {
  @TempDir private Path folder = Path.of("");
  private Path data = Path.of("");

  @BeforeEach
  void nameTheDataFolder() {
    data = folder.resolve("data");
  }

  private static Outside outside(Kind kind, int secret) {
    return new Outside(new OutsideSeal(new FakeWrappingKey(kind, secret)));
  }

  private byte[] derivedBy(RootKeySource source) {
    try (var key = RootKeys.open(source, data)) {
      return key.derive("test", 32);
    }
  }

  private Set<String> files() throws IOException {
    try (var files = Files.list(data)) {
      return files.map(file -> file.getFileName().toString()).collect(Collectors.toSet());
    }
  }

  @Test
  void keyStaysTheSameAndOldCopiesGo() throws IOException {
    var first = derivedBy(new GeneratedFile());
    RootKeySource from = new GeneratedFile();
    for (var to :
        List.of(
            outside(Kind.TRANSIT, 1),
            outside(Kind.TRANSIT, 2),
            new KeyFile(folder.resolve("given")),
            outside(Kind.PKCS11, 1),
            new Passphrase("a long passphrase that is on no drive".toCharArray()),
            outside(Kind.KMS, 1),
            new GeneratedFile())) {
      RootKeyMove.run(from, to, data);
      assertArrayEquals(first, derivedBy(to), to::toString);
      var own =
          switch (to) {
            case GeneratedFile() -> Set.of(RootKeys.CHECK_FILE, RootKeys.GENERATED_FILE);
            case KeyFile file -> Set.of(RootKeys.CHECK_FILE);
            case Passphrase secret -> Set.of(RootKeys.CHECK_FILE, RootKeys.SEALED_FILE);
            case Outside seal -> Set.of(RootKeys.CHECK_FILE, RootKeys.WRAPPED_FILE);
          };
      assertEquals(own, files(), to::toString);
      from = to;
    }
  }

  @Test
  void failedMoveChangesNothing() throws IOException {
    var first = derivedBy(new GeneratedFile());
    var forbidden = new FakeWrappingKey(Kind.KMS, 1);
    forbidden.forbidden = true;
    refused("is forbidden", new GeneratedFile(), new Outside(new OutsideSeal(forbidden)));
    var other = folder.resolve("other");
    PrivateFile.write(other, new byte[] {1, 2, 3});
    refused("is not this root key", new GeneratedFile(), new KeyFile(other));
    assertArrayEquals(new byte[] {1, 2, 3}, Files.readAllBytes(other));
    assertEquals(Set.of(RootKeys.CHECK_FILE, RootKeys.GENERATED_FILE), files());
    assertArrayEquals(first, derivedBy(new GeneratedFile()));
  }

  @Test
  void folderWithoutRootKeyGetsNone() {
    refused("has no root key yet", new GeneratedFile(), outside(Kind.KMS, 1));
    assertTrue(Files.notExists(data));
  }

  private void refused(String reason, RootKeySource from, RootKeySource to) {
    var refusal = assertThrows(RootKeyException.class, () -> RootKeyMove.run(from, to, data));
    assertTrue(String.valueOf(refusal.getMessage()).contains(reason), refusal.getMessage());
  }

  @Test
  void onlyTheNewPassphraseOpensAfterAChangeWhichMayBeRepeated() {
    var old = new Passphrase("the old words of the operator".toCharArray());
    var next = new Passphrase("some new words, longer than before".toCharArray());
    var key = derivedBy(old);
    assertThrows(
        RootKeyException.class,
        () -> RootKeyMove.changePassphrase(new Passphrase("wrong".toCharArray()), next, data));

    assertTrue(RootKeyMove.changePassphrase(old, next, data));

    assertArrayEquals(key, derivedBy(next));
    assertThrows(RootKeyException.class, () -> derivedBy(old));
    assertFalse(RootKeyMove.changePassphrase(old, next, data));
  }
}
