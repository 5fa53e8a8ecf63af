package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.rootkey.RootKeyException;
import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.RootKeys;
import coffer.node.config.StartException;
import coffer.node.start.AuditFolder;
import coffer.vital.PrivateFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Where the root key comes from, its rotation, and starts that must fail in one clear line. */
@Tag("slow")
final class RootKeyIT {
  private static final String PASSPHRASE = "COFFER_ROOT_PASSPHRASE";
  private static final int ROTATION_STEPS = 7;

  /** What a store needs for a root key under a key of another node, whose loss it notices soon. */
  private static final Map<String, String> CREDENTIALS =
      Map.of(
          "AWS_ACCESS_KEY_ID",
          StartedServer.ACCESS_KEY,
          "AWS_SECRET_ACCESS_KEY",
          StartedServer.SECRET,
          "COFFER_JAVA_OPTS",
          "-Dcoffer.seal.patience.ms=100 -Dcoffer.seal.check.ms=100");

  @TempDir Path folder;

  private static void put(StartedServer server) {
    try (var s3 = server.s3()) {
      DirectoryBuckets.create(s3, "kept");
      UserClients.put(s3, DirectoryBuckets.name("kept"), "k");
    }
  }

  private static String read(StartedServer server) {
    try (var s3 = server.s3()) {
      return UserClients.read(s3, DirectoryBuckets.name("kept"), "k");
    }
  }

  /** A start that is over before it has begun: what it printed, its last line being the reason. */
  private record Refusal(int exit, List<String> output) {
    String reason() {
      return output.getLast();
    }
  }

  private Refusal refused(Map<String, String> environment, List<String> words) throws Exception {
    var output = folder.resolve("output-" + new Random().nextLong());
    var process = Coffer.process(environment, words).redirectOutput(output.toFile()).start();
    try {
      assertTrue(process.waitFor(60, TimeUnit.SECONDS), "it goes on running");
    } finally {
      process.destroyForcibly();
    }
    return new Refusal(process.exitValue(), Files.readAllLines(output));
  }

  private Refusal refused(Path data, Map<String, String> environment, String... more)
      throws Exception {
    var words = new ArrayList<>(List.of("serve", "--data", data.toString(), "--port", "0"));
    words.addAll(List.of(more));
    return refused(environment, words);
  }

  private static void assertReason(String expected, Refusal refusal) {
    var shown = String.join("\n", refusal.output());
    assertEquals(1, refusal.exit(), shown);
    assertTrue(refusal.reason().startsWith("coffer: "), shown);
    assertTrue(refusal.reason().contains(expected), shown);
    assertTrue(
        refusal.output().stream()
            .noneMatch(line -> line.contains("ERROR") || line.contains("Exception")),
        "no stack trace, no log:\n" + shown);
  }

  private StartedServer serviceWithoutS3() throws Exception {
    var config = Files.writeString(folder.resolve("kms.conf"), "s3 = false");
    return StartedServer.startWith(
        Map.of(PASSPHRASE, "correct horse battery"), "--config", config.toString());
  }

  private void move(StartedServer stopped, Path from, Path to) throws Exception {
    var words = new ArrayList<>(List.of("root-key", "move", "--data", stopped.data().toString()));
    words.addAll(List.of("--from", from.toString(), "--config", to.toString()));
    var moved = refused(CREDENTIALS, words);
    assertEquals(0, moved.exit(), moved.output().toString());
  }

