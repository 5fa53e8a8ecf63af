package coffer.fuzz;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The seeds of the fuzzers, without Jazzer. A seed's name begins with its expected outcome. */
final class FuzzSeedsTest {
  private static final Path SEEDS = Path.of("src/test/resources/fuzz");
  private static final Duration HANG = Duration.ofSeconds(60);

  static Set<String> targets() {
    return Fuzzer.TARGETS.keySet();
  }

  private static List<Path> files(Path folder) throws IOException {
    try (var files = Files.list(folder)) {
      return files.sorted().toList();
    }
  }

  private static boolean replay(FuzzTarget target, byte[] input, Duration hang) {
    return assertTimeoutPreemptively(hang, () -> Fuzzer.check(target, input));
  }

  @ParameterizedTest
  @MethodSource("targets")
  void seedsAreAcceptedOrRefused(String name) throws IOException {
    var target = Fuzzer.TARGETS.get(name);
    var outcomes = new HashSet<String>();
    for (var seed : files(SEEDS.resolve(name))) {
      boolean accepted =
          assertDoesNotThrow(() -> replay(target, Files.readAllBytes(seed), HANG), seed::toString);
      var outcome = accepted ? "valid" : "invalid";
      assertTrue(seed.getFileName().toString().startsWith(outcome), seed + " is " + outcome);
      outcomes.add(outcome);
    }
    assertEquals(Set.of("valid", "invalid"), outcomes);
  }

  /** The script takes the targets from the folders. */
  @Test
  void everyFolderHasATarget() throws IOException {
    assertEquals(
        targets(), files(SEEDS).stream().map(at -> at.getFileName().toString()).collect(toSet()));
  }

  @Test
  void parserThatThrowsIsFound() {
    assertThrows(
        IndexOutOfBoundsException.class, () -> replay(input -> input[1] > 0, new byte[1], HANG));
  }

  @Test
  void parserThatHangsIsFound() {
    FuzzTarget hanging =
        _ -> {
          new CountDownLatch(1).await();
          return true;
        };
    assertFinding("timed out", () -> replay(hanging, new byte[0], Duration.ofMillis(50)));
  }

  @Test
  void parserThatTrustsALengthIsFound() {
    FuzzTarget trusting = input -> Arrays.copyOf(input, input[0] << 20)[0] > 0;
    assertTrue(replay(trusting, new byte[] {1}, HANG));
    assertFinding("allocated", () -> replay(trusting, new byte[] {33}, HANG));
  }

  private static void assertFinding(String cause, Executable replay) {
    var message = assertThrows(AssertionError.class, replay).getMessage();
    assertTrue(message.contains(cause), message);
  }
}
