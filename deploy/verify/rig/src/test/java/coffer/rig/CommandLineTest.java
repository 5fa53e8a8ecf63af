package coffer.rig;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.lab.cluster.Topology;
import coffer.rig.fault.FaultKind;
import coffer.rig.soak.Trial;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class CommandLineTest {
  private static RunOptions parse(String words) {
    var result = Main.commandLine().parseArgs(("run " + words).split(" "));
    return ((RunCommand) result.subcommand().commandSpec().userObject()).options();
  }

  private record Printed(int code, String out, String err) {}

  private static Printed execute(String words) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var usualOut = System.out;
    var usualErr = System.err;
    System.setOut(new PrintStream(out, true, StandardCharsets.UTF_8));
    System.setErr(new PrintStream(err, true, StandardCharsets.UTF_8));
    try {
      int code = Main.commandLine().execute(words.isEmpty() ? new String[0] : words.split(" "));
      return new Printed(
          code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    } finally {
      System.setOut(usualOut);
      System.setErr(usualErr);
    }
  }

  @Test
  void allOptionsAreParsed() {
    var options =
        parse(
            "--seed 7 --minutes 0.5 --faults kill,stop --zones 1 --nodes 3 --rate 50 --clients 4"
                + " --upgrade-from /before --out /o");
    assertEquals(7, options.seed());
    assertEquals(Duration.ofSeconds(30), options.duration());
    assertEquals(List.of("kill", "stop"), options.faults());
    assertEquals(1, options.zones());
    assertEquals(3, options.nodes());
    assertEquals(50, options.rate());
    assertEquals(4, options.clients());
    assertEquals(Optional.of(Path.of("/before")), options.upgradeFrom());
    assertEquals(Path.of("/o"), options.folder());
    assertEquals(List.of(), options.endpoints());
    var given =
        parse(
            "--endpoints http://a:1,http://b:2 --endpoints http://c:3 --zone-names x,y"
                + " --data-folders d,e --access-key a --secret-key secret");
    assertEquals(
        List.of(URI.create("http://a:1"), URI.create("http://b:2"), URI.create("http://c:3")),
        given.endpoints());
    assertEquals(List.of("x", "y"), given.zoneNames());
    assertEquals(List.of(Path.of("d"), Path.of("e")), given.dataFolders());
    assertEquals("secret", given.secretKey());
    assertFalse(given.toString().contains("secret"), "no secrets are shown");
  }

  @Test
  void commandOfTrialRepeatsIt() {
    var trial =
        new Trial(9, new Topology(3, 1), List.of(FaultKind.KILL, FaultKind.PART_OLDER), true);
    var repeated = parse(trial.command().replace("deploy/bin/rig run ", "") + " --out /o");
    assertEquals(9, repeated.seed());
    assertEquals(trial.events(), repeated.events());
    assertEquals(List.of("kill", "part-older"), repeated.faults());
    assertEquals(trial.topology(), new Topology(repeated.zones(), repeated.nodes()));
    assertEquals(
        List.of(Trial.ROUNDS, Trial.CLIENTS, Trial.RATE),
        List.of(repeated.rounds(), repeated.clients(), repeated.rate()));
  }

  @Test
  void optionsHaveDefaults() {
    var options = parse("--seed 5");
    assertEquals(Duration.ofMinutes(2), options.duration());
    assertEquals(List.of("none"), options.faults());
    assertEquals(3, options.zones());
    assertEquals(3, options.nodes());
    assertEquals(16, options.clients());
    assertEquals(0, options.indexNodes());
    assertEquals(200, options.rate());
    assertEquals(Path.of(System.getProperty("java.io.tmpdir"), "coffer-rig-5"), options.folder());
    assertEquals(List.of("zone1-az1"), options.zoneNames());
    assertEquals(List.of(), options.dataFolders());
  }

  @Test
  void lastValueOfRepeatedOptionApplies() {
    assertEquals(List.of("pause"), parse("--faults kill --faults pause").faults());
    var options = parse("--zones 1 --nodes 4 --zones 2");
    assertEquals(2, options.zones());
    assertEquals(4, options.nodes());
  }

  @Test
  void invalidInputGivesOneLineAndExitCode2() {
    for (var words :
        List.of(
            "run --sede 7",
            "run --seed",
            "run --seed x",
            "run --minutes -1",
            "run --minutes NaN",
            "run --zones 0",
            "run --zones 10",
            "run --endpoints http://127.0.0.1:1 --faults kill",
            "run --index-nodes 4",
            "run --index-nodes 5 --zones 1 --nodes 4",
            "run --index-nodes 3 --upgrade-from /before",
            "run --index-nodes 3 --faults lose-zone-quorum",
            "run --rounds 1",
            "run --rounds 0 --faults kill",
            "run --rounds 1 --minutes 1 --faults kill",
            "soak --minutes 0",
            "soak --seeds 0",
            "soak --faults kil",
            "run more",
            "runn",
            "probe more",
            "sabotage --only nothing",
            "sabotage --seed",
            "failover --kills 0",
            "healing --large-mib x")) {
      var printed = execute(words);
      assertEquals(2, printed.code, words);
      assertTrue(printed.err.startsWith("rig: "), printed.err);
      assertEquals(1, printed.err.lines().count(), printed.err);
    }
    assertEquals("rig: --seed needs a value\n", execute("run --seed").err);
    assertEquals("rig: --zones is from 1 to 9\n", execute("run --zones 0").err);
    assertEquals("rig: unknown option --sede; see rig run --help\n", execute("run --sede 7").err);
    assertEquals("rig: unknown command runn; see rig --help\n", execute("runn").err);
    assertThrows(IllegalArgumentException.class, () -> new ExternalCluster(parse("--zones 1")));
  }

  @Test
  void helpExitsWithZero() {
    for (var command : List.of("run", "soak", "probe", "sabotage", "failover", "healing")) {
      var printed = execute(command + " --help");
      assertEquals(0, printed.code);
      assertTrue(printed.out.contains("Usage: rig " + command), printed.out);
      assertTrue(execute("--help").out.contains("  " + command + " "), command);
    }
    assertEquals(0, execute("run --seed x --help").code);
    assertEquals(2, execute("").code);
    assertTrue(execute("").out.contains("Usage: rig"));
  }
}
