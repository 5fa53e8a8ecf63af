package coffer.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests of the commands that the container's {@code start} runs, by what its volumes hold. The
 * volumes are folders of the test, and {@code coffer} only notes its arguments.
 */
final class ContainerStartTest {
  private static final String COFFER =
      """
      #!/usr/bin/env bash
      echo "$*" >> calls
      [[ "$1" != token ]] || echo fresh
      [[ "$*" != "root-key status" || -e rotated ]] || exit 1
      [[ "$2" != rotate ]] || echo "$COFFER_ROOT_PASSPHRASE $(cat) $(cat "$4")" > rotated
      if [[ "$1" == init ]]; then
        [[ "$*" != *--cluster-id* ]] || exit 1
        mkdir -p data/node && echo cluster=NEW > data/node/identity
      fi
      """;

  @TempDir Path root;
  private Map<String, String> variables = Map.of();

  @Test
  void founderWithoutAnyIdFoundsAndRecordsIt() throws Exception {
    Files.createDirectory(root.resolve("join"));
    assertEquals(List.of("init", "token", "serve --host 0.0.0.0"), start(0, "member"));
    assertEquals("NEW\n", Files.readString(root.resolve("join/cluster")));
  }

  @Test
  void founderTakesTheKeysOfABackupOnlyForANewCluster() throws Exception {
    variables = Map.of("RESTORE_FROM", "s3://safe");
    assertEquals(
        List.of("restore --from s3://safe --keys-only", "init", "serve --host 0.0.0.0"),
        start(0, "member"));

    Files.delete(root.resolve("calls"));
    Files.delete(root.resolve("data/node/identity"));
    write("store/cluster", "OLD");
    assertEquals(List.of("init --cluster-id OLD"), start(1, "member"));
  }

  @Test
  void founderWithAnEmptyVolumeFoundsNoSecondCluster() throws Exception {
    write("store/cluster", "OLD");
    assertEquals(List.of("init --cluster-id OLD"), start(1, "member"));
  }

  @Test
  void founderWithAnEmptyVolumeAndATokenJoins() throws Exception {
    write("join/cluster", "OLD");
    write("join/token", "token");
    var calls = start(0, "member");
    assertEquals(1, calls.size());
    assertTrue(calls.getFirst().contains("--cluster-id OLD --join 127.0.0.1:"), calls::toString);
    assertEquals("OLD", Files.readString(root.resolve("join/cluster")));
  }

  @Test
  void volumeOfAnotherStoreDoesNotReplaceTheId() throws Exception {
    write("join/cluster", "OLD");
    write("data/node/cluster", "place");
    write("data/node/identity", "cluster=OTHER\n");
    assertEquals(List.of("serve --host 0.0.0.0 --cluster-id OLD"), start(0, "member"));
    assertEquals("OLD", Files.readString(root.resolve("join/cluster")));
  }

  @Test
  void memberIsGivenTheTokenForAMissedRotation() throws Exception {
    write("join/cluster", "OLD");
    write("join/token", "token");
    write("data/node/cluster", "place");
    write("data/node/identity", "cluster=OLD\n");
    var calls = start(0, "member");
    assertTrue(calls.getLast().contains("--cluster-id OLD --join 127.0.0.1:"), calls::toString);
  }

  @Test
  void standaloneNodeIsToldItsStore() throws Exception {
    write("store/cluster", "OLD");
    assertEquals(List.of("serve --host 0.0.0.0 --cluster-id OLD"), start(0, "serve"));
  }

  @Test
  void previousPassphraseRotatesTheRootKeyOnce() throws Exception {
    write("data/node/root-key.check", "check");
    variables =
        Map.of(
            "PREVIOUS_PASSPHRASE", "old", "COFFER_ROOT_PASSPHRASE", "new", "NEW_ROOT_KEY", "key");
    var rotation = start(0, "serve").get(1);
    assertEquals("old new key\n", Files.readString(root.resolve("rotated")));
    assertTrue(Files.notExists(Path.of(rotation.split(" ", -1)[3])), "the key file is left");

    Files.delete(root.resolve("calls"));
    assertEquals(List.of("root-key status", "serve --host 0.0.0.0"), start(0, "serve"));
  }

  private List<String> start(int exitCode, String command) throws Exception {
    assertTrue(write("coffer", COFFER).toFile().setExecutable(true));
    var script = Files.readString(Path.of("..", "deploy", "container", "start"));
    write("start", script.replaceAll("(?<= )/(data|join|store)\\b", "./$1"));
    var builder = new ProcessBuilder("bash", "start", command).directory(root.toFile());
    try (var other = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      var environment = builder.environment();
      environment.put("PATH", root + ":" + System.getenv("PATH"));
      environment.put("HOSTNAME", "first");
      environment.put("FOUNDER", "first");
      environment.putAll(variables);
      environment.put("JOIN_ADDRESS", "127.0.0.1:" + other.getLocalPort());
      var process = builder.start();
      try {
        assertTrue(process.waitFor(Duration.ofMinutes(1)), "start waits");
        assertEquals(exitCode, process.exitValue());
      } finally {
        process.destroy();
      }
    }
    return Files.readAllLines(root.resolve("calls"));
  }

  private Path write(String name, String content) throws IOException {
    var file = root.resolve(name);
    Files.createDirectories(file.resolveSibling(""));
    return Files.writeString(file, content);
  }
}
