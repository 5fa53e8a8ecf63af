package coffer.node.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SystemdNotifierTest {
  private static final String LISTENER =
      """
      import socket, sys
      socket_ = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
      socket_.bind(sys.argv[1].replace("@", "\\0"))
      print("bound", flush=True)
      for _ in range(3):
          print(socket_.recv(100).decode(), flush=True)
      """;

  @TempDir Path folder;

  @Test
  void learnsWhenTheNodeIsReadyAndWhenItStops() throws Exception {
    for (var name :
        new String[] {
          folder.resolve("notify").toString(), "@coffer-test-" + folder.getFileName()
        }) {
      var listener = new ProcessBuilder("python3", "-c", LISTENER, name).start();
      try (var heard = listener.inputReader()) {
        assertEquals("bound", heard.readLine());
        var systemd = new SystemdNotifier(Optional.of(name));
        systemd.stillStarting();
        systemd.ready();
        systemd.stopping(Duration.ofMinutes(8));
        assertEquals("EXTEND_TIMEOUT_USEC=600000000", heard.readLine());
        assertEquals("READY=1", heard.readLine());
        assertEquals("STOPPING=1", heard.readLine());
        assertEquals("EXTEND_TIMEOUT_USEC=600000000", heard.readLine());
      } finally {
        listener.destroy();
      }
    }
  }

  /** A node serves, whether or not anybody wants to know. */
  @Test
  void nobodyListeningIsNoFault() {
    new SystemdNotifier(Optional.of(folder.resolve("none").toString())).ready();
    new SystemdNotifier(Optional.of("/" + "x".repeat(200))).ready();
    new SystemdNotifier(Optional.empty()).ready();
    assertFalse(new SystemdNotifier(Optional.of("relative")).isPresent());
  }
}
