package coffer.node.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.config.NodeConfiguration;
import coffer.node.config.NodeOptions;
import coffer.node.config.StartException;
import coffer.node.runtime.Folders;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that is restarted within its process. */
final class NodeSupervisorIT {
  @TempDir private Path folder;

  @Test
  void aNodeOnAnyFreePortKeepsItsPort() throws IOException {
    var options = NodeOptions.parse("--data", folder.toString(), "--port", "0");
    try (var supervisor =
        new NodeSupervisor(
            NodeConfiguration.of(options, Map.of()),
            Platform.ofMachine(Clock.systemUTC()),
            (_, _) -> {})) {
      int port = supervisor.start().port();
      supervisor.startAgain();
      try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
        assertTrue(socket.isConnected());
      }
    }
  }

  @Test
  void restartFindsAddedDrivesAndNeverCreatesAStore() throws IOException {
    var data = folder.resolve("data");
    var added = folder.resolve("added");
    var settings = NodeConfiguration.of(NodeOptions.parse("--data=" + data, "--port=0"), Map.of());
    Node.start(settings.withDrives(List.of(added)), Clock.systemUTC(), () -> {}).node().close();
    var first = Node.start(settings, Clock.systemUTC(), () -> {}).node();
    first.close();

    Folders.delete(data);
    var second = first.startAgain(settings).node();
    second.close();
    assertEquals(added.resolve("mirror"), second.folder());

    Folders.delete(added);
    var refused = assertThrows(StartException.class, () -> second.startAgain(settings));
    assertTrue(refused.getMessage().contains("no longer has store"), refused.getMessage());
    assertFalse(Files.exists(data) || Files.exists(added));
  }

  @Test
  void partThatAsksForARestartDuringTheStopIsNotBlocked() {
    var options = NodeOptions.parse("--data", folder.toString(), "--port", "0");
    var duringStop = new ConcurrentHashMap<Thread, Runnable>();
    // The stop reads the clock, and there waits for another thread, as it does for a worker.
    InstantSource clock =
        () -> {
          Optional.ofNullable(duringStop.remove(Thread.currentThread())).ifPresent(Runnable::run);
          return Instant.now();
        };
    var returned = new CompletableFuture<Boolean>();
    try (var supervisor =
        new NodeSupervisor(
            NodeConfiguration.of(options, Map.of()),
            Platform.ofMachine(clock.withZone(ZoneOffset.UTC)),
            (_, _) -> {})) {
      supervisor.start();
      duringStop.put(
          Thread.currentThread(),
          () -> {
            Thread.ofPlatform()
                .start(
                    () -> {
                      supervisor.restart();
                      returned.complete(true);
                    });
            returned.completeOnTimeout(false, 20, TimeUnit.SECONDS).join();
          });
    }
    assertTrue(returned.getNow(false));
  }
}
