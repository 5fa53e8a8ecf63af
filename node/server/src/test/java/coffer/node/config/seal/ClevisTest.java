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
import coffer.kms.rootkey.UnreachableKeyException;
import coffer.kms.rootkey.WrappingKey;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's recipes for a seal by a command, with Debian's clevis, tang, swtpm and systemd. */
@Tag("slow")
@NullMarked
final class ClevisTest {
  private static final List<String> DECRYPT = List.of("clevis", "decrypt");

  @TempDir private Path folder = Path.of("");

  private final Map<String, String> environment = new HashMap<>(Map.of("no_proxy", "*"));
  private final List<Process> servers = new ArrayList<>();

  @AfterEach
  void stopServers() throws InterruptedException {
    for (var server : servers) {
      server.destroyForcibly().waitFor();
    }
    servers.clear();
  }

  private ProcessBuilder process(String... words) {
    var builder = new ProcessBuilder(words).directory(folder.toFile()).redirectErrorStream(true);
    builder.environment().putAll(environment);
    return builder;
  }

  private String run(String... words) throws IOException, InterruptedException {
    var process = process(words).start();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
    return output.strip();
  }

  /** Starts a server, and waits until a command that asks it succeeds. */
  private void serve(List<String> server, String... probe) throws Exception {
    var log = folder.resolve("server.log");
    servers.add(process(server.toArray(String[]::new)).redirectOutput(log.toFile()).start());
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
    while (process(probe).redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor() != 0) {
      assertTrue(System.nanoTime() < deadline, Files.readString(log));
      Thread.sleep(50);
    }
  }

  private WrappingKey key(List<String> seal, List<String> unseal) {
    return new CommandKey(
        new CommandKey.Settings(seal, unseal, Duration.ofSeconds(60), environment),
        new RefusedPins(() -> folder));
  }

  private Path data() {
    return folder.resolve("data");
  }

  /** What a start does. Returns something that only the same root key gives again. */
  private byte[] start(OutsideSeal seal) {
    try (var rootKey = RootKeys.open(new RootKeySource.Outside(seal), data())) {
      seal.watch(data(), Optional.of(Runnable::run));
      return rootKey.derive("test", 32);
    }
  }

  private static byte[] wrapSomething(WrappingKey key) {
    return key.wrap(new SecureRandom().generateSeed(32));
  }

  private void startTang(int port) throws Exception {
    serve(
        List.of(
            "socat",
            "TCP4-LISTEN:" + port + ",bind=127.0.0.1,reuseaddr,fork",
            "EXEC:/usr/libexec/tangd keys"),
        "curl",
        "--fail",
        "--silent",
        "http://127.0.0.1:" + port + "/adv");
  }

  @Test
  void tangIsAwayAndRotatesItsKeys() throws Exception {
    Assumptions.assumeTrue(Files.exists(Path.of("/usr/libexec/tangd")), "tang is not installed");
    Files.createDirectory(folder.resolve("keys"));
    run("/usr/libexec/tangd-keygen", "keys", "sig", "exc");
    int port;
    try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    startTang(port);
    var url = "http://127.0.0.1:" + port;
    var advertisement = folder.resolve("tang.jws").toString();
    run("curl", "--fail", "--silent", "--output", advertisement, url + "/adv");
    var pin = "{\"url\": \"%s\", \"adv\": \"%s\"}".formatted(url, advertisement);
    var key = key(List.of("clevis", "encrypt", "tang", pin), DECRYPT);
    var running = new OutsideSeal(key);
    var first = start(running);
    var beforeRotation = wrapSomething(key);

    stopServers();
    running.check();
    assertFalse(running.isReachable());
    var away = assertThrows(UnreachableKeyException.class, () -> key.unwrap(beforeRotation));
    assertTrue(String.valueOf(away.getMessage()).contains("127.0.0.1:" + port), away.getMessage());

    run("/usr/libexec/tangd-rotate-keys", "-d", "keys");
    startTang(port);
    assertArrayEquals(first, start(new OutsideSeal(key)));
    run("curl", "--fail", "--silent", "--output", advertisement, url + "/adv");
    running.check();
    assertTrue(running.isReachable());
    Files.delete(folder.resolve("keys/.exc.jwk"));
    Files.delete(folder.resolve("keys/.sig.jwk"));
    assertThrows(RootKeyException.class, () -> key.unwrap(beforeRotation));
    assertArrayEquals(first, start(new OutsideSeal(key)));
  }

  private void startTpm() throws Exception {
    var socket = folder.resolve("tpm");
    Files.deleteIfExists(socket);
    Files.deleteIfExists(folder.resolve("tpm.ctrl"));
    environment.put("TPM2TOOLS_TCTI", "swtpm:path=" + socket);
    serve(
        List.of(
            "swtpm",
            "socket",
            "--tpm2",
            "--tpmstate=dir=" + folder,
            "--server=type=unixio,path=" + socket,
            "--ctrl=type=unixio,path=" + socket + ".ctrl",
            "--flags=not-need-init,startup-clear"),
        "tpm2_getrandom",
        "--hex",
        "1");
  }

  @Test
  void tpmIsRestartedAndCleared() throws Exception {
    Assumptions.assumeTrue(Files.exists(Path.of("/usr/bin/swtpm")), "swtpm is not installed");
    startTpm();
    var key = key(List.of("clevis", "encrypt", "tpm2", "{}"), DECRYPT);
    var first = start(new OutsideSeal(key));
    var beforeClearing = wrapSomething(key);
    run("tpm2_shutdown", "--clear");
    stopServers();
    startTpm();
    var running = new OutsideSeal(key);
    assertArrayEquals(first, start(running));

    run("tpm2_clear");
    assertThrows(RootKeyException.class, () -> key.unwrap(beforeClearing));
    // The kernel does this for a real TPM.
    run("tpm2_flushcontext", "--transient-object");
    running.check();
    assertTrue(running.isReachable());
    assertArrayEquals(first, start(new OutsideSeal(key)));
  }

  @Test
  void systemdCredsSeals() throws Exception {
    Assumptions.assumeTrue(
        Files.exists(Path.of("/usr/bin/systemd-creds"))
            && Path.of("/etc/machine-id").toFile().length() > 0
            && run("id", "-u").equals("0"),
        "systemd-creds needs root and the id of a machine");
    environment.put("SYSTEMD_CREDENTIAL_SECRET", folder.resolve("host-secret").toString());
    var key =
        key(
            List.of("systemd-creds", "encrypt", "--with-key=host", "--name=coffer", "-", "-"),
            List.of("systemd-creds", "decrypt", "--name=coffer", "-", "-"));
    assertArrayEquals(start(new OutsideSeal(key)), start(new OutsideSeal(key)));
  }
}
