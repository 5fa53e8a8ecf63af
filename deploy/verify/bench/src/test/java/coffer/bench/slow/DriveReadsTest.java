package coffer.bench.slow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

final class DriveReadsTest {
  private static String line(long pid, String socket, long bytes) {
    return "ESTAB 0 0 127.0.0.1:1 127.0.0.1:2 users:((\"java\",pid=%d,fd=9)) ino:7 sk:%s <-> ts"
            .formatted(pid, socket)
        + " bytes_sent:5 bytes_received:%d segs_out:3\n".formatted(bytes);
  }

  @Test
  void remembersClosedSocketsAndIgnoresOtherProcesses() {
    long pid = ProcessHandle.current().pid();
    var reads = new DriveReads(List.of(pid));
    assertEquals(
        30, reads.received(line(pid, "a", 10) + line(pid, "b", 20) + line(pid + 1, "c", 7)));
    assertEquals(35, reads.received(line(pid, "b", 25)));
  }
}
