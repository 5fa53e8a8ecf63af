package coffer.node.config.seal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.rootkey.RootKeyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A key in a token of SoftHSM, of the Debian package softhsm2. */
@Tag("slow")
final class Pkcs11KeyTest {
  private static final byte[] KEY = new byte[32];

  @TempDir private Path folder = Path.of("");

  private static Pkcs11Key key(Path module, String label, String pin) {
    return key(module, OptionalLong.empty(), label, pin);
  }

  private static Pkcs11Key key(Path module, OptionalLong slot, String label, String pin) {
    return new Pkcs11Key(
        new Pkcs11Key.Settings(
            module,
            slot,
            label,
            Secret.of("pin-file", Optional.empty(), "COFFER_SEAL_PIN", Optional.of(pin))));
  }

  private static void refused(String reason, Pkcs11Key key) {
    var refusal = assertThrows(RootKeyException.class, () -> key.wrap(KEY));
    assertTrue(String.valueOf(refusal.getMessage()).contains(reason), refusal.getMessage());
    assertFalse(String.valueOf(refusal.getMessage()).contains("4321"), refusal.getMessage());
  }

  @Test
  void keyInTokenWrapsAndEachMistakeIsNamed() throws Throwable {
    Assumptions.assumeTrue(Files.exists(SoftHsm.MODULE), "softhsm2 is not installed");
    SoftHsm.createToken(folder, "1234", "coffer", "other");
    // The provider finds the module initialized after this.
    var slot = OptionalLong.of(Pkcs11Slots.of(SoftHsm.MODULE).getFirst());
    // The module refuses the PIN while it is logged in.
    refused("refuses the PIN of COFFER_SEAL_PIN", key(SoftHsm.MODULE, "coffer", "4321"));
    var key = key(SoftHsm.MODULE, "coffer", "1234");
    var wrapped = key.wrap(KEY);
    assertFalse(Arrays.equals(wrapped, key.wrap(KEY)));
    assertArrayEquals(KEY, key.unwrap(wrapped));
    assertFalse(Arrays.equals(KEY, key(SoftHsm.MODULE, "other", "1234").unwrap(wrapped)));
    refused("no secret key with the label third", key(SoftHsm.MODULE, "third", "1234"));
    assertArrayEquals(KEY, key(SoftHsm.MODULE, slot, "coffer", "1234").unwrap(wrapped));
    refused("no such slot", key(SoftHsm.MODULE, OptionalLong.of(1L << 40), "coffer", "1234"));
  }

  @Test
  void missingModuleIsNamed() {
    refused("module /none.so does not exist", key(Path.of("/none.so"), "coffer", "1234"));
  }
}
