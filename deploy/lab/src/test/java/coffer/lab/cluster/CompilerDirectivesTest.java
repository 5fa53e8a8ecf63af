package coffer.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CompilerDirectivesTest {
  private static final ProductCommand JAVA =
      new ProductCommand(
          Path.of(System.getProperty("java.home"), "bin", "java"), ".", "-version", List.of());

  @TempDir Path folder;

  private List<String> ofThreeNodes(ProductCommand product, int cores) throws IOException {
    return CompilerDirectives.options(
        new LocalCluster.Settings(
            new Topology(1, 3), folder, product, Optional.empty(), 0, Map.of(), false),
        cores);
  }

  @Test
  void theJvmAcceptsThem() throws IOException {
    var words = JAVA.words(ofThreeNodes(JAVA.small(), 6), List.of());
    var printed = SystemCommand.run(words.toArray(String[]::new));
    assertTrue(printed.contains("2 compiler directives added"), printed);
  }

  @Test
  void measuredNodesAndThoseWithEnoughCoresHaveNone() throws IOException {
    assertEquals(List.of(), ofThreeNodes(JAVA, 2));
    assertEquals(List.of(), ofThreeNodes(JAVA.small(), 7));
  }
}