  /**
   * The root key of a store moves from its generated file to a given one, and then under a key of a
   * node without S3, which has a passphrase itself.
   */
  @Test
  void rootKeyMovesFromFileToKeyServiceAlone() throws Exception {
    var config = Files.createFile(folder.resolve("coffer.conf"));
    var before = Files.createFile(folder.resolve("before.conf"));
    var given = folder.resolve("given");
    try (var service = serviceWithoutS3();
        var store = StartedServer.startWith(CREDENTIALS, "--config", config.toString())) {
      put(store);
      assertGenerated(store);
      assertReason("another process", refused(store.data(), Map.of()));
      store.stop();

      Files.writeString(config, "root-key-file = \"" + given + "\"");
      move(store, before, config);
      assertFalse(Files.exists(store.data().resolve("root-key")));
      var key = Files.readAllBytes(given);
      Files.write(given, Bytes.of(2, 32));
      assertReason(
          "not the root key", refused(store.data(), Map.of(), "--config", config.toString()));
      Files.write(given, key);

      Files.copy(config, before, StandardCopyOption.REPLACE_EXISTING);
      assertNoS3(service);
      try (var kms = service.kms()) {
        Files.writeString(
            config,
            "root-key-seal { kms { url = \"%s\", region = us-east-1, key = %s } }"
                .formatted(service.endpoint(), kms.createKey().keyMetadata().keyId()));
      }
      move(store, before, config);
      Files.delete(given);
      store.startAgain();
      assertEquals("k", read(store));
      assertEquals(1, store.metric("coffer_root_key_seal_reachable "));
      service.stop();
      awaitLostSeal(store);
      assertEquals("k", read(store));
      store.stop();
      assertReason(
          "does not answer", refused(store.data(), CREDENTIALS, "--config", config.toString()));
      var wrong = refused(service.data(), Map.of(PASSPHRASE, "incorrect horse"));
      assertReason("wrong passphrase", wrong);
      assertFalse(String.join("", wrong.output()).contains("incorrect horse"));
    }
  }

  private static void assertGenerated(StartedServer store) throws IOException {
    var file = store.data().resolve("root-key");
    assertFalse(file.toRealPath().startsWith(store.data().toRealPath()));
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    assertTrue(
        store.output().stream().anyMatch(l -> l.contains("generated a root key")),
        store.output().toString());
  }

  private static void assertNoS3(StartedServer service) {
    assertTrue(Files.exists(service.data().resolve("root-key.sealed")));
    assertFalse(Files.exists(service.data().resolve("root-key")));
    assertFalse(Files.exists(service.data().resolve("chunks")));
    try (var s3 = service.s3()) {
      var refused = assertThrows(S3Exception.class, s3::listBuckets);
      assertEquals(501, refused.statusCode());
      assertTrue(
          String.valueOf(refused.getMessage()).contains("This server has no S3"),
          refused.getMessage());
    }
  }

  private static void awaitLostSeal(StartedServer store) throws Exception {
    long deadline = System.nanoTime() + Duration.ofSeconds(20).toNanos();
    while (store.metric("coffer_root_key_seal_reachable ") == 1) {
      assertTrue(System.nanoTime() < deadline, "the loss was not noticed");
      LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
    }
  }

  /** One of each place that finds them; the tests of {@code coffer.node.config} have the others. */
  static Stream<Arguments> mistakes() {
    return Stream.of(
        Arguments.of("--what", "", "unknown option --what"),
        Arguments.of("--config missing.conf", "", "missing.conf"),
        Arguments.of("", "accounts = [{ id = 12 }]", "twelve digits"));
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void configurationErrorIsOneLine(String line, String file, String reason) throws Exception {
    var words = new ArrayList<>(List.of("serve", "--data", folder.resolve("data").toString()));
    words.addAll(List.of("--port", "0"));
    if (!line.isEmpty()) {
      words.addAll(List.of(line.split(" ")));
    }
    if (!file.isEmpty()) {
      words.add("--config");
      words.add(Files.writeString(folder.resolve("coffer.conf"), file).toString());
    }
    assertReason(reason, refused(Map.of(), words));
  }

  @Test
  void occupiedPortErrorIsOneLine() throws Exception {
    try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      var port = Integer.toString(taken.getLocalPort());
      assertReason(
          "cannot listen on 127.0.0.1:" + port,
          refused(folder.resolve("data"), Map.of(), "--port", port));
    }
  }

  /** Ends the command after one of its steps, as a kill would. */
  private static void rotateUntil(int step, RotatedFolder store, Path newKey) {
    var seen = new AtomicInteger();
    assertThrows(
        CancellationException.class,
        () ->
            store.rotate(
                Optional.of(newKey),
                sentence -> {
                  if (seen.incrementAndGet() == step) {
                    throw new CancellationException(sentence);
                  }
                }));
  }

