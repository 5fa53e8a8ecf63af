package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.fixture.FreePorts;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A command that fails says why in words, and names no class of Java. */
@Tag("slow")
final class CommandFailureIT {
  private static final Pattern JAVA =
      Pattern.compile("[A-Z]\\w*Exception|\\bjavax?\\.|\\bsun\\.|\\bnull\\b");

  /** Has the form of a join token: 40 bytes of proof, and the hash of an authority. */
  private static final String TOKEN = "A".repeat(54) + "." + "A".repeat(43);

  @TempDir private Path folder;

  @Test
  void aMissingFolder() throws Exception {
    var missing = folder.resolve("missing");
    assertFails("there is no Coffer data folder in " + missing, "token --data " + missing);
  }

  @Test
  void aFileInPlaceOfAFolder() throws Exception {
    var file = Files.createFile(folder.resolve("file"));
    assertFails("cannot use the data folder " + file + ": ", "serve --port 0 --data " + file);
  }

  @Test
  void noPermission() throws Exception {
    var backups = Files.createDirectories(folder.resolve("backups"));
    Files.setPosixFilePermissions(backups, PosixFilePermissions.fromString("---------"));
    assertFails(" may not use " + backups, "backup list --to " + folder);
  }

  @Test
  void aPortInUse() throws Exception {
    try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertFails("already in use", "serve --data " + folder + " --port " + taken.getLocalPort());
    }
  }

  @Test
  void aRefusedConnection() throws Exception {
    assertFails("no node answers there", "status --url http://127.0.0.1:" + FreePorts.one());
  }

  @Test
  void anUnknownHost() throws Exception {
    assertFails("unknown host", "status --url http://nowhere.invalid:9000");
  }

  @Test
  void aJoinThatIsRefused() throws Exception {
    assertFails("to join: Connection refused", join("127.0.0.1:" + FreePorts.one()));
  }

  @Test
  void aJoinOfAnUnknownHost() throws Exception {
    assertFails("to join: unknown host", join("nowhere.invalid:7350"));
  }

  private String join(String address) throws Exception {
    return "serve --port 0 --data %s --cluster-host 127.0.0.1 --cluster-port %d --join %s"
            .formatted(folder, FreePorts.inARow(3), address)
        + " --cluster-id %s --token %s".formatted("0".repeat(32), TOKEN);
  }

  private static void assertFails(String cause, String line) throws Exception {
    // With a hosts file, the JVM asks no name server.
    var hosts = Map.of("COFFER_JAVA_OPTS", "-Djdk.net.hosts.file=src/test/resources/hosts");
    var builder = Coffer.process(hosts, List.of(line.split(" ")));
    if (System.getProperty("user.name").equals("root")) {
      // Without these capabilities, the modes of files apply to root too.
      builder
          .command()
          .addAll(0, List.of("setpriv", "--bounding-set=-dac_override,-dac_read_search"));
    }

    var process = builder.start();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertEquals(1, process.waitFor(), output);
    assertTrue(output.lines().toList().getLast().contains(cause), output);
    assertFalse(JAVA.matcher(output).find(), output);
  }
}
