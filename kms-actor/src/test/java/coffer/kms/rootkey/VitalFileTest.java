package coffer.kms.rootkey;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.rootkey.RootKeySource.GeneratedFile;
import coffer.kms.rootkey.RootKeySource.KeyFile;
import coffer.vital.PrivateFile;
import coffer.vital.VitalFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class VitalFileTest {
  @TempDir private Path data = Path.of("");

  private Path protectedKey() throws IOException {
    RootKeys.open(new GeneratedFile(), data).close();
    VitalFile.protect(data.resolve(RootKeys.CHECK_FILE));
    VitalFile.protect(data.resolve(RootKeys.GENERATED_FILE));
    return data.resolve(RootKeys.GENERATED_FILE);
  }

  private static List<byte[]> damagedForms(byte[] content) {
    var forms = new ArrayList<byte[]>();
    for (int at = 0; at < content.length; at++) {
      var flipped = content.clone();
      flipped[at] ^= (byte) (1 << (at % 8));
      forms.add(flipped);
      forms.add(Arrays.copyOf(content, at));
    }
    forms.add(new byte[content.length]);
    return forms;
  }

  @Test
  void noDamageToEitherFileChangesTheContent() throws IOException {
    var file = protectedKey();
    var key = Files.readAllBytes(file);
    for (var victim : List.of(file, VitalFile.copyOf(file))) {
      for (var damaged : damagedForms(Files.readAllBytes(victim))) {
        Files.write(victim, damaged);
        assertArrayEquals(key, VitalFile.read(file));
      }
      VitalFile.mend(file);
      assertArrayEquals(key, Files.readAllBytes(file));
    }
    VitalFile.protect(file);
    Files.delete(file);
    VitalFile.mend(file);
    assertArrayEquals(key, Files.readAllBytes(file));
    assertTrue(PrivateFile.isOwnerOnly(file) && PrivateFile.isOwnerOnly(VitalFile.copyOf(file)));
  }

  @Test
  void anotherKeyOfTheOperatorIsNotOverwritten() throws IOException {
    var file = protectedKey();
    var other = new byte[RootKey.BYTES];
    new Random(1).nextBytes(other);
    Files.write(file, KeyFileFormat.encode(other));
    VitalFile.mend(file);
    assertArrayEquals(KeyFileFormat.encode(other), Files.readAllBytes(file));
  }

  @Test
  void linkedKeyHasNoCopy() throws IOException {
    var file = protectedKey();
    Files.createSymbolicLink(file, Files.move(file, data.resolve("elsewhere")));
    VitalFile.protect(file);
    assertFalse(Files.exists(VitalFile.copyOf(file)));
  }

  @Test
  void rotationOverwritesTheOldCopyAndProtectsTheNewKey() throws IOException {
    var file = protectedKey();
    try (var oldCopy = Files.newInputStream(VitalFile.copyOf(file));
        var present = RootKeys.open(new GeneratedFile(), data);
        var next = RootKeyRotation.generate()) {
      RootKeyRotation.switchTo(next, present, new GeneratedFile(), data).close();
      assertArrayEquals(new byte[38], oldCopy.readAllBytes());
      Files.delete(file);
      Files.delete(data.resolve(RootKeys.CHECK_FILE));
      VitalFile.mend(file);
      try (var opened = RootKeys.open(new GeneratedFile(), data)) {
        assertEquals(next.fingerprint(), opened.fingerprint());
        assertEquals(1, opened.earlier().size());
      }
    }
  }

  @Test
  void moveTakesTheCopyAway() throws IOException {
    var file = protectedKey();
    RootKeyMove.run(new GeneratedFile(), new KeyFile(data.resolve("elsewhere")), data);
    assertFalse(VitalFile.exists(file));
  }
}