  private Path newKey(int seed) throws Exception {
    var file = folder.resolve("key-" + seed);
    PrivateFile.write(file, Bytes.of(seed, 32));
    return file;
  }

  /** One rotation for each step, cut there; the command finishes them, and a start the last. */
  @ParameterizedTest
  @CsvSource({"7904da4, 2", "3bcc319, 4"})
  void folderOfEarlierReleaseIsRotatedWhereverThatIsCut(String release, int lastCut)
      throws Exception {
    var store = new RotatedFolder(StoredData.unpack(release, folder));
    var first = Files.copy(store.keyFile(), folder.resolve("first"));
    for (int step = 1; step <= ROTATION_STEPS; step++) {
      var old = store.secrets();
      rotateUntil(step, store, newKey(step));
      store.rotate(Optional.of(newKey(step)));
      store.assertNoneLeft(old);
    }
    var old = store.secrets();
    rotateUntil(lastCut, store, newKey(0));

    try (var server = StartedServer.embeddedIn(store.data())) {
      StoredData.assertHeldAfterRotation(release, server);
      server.stop();
      store.assertNoneLeft(old);
      assertTrue(store.status().endsWith("the rotation is finished"), store.status());
      assertEquals(List.of(), AuditFolder.verify(store.settings()).findings());
      assertThrows(
          RootKeyException.class,
          () -> RootKeys.open(new RootKeySource.KeyFile(first), store.data()));
      assertThrows(StartException.class, () -> store.rotate(Optional.of(first)));
    }
  }

  @Test
  void backupsGoOnAndNameTheirKeys() throws Exception {
    var place = folder.resolve("place").toString();
    var restored = new RotatedFolder(folder.resolve("restored"));
    try (var server = StartedServer.start();
        var s3 = server.s3()) {
      var store = new RotatedFolder(server.data());
      var data = server.data().toString();
      var oldKey = Files.copy(store.keyFile(), folder.resolve("old")).toString();
      var before = store.fingerprint();
      Encrypted.fill(s3, "before");
      done("backup", "--to", place, "--data", data);
      var older = Path.of(place, "backups").toFile().list()[0];
      Encrypted.fill(s3, "unflushed");
      var session = Encrypted.session(server.endpoint());
      server.kill();
      var old = store.secrets();

      done("root-key", "rotate", "--data", data);

      store.assertNoneLeft(old);
      server.startAgainEmbedded();
      Encrypted.assertFilled(s3, "unflushed");
      assertFalse(Encrypted.isValid(session, server.endpoint()));
      done("restore", "--from", place, "--data", data, "--bucket", "before", "--as", "copy");
      Encrypted.assertFilled(s3, "copy");
      assertTrue(done("backup", "--to", place, "--data", data).contains(store.fingerprint()));
      var listed = done("backup", "list", "--to", place).lines().toList();
      assertTrue(listed.get(0).startsWith(older) && listed.get(0).contains(before), listed.get(0));
      var json = done("backup", "list", "--to", place, "--json").lines().toList();
      assertTrue(
          json.get(0).matches("\\{\"id\":\"" + older + "\",.*" + before + ".*}"), json.get(0));
      var into = restored.data().toString();
      var refused = Coffer.run("restore", "--from", place, "--data", into, "--root-key", oldKey);
      assertTrue(refused.contains("it needs " + store.fingerprint()), refused);
      done("backup", "prune", "--to", place, "--keep", "1");
      done("restore", "--from", place, "--data", into, "--root-key", store.keyFile().toString());
      restored.assertNoneLeft(old);
      assertTrue(restored.status().contains("earlier keys: " + before), restored.status());
    }
    try (var server = StartedServer.embeddedIn(restored.data());
        var s3 = server.s3()) {
      List.of("before", "unflushed", "copy").forEach(bucket -> Encrypted.assertFilled(s3, bucket));
    }
  }

  private static String done(String... words) throws Exception {
    var output = Coffer.run(words);
    assertTrue(output.endsWith("exit 0"), output);
    return output;
  }
}
