package coffer.node.cli.folder;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.RootKeySource.GeneratedFile;
import coffer.kms.rootkey.RootKeySource.KeyFile;
import coffer.kms.rootkey.RootKeySource.Passphrase;
import coffer.kms.rootkey.RootKeys;
import coffer.node.config.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The root key that a restore asks for, by the settings of a node. */
final class KeptRootKeyTest {
  private static final RootKeySource PASSPHRASE = new Passphrase("secret".toCharArray());

  @TempDir private Path folder = Path.of("");
  private Path generated = Path.of("");
  private Path encrypted = Path.of("");

  @BeforeEach
  void makeKeys() {
    RootKeys.open(new GeneratedFile(), folder.resolve("a")).close();
    RootKeys.open(PASSPHRASE, folder.resolve("b")).close();
    generated = folder.resolve("a").resolve(RootKeys.GENERATED_FILE);
    encrypted = folder.resolve("b").resolve(RootKeys.SEALED_FILE);
  }

  @Test
  void copyOpensInAnotherFolder() throws IOException {
    var kept = KeptRootKey.of(PASSPHRASE, Optional.of(encrypted)).orElseThrow();
    var restored = Files.createDirectory(folder.resolve("c"));
    kept.copyTo(restored);
    try (var original = RootKeys.open(PASSPHRASE, folder.resolve("b"));
        var copy = RootKeys.open(PASSPHRASE, restored)) {
      assertArrayEquals(original.derive("test", 32), copy.derive("test", 32));
    }
  }

  @Test
  void keyFileNeedsNoCopy() {
    assertEquals(Optional.empty(), KeptRootKey.of(new KeyFile(generated), Optional.empty()));
  }

  @Test
  void missingOrUnfitCopyIsRefused() {
    assertRefused("name the copy of the file root-key ", new GeneratedFile(), Optional.empty());
    assertRefused("name the copy of the file root-key.sealed ", PASSPHRASE, Optional.empty());
    assertRefused("set COFFER_ROOT_PASSPHRASE", new GeneratedFile(), Optional.of(encrypted));
    assertRefused("unset COFFER_ROOT_PASSPHRASE", PASSPHRASE, Optional.of(generated));
    assertRefused("no such file", PASSPHRASE, Optional.of(folder.resolve("none")));
  }

  private static void assertRefused(String reason, RootKeySource source, Optional<Path> copy) {
    var refused = assertThrows(StartException.class, () -> KeptRootKey.of(source, copy));
    assertTrue(String.valueOf(refused.getMessage()).contains(reason), refused.getMessage());
  }
}
