package coffer.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProductCommandTest {
  /** The checkout that contains {@code deploy/lab}, where tests run. */
  private static final Path CHECKOUT = Path.of("../..").toAbsolutePath().normalize();

  @Test
  void nodesHaveOptionsOfLauncher() throws IOException {
    var options = ProductCommand.launcherOptions(CHECKOUT);
    assertTrue(
        options.containsAll(
            List.of(
                "--add-opens", "-Xmx768m", "-XX:+UseParallelGC", "-XX:+ExitOnOutOfMemoryError")),
        options::toString);
  }

  @Test
  void nodesHaveOptionsOfEnvironment() {
    assertEquals(List.of(), ProductCommand.addedOptions(Map.of()));
    assertEquals(
        List.of("-Da=1", "-Db"),
        ProductCommand.addedOptions(Map.of("COFFER_JAVA_OPTS", " -Da=1  -Db")));
  }

  @Test
  void olderCheckoutHasRequiredOptions(@TempDir Path older) throws IOException {
    var options = ProductCommand.launcherOptions(older);
    assertTrue(ProductCommand.launcherOptions(CHECKOUT).containsAll(options), options::toString);
    assertTrue(options.contains("--add-opens"), options::toString);
  }

  @Test
  void nodesOnOneMachineHaveSmallHeaps() throws IOException {
    var options = ProductCommand.launcherOptions(CHECKOUT);
    var small = new ProductCommand(Path.of("java"), "a.jar", "Main", options).small().options();
    var kept =
        options.stream()
            .filter(option -> !List.of("-Xmx768m", "-XX:+UseParallelGC").contains(option));
    var added = Stream.of("-Xmx192m", "-Xss512k", "-XX:+UseSerialGC");
    assertEquals(Stream.concat(kept, added).toList(), small);
  }
}
