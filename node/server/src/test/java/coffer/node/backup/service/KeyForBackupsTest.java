package coffer.node.backup.service;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.kms.rootkey.OutsideSeal;
import coffer.kms.rootkey.RootKeyException;
import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.RootKeySource.GeneratedFile;
import coffer.kms.rootkey.RootKeySource.KeyFile;
import coffer.kms.rootkey.RootKeySource.Outside;
import coffer.kms.rootkey.RootKeySource.Passphrase;
import coffer.kms.rootkey.RootKeys;
import coffer.kms.rootkey.WrappingKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** For each source of a root key, whether a backup has it and whether it needs an export. */
final class KeyForBackupsTest {
  @TempDir private Path data = Path.of("");

  /** Its output begins as that of Clevis does. */
  private static final class FakeKey implements WrappingKey {
    private final Kind kind;
    private final String pin;
    private boolean deleted;

    FakeKey(Kind kind, String pin) {
      this.kind = kind;
      this.pin = pin;
    }

    @Override
    public Kind kind() {
      return kind;
    }

    @Override
    public String name() {
      return "the fake key";
    }

    @Override
    public byte[] wrap(byte[] key) {
      var header = "{\"clevis\":{\"pin\":\"%s\"}}".formatted(pin).getBytes(US_ASCII);
      var first = Base64.getUrlEncoder().withoutPadding().encodeToString(header);
      return (first + "." + HexFormat.of().formatHex(key)).getBytes(US_ASCII);
    }

    @Override
    public byte[] unwrap(byte[] wrapped) {
      if (deleted) {
        throw new RootKeyException("the fake key is deleted");
      }
      return HexFormat.of().parseHex(new String(wrapped, US_ASCII).split("\\.", 2)[1]);
    }
  }

  private void assertCustody(KeyCustody expected, RootKeySource source) throws IOException {
    var wrapped = data.resolve(RootKeys.WRAPPED_FILE);
    var sealed =
        Files.exists(wrapped)
            ? Map.of(RootKeys.WRAPPED_FILE, Files.readAllBytes(wrapped))
            : Map.<String, byte[]>of();
    var key = KeyForBackups.read(source, data);
    assertEquals(expected, key.custody(sealed, false));
    assertEquals(
        expected == KeyCustody.IN_BACKUP ? expected : KeyCustody.EXPORTED,
        key.custody(sealed, true));
  }

  @Test
  void keyInAFileNeedsAnExport() throws IOException {
    assertCustody(KeyCustody.ON_MACHINE, new GeneratedFile());
    assertCustody(KeyCustody.ON_MACHINE, new KeyFile(data.resolve("key")));
  }

  @Test
  void sealedKeyStaysOutIfItsPassphraseIsWeak() throws IOException {
    Files.write(data.resolve(RootKeys.SEALED_FILE), new byte[1]);
    var strong = new Passphrase("oak fig gull tram".toCharArray());
    var weak = new Passphrase("hunter2".toCharArray());
    assertCustody(KeyCustody.IN_BACKUP, strong);
    assertCustody(KeyCustody.WEAK_PASSPHRASE, weak);
    assertEquals(
        Set.of(RootKeys.SEALED_FILE), KeyForBackups.read(strong, data).addedTo(Map.of()).keySet());
    assertEquals(Map.of(), KeyForBackups.read(weak, data).addedTo(Map.of()));
  }

  @ParameterizedTest
  @CsvSource({
    "PKCS11, none, IN_BACKUP",
    "TRANSIT, none, IN_BACKUP",
    "KMS, none, IN_BACKUP",
    "COMMAND, tang, IN_BACKUP",
    "COMMAND, tpm2, MACHINE_SEAL",
    "COMMAND, sss, MACHINE_SEAL",
    "COMMAND, '\"', MACHINE_SEAL"
  })
  void outsideSealCountsWhileItWorksForAnotherMachine(
      WrappingKey.Kind kind, String pin, KeyCustody expected) throws IOException {
    var key = new FakeKey(kind, pin);
    var source = new Outside(new OutsideSeal(key));
    RootKeys.open(source, data).close();
    assertCustody(expected, source);
    key.deleted = true;
    source.seal().check();
    assertCustody(KeyCustody.LOST_SEAL, source);
  }
}
