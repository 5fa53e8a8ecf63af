package coffer.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Order(1)
@Timeout(300)
final class ProductCommandIT {
  @Test
  void nodesStartFromTheAheadOfTimeCache(@TempDir Path folder) throws Exception {
    var loads = folder.resolve("loads.log");
    var product =
        ProductCommand.of(Path.of("../..").toAbsolutePath().normalize())
            .small()
            .with("-Xlog:class+load:file=" + loads);
    var settings =
        new LocalCluster.Settings(
            new Topology(1, 1),
            folder.resolve("cluster"),
            product,
            Optional.empty(),
            0,
            Map.of(),
            false);
    LocalCluster.start(settings).close();

    var load =
        Files.readAllLines(loads).stream()
            .filter(line -> line.contains(" coffer.node.start.Node "))
            .findFirst()
            .orElseThrow();
    assertTrue(load.endsWith("source: shared objects file"), load);
  }
}
