package coffer.kms.rootkey;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.vital.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ServiceCredentialTest {
  @ParameterizedTest
  @CsvSource({
    "100440, 0, 0, true",
    "100444, 0, 0, false",
    "100640, 0, 0, false",
    "100460, 0, 0, false",
    "100440, 0, 100, false",
    "100440, 1000, 0, false"
  })
  void onlyTheFormThatSystemdGivesCounts(String mode, int user, int group, boolean counts) {
    assertEquals(counts, ServiceCredential.is(Integer.parseInt(mode, 8), user, group));
  }

  @Test
  void rootKeyIsReadFromIt(@TempDir Path folder) throws Exception {
    var file = Files.writeString(folder.resolve("key"), "0123456789abcdef".repeat(4));
    Assumptions.assumeTrue(Files.getAttribute(file, "unix:uid").equals(0), "needs root");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--r-----"));
    assertEquals(RootKey.BYTES, RootKeys.given(file).length);
  }

  @Test
  void credentialOfAStoppedServiceIsToldFromAMissingFile(@TempDir Path all) throws IOException {
    var file = all.resolve("coffer.service/root-key");
    assertThrows(
        AbsentCredentialException.class, () -> ServiceCredential.requirePresent(file, all, false));
    ServiceCredential.requirePresent(file, all, true);
    ServiceCredential.requirePresent(file, all.resolve("other"), false);
    PrivateFile.write(file, new byte[32]);
    ServiceCredential.requirePresent(file, all, false);
  }
}
