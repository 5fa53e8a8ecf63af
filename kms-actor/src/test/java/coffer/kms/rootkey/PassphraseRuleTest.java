package coffer.kms.rootkey;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.rootkey.RootKeySource.GeneratedFile;
import coffer.kms.rootkey.RootKeySource.Passphrase;
import coffer.vital.PrivateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which passphrases may seal a root key. */
final class PassphraseRuleTest {
  private static final Passphrase WEAK = new Passphrase("hunter2".toCharArray());

  @TempDir private Path data = Path.of("");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a",
        "fifteen letters",
        "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa",
        "12345678901234567890",
        "abcdefghijklmnopqrstuvwxyz",
        "Password1234567890!",
        "qwertyuiopasdfghjkl",
        "Summer24summer24SUMMER24",
        "🔑🐴🔋📎🌲🚲🎈🧭"
      })
  void shortOrRepetitiveOneIsRefused(String passphrase) {
    assertFalse(PassphraseRule.accepts(passphrase.toCharArray()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "oak fig gull tram",
        "unsworn-lapel-gently-oxidant-mural",
        "a long passphrase that is on no drive"
      })
  void wordsAreAccepted(String passphrase) {
    assertTrue(PassphraseRule.accepts(passphrase.toCharArray()));
  }

  @Test
  void oneThatTheLocaleHasGarbledSealsNoKey() {
    var kept = "gr\u00fcne eiche feige tram";
    var read = new String(kept.getBytes(StandardCharsets.UTF_8), StandardCharsets.US_ASCII);
    assertTrue(PassphraseRule.accepts(kept.toCharArray()));
    assertFalse(PassphraseRule.accepts(read.toCharArray()));
    var garbled = new Passphrase(read.toCharArray());
    var refused = assertThrows(RootKeyException.class, () -> RootKeys.open(garbled, data));
    assertTrue(String.valueOf(refused.getMessage()).contains("LC_ALL"), refused::getMessage);
    assertFalse(Files.exists(data.resolve(RootKeys.SEALED_FILE)));
  }

  @Test
  void sixteenRandomBytesAreAcceptedInBothEncodings() {
    var random = new Random(1);
    var bytes = new byte[16];
    for (int round = 0; round < 2000; round++) {
      random.nextBytes(bytes);
      for (var text :
          List.of(HexFormat.of().formatHex(bytes), Base64.getEncoder().encodeToString(bytes))) {
        assertTrue(PassphraseRule.accepts(text.toCharArray()), text);
      }
    }
  }

  @Test
  void noKeyIsSealedUnderAWeakOne() {
    assertRefused(() -> RootKeys.open(WEAK, data));
    try (var present = RootKeys.open(new GeneratedFile(), data);
        var next = RootKeyRotation.generate()) {
      assertRefused(() -> RootKeyMove.run(new GeneratedFile(), WEAK, data));
      assertRefused(() -> RootKeyRotation.switchTo(next, present, WEAK, data));
      try (var after = RootKeys.open(new GeneratedFile(), data)) {
        assertEquals(present.fingerprint(), after.fingerprint());
      }
    }
  }

  @Test
  void keyThatIsUnderAWeakOneOpensAndGetsABetterOne() throws IOException {
    var random = new SecureRandom();
    var cheap = new PassphraseParameters(8, 1, 1, new byte[PassphraseParameters.SALT_BYTES]);
    PrivateFile.write(
        data.resolve(RootKeys.SEALED_FILE),
        SealedRootKey.seal(RootKeys.generate(random), WEAK.characters(), cheap, random));
    RootKeys.open(WEAK, data).close();
    var better = new Passphrase("oak fig gull tram".toCharArray());
    assertTrue(RootKeyMove.changePassphrase(WEAK, better, data));
  }

  private void assertRefused(Executable sealing) {
    var message = String.valueOf(assertThrows(RootKeyException.class, sealing).getMessage());
    assertTrue(message.contains("openssl rand") && !message.contains("hunter2"), message);
    assertFalse(Files.exists(data.resolve(RootKeys.SEALED_FILE)));
  }
}
