package coffer.rig.event;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.lab.cluster.ProductCommand;
import coffer.rig.sabotage.CrashAtFlush;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SecondSiteTest {
  @Test
  void doesNotCrashWithTheFirstSiteButKeepsItsOtherOptions() {
    var sabotaged =
        new ProductCommand(
            Path.of("java"), "node.jar", "Main", List.of("-Xmx192m", "-javaagent:rig.jar=a-bug"));
    var crashing = sabotaged.with(CrashAtFlush.option(Path.of("rig.jar"), Path.of("last-flush")));

    assertEquals(sabotaged, SecondSite.withoutCrashes(crashing));
  }
}
