package coffer.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The table and the chart that {@code bench-headline} makes of turns. */
final class HeadlineTest {
  private static final String TURNS =
      """
      side,work,bytes,ops_per_s
      coffer,get,4096,100
      MinIO,get,4096,200
      coffer,get,4096,300
      MinIO,get,4096,100
      coffer,get,4096,800
      MinIO,get,4096,400
      """;

  @TempDir Path out;

  @Test
  void ratiosAreThoseOfPairsOfTurns() throws Exception {
    var printed = redraw(TURNS.replace("800", "400"), 0);

    assertTrue(
        printed.contains("| GET 4 KiB | 300 | 2.00 (0.50 to 3.00) | 300 | 1.00 (0.50 to 3.00) |"),
        printed);
    var parser = DocumentBuilderFactory.newInstance().newDocumentBuilder();
    var chart = parser.parse(out.resolve("headline.svg").toFile());
    assertEquals(2, chart.getElementsByTagName("circle").getLength());
  }

  @Test
  void incompleteTurnsGiveNoTable() throws Exception {
    assertTrue(redraw(TURNS + "coffer,get,4096,900\n", 1).contains("is missing"));
    assertTrue(redraw(TURNS.replace("800", "0"), 1).contains("completed no request"));
    assertTrue(redraw(TURNS.replace("get", "put"), 1).contains("different requests"));
    assertFalse(Files.exists(out.resolve("headline.md")));
  }

  private String redraw(String overHttps, int exitCode) throws IOException, InterruptedException {
    Files.writeString(out.resolve("node-http.csv"), TURNS);
    Files.writeString(out.resolve("node-https.csv"), overHttps);
    var script =
        new ProcessBuilder("../../bin/bench-headline", out.toString(), "--redraw", "--only", "node")
            .redirectErrorStream(true)
            .start();
    var printed = new String(script.getInputStream().readAllBytes(), UTF_8);
    assertEquals(exitCode, script.waitFor(), printed);
    return printed;
  }
}
