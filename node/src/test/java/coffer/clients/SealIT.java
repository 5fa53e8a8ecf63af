package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.rootkey.RootKeys;
import coffer.node.config.MirrorPaths;
import coffer.node.config.seal.SoftHsm;
import coffer.vital.PrivateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.kms.KmsClient;

/** A node whose root key is sealed outside, while that key rotates or its PIN is wrong. */
@Tag("slow")
@NullMarked
final class SealIT {
  private static final String ALIAS = "alias/coffer";

  @TempDir private Path folder = Path.of("");

  private static byte[] wrapped(Path data) throws IOException {
    return Files.readAllBytes(data.resolve(RootKeys.WRAPPED_FILE));
  }

  private static String moveAlias(KmsClient kms) {
    var next = kms.createKey().keyMetadata().keyId();
    kms.updateAlias(alias -> alias.aliasName(ALIAS).targetKeyId(next));
    return next;
  }

  private static void assertDone(String output) {
    assertTrue(output.endsWith("exit 0"), output);
  }

  private String sealOf(StartedServer service) throws IOException {
    var credentials = folder.resolve("credentials");
    var lines =
        "AWS_ACCESS_KEY_ID=%s\nAWS_SECRET_ACCESS_KEY=%s"
            .formatted(StartedServer.ACCESS_KEY, StartedServer.SECRET);
    PrivateFile.write(credentials, lines.getBytes(StandardCharsets.UTF_8));
    var text =
        "root-key-seal.kms { url = \"%s\", region = us-east-1, key = \"%s\", credentials-file = \"%s\" }"
            .formatted(service.endpoint(), ALIAS, credentials);
    return Files.writeString(folder.resolve("coffer.conf"), text).toString();
  }

  private String restore(String place, String config, String... more) {
    var words = new ArrayList<>(List.of("restore", "--from", place, "--config", config));
    words.addAll(List.of("--data", folder.resolve("restored").toString()));
    words.addAll(List.of(more));
    return Coffer.run(words.toArray(String[]::new));
  }

  @Test
  void movedAliasIsFollowedByFolderMirrorAndBackup() throws Exception {
    var drive = Files.createDirectory(folder.resolve("drive"));
    var place = folder.resolve("place").toString();
    try (var service = StartedServer.embeddedWith(Map.of());
        var kms = service.kms()) {
      var first = kms.createKey().keyMetadata().keyId();
      kms.createAlias(alias -> alias.aliasName(ALIAS).targetKeyId(first));
      var config = sealOf(service);
      try (var store =
          StartedServer.embeddedWith(Map.of(), "--config", config, "--drive", drive.toString())) {
        var data = store.data().toString();
        var before = wrapped(store.data());

        // While the node is stopped. Its start needs the old key, and the backup does not.
        store.stop();
        var second = moveAlias(kms);
        store.startAgain();
        assertDone(Coffer.run("backup", "--to", place, "--data", data, "--config", config));
        assertFalse(Arrays.equals(before, wrapped(store.data())));
        assertArrayEquals(wrapped(store.data()), wrapped(MirrorPaths.mirror(drive)));
        kms.disableKey(key -> key.keyId(first));
        assertDone(
            Coffer.run(
                "backup",
                "verify",
                "--to",
                place,
                "--config",
                config,
                "--data",
                folder.resolve("none").toString()));

        // Between the last check and the stop.
        moveAlias(kms);
        kms.disableKey(key -> key.keyId(second));
        store.stop();
        assertArrayEquals(wrapped(store.data()), wrapped(MirrorPaths.mirror(drive)));
        store.startAgain();
        store.stop();

        var outdated = restore(place, config);
        assertTrue(outdated.contains("DisabledException") && outdated.endsWith("exit 1"), outdated);
        assertDone(restore(place, config, "--root-key", data + "/" + RootKeys.WRAPPED_FILE));
      }
    }
  }

  @Test
  void refusedPinHasItsOwnExitStatusAndOutlivesTheProcess() throws Exception {
    Assumptions.assumeTrue(Files.exists(SoftHsm.MODULE), "softhsm2 is not installed");
    var environment =
        Map.of(
            SoftHsm.VARIABLE,
            SoftHsm.prepare(folder, "1234").toString(),
            "COFFER_SEAL_PIN",
            "wrong-pin",
            "COFFER_HOST_FOLDER",
            folder.resolve("host").toString());
    var text = "root-key-seal.pkcs11 { module = \"%s\", key = coffer }".formatted(SoftHsm.MODULE);
    var config = Files.writeString(folder.resolve("coffer.conf"), text).toString();
    var data = folder.resolve("data").toString();
    for (int start = 0; start < 2; start++) {
      var output =
          Coffer.launch(environment, "serve", "--data", data, "--port", "0", "--config", config);
      assertTrue(output.endsWith("exit 77") && !output.contains("wrong-pin"), output);
      assertEquals(start > 0, output.contains("as an earlier attempt has shown"), output);
    }
  }
}
