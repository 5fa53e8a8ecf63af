package coffer.node.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cluster.check.Question;
import coffer.node.config.StartException;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class LayoutCommandTest {
  private static Question.OfLayouts layout(String words) {
    return CommandLine.populateCommand(new LayoutCommand(), words.split(" ")).question();
  }

  private static Question.OfLayouts maintenance(String words) {
    return CommandLine.populateCommand(new MaintenanceCommand(), words.split(" ")).question();
  }

  private static void assertRefused(String reason, Runnable command) {
    var message = String.valueOf(assertThrows(StartException.class, command::run).getMessage());
    assertTrue(message.contains(reason), message);
  }

  @Test
  void wordsBecomeQuestions() {
    var added = List.of(new Question.Layout.NewNode("z", 48_000_000_000_000L, 6));
    assertEquals(
        new Question.Layout(false, "4+2", List.of("a"), added),
        layout("plan --code 4+2 --without a --add-node z:48TB:6"));
    assertEquals(new Question.Layout(true, null, List.of(), List.of()), layout("apply"));
    assertEquals(new Question.Maintenance("a", 5400), maintenance("start --node a --for 90min"));
    assertEquals(new Question.Maintenance(null, 0), maintenance("end --all"));
  }

  @Test
  void noOptionIsIgnored() {
    assertRefused("needs show, plan or apply", () -> layout("--json"));
    assertRefused("options of coffer layout plan", () -> layout("apply --without a"));
    assertRefused("--code is an option", () -> layout("show --code off"));
    assertRefused("1 to 4 parity shards", () -> layout("plan --code 4+5"));
    assertRefused("ZONE:SIZE", () -> layout("plan --add-node 48TB"));
    assertRefused("1 to 1,000 drives", () -> layout("plan --add-node z:1TB:0"));
    assertRefused("either --node ID or --all", () -> maintenance("start"));
    assertRefused("either --node ID or --all", () -> maintenance("end --all --node a"));
    assertRefused("at most 7d", () -> maintenance("start --all --for 8d"));
    assertRefused("--for is an option", () -> maintenance("end --all --for 1h"));
    assertRefused("are options of", () -> maintenance("show --all"));
  }
}
