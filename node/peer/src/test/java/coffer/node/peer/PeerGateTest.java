package coffer.node.peer;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.PeerHandler.Answer;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of the port for calls, whose connections are open before a node is removed. */
@Timeout(60)
final class PeerGateTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final List<String> PATHS =
      List.of(
          "/status",
          "/layout/stored/x",
          "/index/zone/z",
          "/chunks/x",
          "/admin/v1",
          "/index/region/x");

  private final Set<String> removed = ConcurrentHashMap.newKeySet();
  private final Set<String> outdated = ConcurrentHashMap.newKeySet();
  private final PeerGate gate = new PeerGate(_ -> false, removed::contains, outdated::contains);
  private PeerNode caller;
  private PeerNode called;

  @BeforeEach
  void connect(@TempDir Path folder) {
    var authority = PeerNode.authority(folder);
    caller = new PeerNode(authority, "caller");
    called = new PeerNode(authority, "called");
    caller.guard(gate);
    called.guard(gate);
    called
        .server()
        .serve(
            Responders.everywhere(
                _ -> CompletableFuture.completedStage(new Answer.Whole(new byte[0]))));
    PATHS.forEach(this::call);
  }

  @AfterEach
  void close() {
    caller.close();
    called.close();
  }

  private void call(String path) {
    caller.calls().call(called.member(), path, new byte[0], TIMEOUT).toCompletableFuture().join();
  }

  @Test
  void removedCallerGetsOnlyWhatAJoiningNodeNeeds() {
    removed.add("caller");
    List.of(
            "/ping",
            "/greet",
            "/features/level",
            "/fenced",
            "/root-key",
            "/settings",
            "/index/region")
        .forEach(this::call);
    for (var path : Stream.concat(PATHS.stream(), Stream.of("/greet/x")).toList()) {
      var failure = assertThrows(CompletionException.class, () -> call(path)).getCause();
      assertInstanceOf(PeerException.NotAdmitted.class, failure, path);
      assertTrue(failure.getMessage().contains("not a member"), failure.getMessage());
    }
  }

  @Test
  void removedNodeIsSentNothingButGreetings() {
    removed.add("called");
    for (var path : PATHS) {
      assertThrows(CompletionException.class, () -> call(path), path);
      assertThrows(
          PeerException.class,
          () -> caller.calls().open(called.member(), path, new byte[0], TIMEOUT));
    }
    assertThrows(CompletionException.class, () -> call("/fenced"));
    assertThrows(CompletionException.class, () -> call("/greet/x"));
    assertFalse(caller.calls().reachable(called.member()));
    call("/greet");
  }

  @ParameterizedTest
  @ValueSource(strings = {"caller", "called"})
  void outdatedNodeLearnsOnlyWhetherItMayTakePart(String node) {
    outdated.add(node);

    call("/greet");
    call("/features/level");
    call("/fenced");
    for (var path :
        Stream.concat(PATHS.stream(), Stream.of("/index/region", "/root-key")).toList()) {
      var failure = assertThrows(CompletionException.class, () -> call(path), path).getCause();
      assertInstanceOf(PeerException.Unreached.class, failure);
      assertTrue(failure.getMessage().contains("too old for this cluster"), failure.getMessage());
    }
    assertFalse(gate.admits(node), "the ports of Raft and Pekko ask this");
  }

  /** Its rows still have the levels from before the upgrade. */
  @Test
  void nodeThatWasRemovedDuringAnUpgradeCanAskForItsFate() {
    removed.add("caller");
    outdated.add("called");

    assertDoesNotThrow(() -> call("/features/level"));
    assertDoesNotThrow(() -> call("/fenced"));
  }

  @Test
  void endlessAnswerEndsAfterTheRemoval() throws IOException {
    var endless =
        new Answer.Streamed(
            body -> {
              while (true) {
                body.write(new byte[1024]);
              }
            });
    try (var server =
        PeerServer.bind(
            new SocketNetwork(Duration.ofSeconds(3)), called.tls(), gate, "127.0.0.1", 0)) {

      server.serve(new Responder(PeerPath.CHECK, _ -> CompletableFuture.completedStage(endless)));
      try (var feed =
          caller
              .calls()
              .open(PeerNode.member("called", server.port()), "/check/", new byte[0], TIMEOUT)) {
        assertEquals(0, feed.read());
        removed.add("caller");
        assertThrows(IOException.class, () -> feed.transferTo(OutputStream.nullOutputStream()));
      }
    }
  }
}
