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
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands that misbehave. {@link ClevisTest} has those that really encrypt. */
@NullMarked
final class CommandKeyTest {
  private static final byte[] KEY = new byte[32];

  static {
    new Random(7).nextBytes(KEY);
  }

  @TempDir private Path folder = Path.of("");

  private CommandKey key(List<String> seal, List<String> unseal, Duration timeout) {
    var environment =
        Map.of("HERE", folder.toString(), "COFFER_JOIN_TOKEN", "t", "NOTIFY_SOCKET", "s");
    return new CommandKey(
        new CommandKey.Settings(seal, unseal, timeout, environment), new RefusedPins(() -> folder));
  }

  private CommandKey key(String seal, String unseal) {
    return key(List.of("sh", "-c", seal), List.of("sh", "-c", unseal), Duration.ofSeconds(30));
  }

  private static void assertReason(String expected, RuntimeException failure) {
    assertTrue(String.valueOf(failure.getMessage()).contains(expected), failure.getMessage());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      textBlock =
          """
          cat                               ! cat           ! its output contains its input
          echo $$; base64 -w 20             ! cat           ! its output contains its input
          (printf x; cat) | base64; echo $$ ! cat           ! its output contains its input
          od -An -v -tx1; echo $$           ! cat           ! its output contains its input
          base32                            ! base32 -d     ! the same output for the same input
          true                              ! cat           ! writes nothing
          yes                               ! cat           ! writes more than 8192 bytes
          echo $$                           ! echo 31 bytes ! writes 9 bytes, and not the 32
          cat > $HERE/one; echo $$          ! head -c 32 /dev/zero ! does not unwrap what it has wrapped
          """)
  void noStoreIsCreatedUnderAFalseSeal(String seal, String unseal, String reason) {
    var source = new RootKeySource.Outside(new OutsideSeal(key(seal, unseal)));
    var data = folder.resolve("data");
    assertReason(reason, assertThrows(RootKeyException.class, () -> RootKeys.open(source, data)));
    assertFalse(Files.exists(data.resolve(RootKeys.WRAPPED_FILE)));
  }

  @Test
  void argumentsMeetNoShellAndTheKeyIsOnlyOnTheInput() throws IOException {
    var script = "cat > $HERE/input; env > $HERE/env; printf '%s|' \"$@\" > $HERE/words; echo $$";
    var words = List.of("sh", "-c", script, "sh", "two words", "$HOME; *");
    key(words, List.of("false"), Duration.ofSeconds(30)).wrap(KEY);
    assertArrayEquals(KEY, Files.readAllBytes(folder.resolve("input")));
    assertEquals("two words|$HOME; *|", Files.readString(folder.resolve("words")));
    var variables = Files.readAllBytes(folder.resolve("env"));
    assertFalse(CommandKey.shows(variables, KEY));
    assertEquals(
        List.of(),
        new String(variables, StandardCharsets.UTF_8)
            .lines()
            .filter(line -> line.startsWith("COFFER_") || line.startsWith("NOTIFY_SOCKET"))
            .toList());
  }

  @Test
  void failureMayPassButAMissingProgramDoesNot() {
    var failing =
        key("yes noise | head -c 200000 >&2; exit 1", "printf 'no\\033[2J\\nway' >&2; exit 3");
    assertReason(
        "the unseal command sh exits with 3: no [2J way",
        assertThrows(UnreachableKeyException.class, () -> failing.unwrap(KEY)));
    var noisy = assertThrows(UnreachableKeyException.class, () -> failing.wrap(KEY));
    assertTrue(String.valueOf(noisy.getMessage()).length() < 400);
    var missing = key(List.of(folder + "/none"), List.of("false"), Duration.ofSeconds(30));
    var refusal = assertThrows(RootKeyException.class, () -> missing.wrap(KEY));
    assertEquals(RootKeyException.class, refusal.getClass());
    assertReason("cannot be started", refusal);
  }

  @Test
  void noFormOfTheKeyIsQuoted() {
    assertEquals(": its standard error is no text, and is not shown", SealProgram.quoted(KEY));
    for (var form :
        List.of(
            HexFormat.of().formatHex(KEY),
            HexFormat.ofDelimiter(":").formatHex(KEY),
            Base64.getEncoder().encodeToString(KEY),
            Base64.getUrlEncoder().withoutPadding().encodeToString(KEY),
            "+ key=$'a\\303Z\\001'")) {
      var errors = ("first\n" + form + "\nlast").getBytes(StandardCharsets.UTF_8);
      assertEquals(": first [hidden] last", SealProgram.quoted(errors));
    }
  }

  @Test
  void commandThatHangsIsEndedWithItsChildren() throws Exception {
    var words = List.of("sh", "-c", "sleep 600 & echo $$ $! > $HERE/ids; wait");
    var hanging = key(words, words, Duration.ofSeconds(2));
    assertReason(
        "does not end within 2.0 s",
        assertThrows(UnreachableKeyException.class, () -> hanging.wrap(KEY)));
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
    for (var id : Files.readString(folder.resolve("ids")).strip().split(" ", -1)) {
      // An orphan that nobody reaps is still listed, but has no program.
      while (ProcessHandle.of(Long.parseLong(id)).flatMap(p -> p.info().command()).isPresent()) {
        assertTrue(System.nanoTime() < deadline, id + " still runs");
        Thread.sleep(20);
      }
    }
  }

  @Test
  void commandThatReportsARefusedPinIsNotRunAgain() throws IOException {
    var script = "echo run >> $HERE/runs; exit 77";
    for (int start = 0; start < 2; start++) {
      assertThrows(RefusedPinException.class, () -> key(script, script).unwrap(KEY));
      assertThrows(RefusedPinException.class, () -> key(script, script).wrap(KEY));
    }
    assertEquals(List.of("run"), Files.readAllLines(folder.resolve("runs")));
  }
}
