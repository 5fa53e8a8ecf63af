package coffer.node.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.admin.storage.LayoutRoutes;
import coffer.node.cluster.layout.LayoutRequest.NewNode;
import coffer.node.config.StartException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

final class LayoutCommandTest {
  @Test
  void wordsBecomeRequests() {
    var plan = "--code 4+2 --without a --add-node z:48TB:6 --add-node y:1.5TiB".split(" ");
    var added = List.of(new NewNode("z", 48_000_000_000_000L, 6), new NewNode("y", 3L << 39, 1));
    assertEquals(
        new LayoutRoutes.Plan("4+2", List.of("a"), added),
        CommandLine.populateCommand(new LayoutCommand.Plan(), plan).plan());
    assertEquals(
        new LayoutRoutes.Start("a", false, 5400L),
        CommandLine.populateCommand(new MaintenanceCommand.Start(), "--node=a", "--for=90min")
            .request());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          layout --json                      | needs show, plan or apply
          layout apply --without a           | apply does not take --without
          layout --code off show             | show does not take --code
          layout plan --code 4+5             | 1 to 4 parity shards
          layout --add-node 48TB plan        | ZONE:SIZE
          layout plan --add-node z:1TB:0     | 1 to 1,000 drives
          layout plan --add-node z:5PiB      | at most 4096TiB
          maintenance start                  | either --node ID or --all
          maintenance --all end --node a     | either --node ID or --all
          maintenance start --all --for 8d   | at most 7d
          maintenance end --all --for 1h     | end does not take --for
          maintenance show --all             | show does not take --all
          ok-to-stop --wait 1s               | needs node, zone or drive
          ok-to-stop node                    | node needs ID
          ok-to-stop --node a zone z         | an option of coffer ok-to-stop drive
          pace --all --node 5f0c2a91         | either --node or --all
          decommission cancel                | --node needs the id of a node
          decommission --accept-loss cancel  | cancel does not take --accept-loss
          """)
  void noOptionIsIgnored(String line, String reason) {
    var words = List.of(line.split(" "));
    var refusal = assertThrows(StartException.class, () -> CofferCommand.parse(words).run());
    assertTrue(String.valueOf(refusal.getMessage()).contains(reason), refusal.getMessage());
  }
}
