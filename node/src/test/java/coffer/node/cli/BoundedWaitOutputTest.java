package coffer.node.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
final class BoundedWaitOutputTest {
  @Test
  void hangingTargetCostsLinesButHoldsNobodyUp() throws InterruptedException {
    var written = new ByteArrayOutputStream();
    var log = new PrintStream(new BoundedWaitOutput(new PrintStream(written)));
    // The target's methods are synchronized, so they hang meanwhile.
    synchronized (written) {
      for (int line = 0; line < 1 + BoundedWaitOutput.QUEUED_MAX + 7; line++) {
        log.print("x");
      }
    }
    while (!written.toString(StandardCharsets.UTF_8).endsWith("\n")) {
      Thread.sleep(5);
    }
    assertEquals(
        "x".repeat(1 + BoundedWaitOutput.QUEUED_MAX)
            + "coffer: log lines lost while standard error hung: 7\n",
        written.toString(StandardCharsets.UTF_8));
  }
}
