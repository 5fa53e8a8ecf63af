package coffer.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CommandLineTest {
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
  void invalidInputGivesOneLineAndExitCode2() {
    for (var words :
        List.of(
            "--seconds 5",
            "--work nothing",
            "--work put --work get",
            "--work put --seconds",
            "--work put --seconds 0",
            "--work put --seconds x",
            "--work put --rate -1",
            "--work ceiling --objects 1",
            "--work ceiling --scale --nodes 4",
            "--work put limits",
            "limits --fast",
            "overload --nodes 2",
            "overload --state hot",
            "overload --times 0",
            "overload --times none --sdk 0 --nodes 1 --kill",
            "overload --size 8MB",
            "overload --vs nowhere",
            "slow --nodes 2",
            "slow --scenario all",
            "slow --downloads 0",
            "slow --checkout nowhere",
            "slow --bucket b",
            "slow --scenario uploads --turns 2",
            "slow --endpoint http://127.0.0.1:1 --nodes 3",
            "slow --endpoint http://127.0.0.1:1 --scenario reads",
            "cipher fast",
            "jmh -zz",
            "put")) {
      var printed = execute(words);
      assertEquals(2, printed.code, words);
      assertTrue(printed.err.startsWith("bench: "), printed.err);
      assertEquals(1, printed.err.lines().count(), printed.err);
      assertEquals("", printed.out);
    }
    assertEquals("bench: --seconds wants a value\n", execute("--work put --seconds").err);
    assertEquals("bench: --work is there twice\n", execute("--work put --work get").err);
    assertEquals("bench: what is put? --help tells what there is\n", execute("put").err);
    assertEquals(
        "bench: --seconds is a number from 1 to 3600, not 0\n",
        execute("--work put --seconds 0").err);
  }

  @Test
  void helpExitsWithZero() {
    var help = execute("--help");
    assertEquals(0, help.code);
    for (var words : List.of("", "-h", "help")) {
      assertEquals(help, execute(words), words);
    }
    assertTrue(execute("help limits").out.startsWith("Usage: bench limits"));
    assertTrue(execute("jmh --help").out.startsWith("Usage: bench jmh"));
    for (var word : List.of("--work", "--vs-name", "--limits-dir", "--html", "45 %", "jmh")) {
      assertTrue(help.out.contains(word), word);
      assertTrue(word.equals("jmh") || execute("limits --help").out.contains(word), word);
    }
  }
}
