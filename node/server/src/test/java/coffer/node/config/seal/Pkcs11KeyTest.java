package coffer.node.config.seal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.rootkey.OutsideSeal;
import coffer.kms.rootkey.RootKeyException;
import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.RootKeys;
import coffer.node.config.HostFolder;
import coffer.node.runtime.Folders;
import coffer.vital.PrivateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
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

  private Pkcs11Key key(Path module, String label, String pin) {
    return key(module, OptionalLong.empty(), label, pin);
  }

  private Pkcs11Key key(Path module, OptionalLong slot, String label, String pin) {
    return key(
        module,
        slot,
        label,
        Secret.of("pin-file", Optional.empty(), "COFFER_SEAL_PIN", Optional.of(pin)));
  }

  private Pkcs11Key key(Path module, OptionalLong slot, String label, Secret pin) {
    var host = HostFolder.at(folder);
    return new Pkcs11Key(
        new Pkcs11Key.Settings(module, slot, label, pin),
        new RefusedPins(() -> host.create(folder.resolve(RefusedPins.FOLDER))));
  }

  /** A node with a token of its own, and the PIN in a file. */
  private OutsideSeal startRunning() throws Throwable {
    Assumptions.assumeTrue(Files.exists(SoftHsm.MODULE), "softhsm2 is not installed");
    SoftHsm.createToken(folder, "1234", "coffer");
    writePin("1234");
    return start();
  }

  private OutsideSeal start() {
    var pin = Secret.in(folder.resolve("pin"));
    var seal = new OutsideSeal(key(SoftHsm.MODULE, OptionalLong.empty(), "coffer", pin));
    RootKeys.open(new RootKeySource.Outside(seal), folder.resolve("data")).close();
    return seal;
  }

  private void writePin(String pin) throws IOException {
    PrivateFile.write(folder.resolve("pin"), pin.getBytes(StandardCharsets.UTF_8));
  }

  private static boolean passesCheck(OutsideSeal seal) {
    seal.check();
    return seal.isReachable();
  }

  private static Pkcs11Module.Token token() {
    return Pkcs11Module.with(SoftHsm.MODULE, module -> module.token(module.slots().getFirst()));
  }

  /** One in 256 wrong PINs has the marker of the right one, which depends on the token's serial. */
  private String wrongPin(String right) throws IOException {
    var scratch = Files.createTempDirectory(folder, "markers");
    var pins = new RefusedPins(() -> scratch);
    var _ = pins.add(token().identity(), right, "");
    for (int pin = 4321; ; pin++) {
      try {
        pins.requireUntried(token().identity(), "" + pin, "");
        return "" + pin;
      } catch (RefusedPinException alike) {
        // Try the next.
      }
    }
  }

  private void clearRefusals() throws IOException {
    Folders.delete(folder.resolve(RefusedPins.FOLDER));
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
    var slot = OptionalLong.of(Pkcs11Module.with(SoftHsm.MODULE, Pkcs11Module::slots).getFirst());
    refused("refuses the PIN of COFFER_SEAL_PIN", key(SoftHsm.MODULE, "coffer", "4321"));
    clearRefusals();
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
  void refusedPinReachesTheTokenOnce() throws Throwable {
    var running = startRunning();
    writePin(wrongPin("1234"));
    assertFalse(passesCheck(running));
    assertTrue(token().countsFailedLogin());

    SoftHsm.asUser(folder, "1234", "--list-objects");
    assertFalse(passesCheck(running));
    assertThrows(RefusedPinException.class, this::start);
    assertFalse(token().countsFailedLogin());

    clearRefusals();
    assertThrows(RefusedPinException.class, this::start);
    assertTrue(token().countsFailedLogin());
    writePin("1234");
    assertTrue(passesCheck(running));
  }

  @Test
  void newPinOfTheTokenCostsOneFailedLoginOfAllNodes() throws Throwable {
    var first = startRunning();
    var second = start();
    var changed = wrongPin("1234");
    SoftHsm.asUser(folder, "1234", "--change-pin", "--new-pin", changed);
    assertFalse(passesCheck(first));
    // The other node has another host folder.
    clearRefusals();
    assertFalse(passesCheck(second));
    assertEquals(List.of(), Folders.list(folder.resolve(RefusedPins.FOLDER)));
    writePin(changed);
    assertTrue(passesCheck(first) && passesCheck(second));
  }

  @Test
  void onlyTheOwnLabelMustBeUnique() throws Throwable {
    var running = startRunning();
    SoftHsm.addKey(folder, "1234", "other");
    SoftHsm.addKey(folder, "1234", "other");
    assertTrue(passesCheck(running));
    start();
    SoftHsm.addKey(folder, "1234", "coffer");
    assertFalse(passesCheck(running));
    refused(
        "more than one secret key with the label coffer", key(SoftHsm.MODULE, "coffer", "1234"));
  }

  @Test
  void fileThatIsNoModuleIsNamed() {
    refused(
        "no PKCS#11 module",
        key(Path.of(System.getProperty("java.home"), "lib", "libzip.so"), "coffer", "1234"));
  }

  @Test
  void missingModuleIsNamed() {
    refused("module /none.so does not exist", key(Path.of("/none.so"), "coffer", "1234"));
  }
}
