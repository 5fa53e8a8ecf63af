package coffer.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.audit.AuditStep.Found;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

final class AuditTrailTest {
  private static final AuditQuery ALL =
      new AuditQuery(Set.of("1"), List.of(), 0, Long.MAX_VALUE >> 1, 3);

  /** A node with one log. */
  private record Node(String id, BiFunction<AuditQuery, String, CompletionStage<AuditStep>> steps)
      implements AuditHolder {
    @Override
    public CompletionStage<List<HeldLog>> logs() {
      return CompletableFuture.completedStage(List.of(new HeldLog(id, true, List.of(), 0, 0, 0)));
    }

    @Override
    public CompletionStage<byte[]> read(String log, long file, long offset, int length) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<AuditStep> search(String log, AuditQuery query, String from) {
      return steps.apply(query, from);
    }
  }

  /** A node with an event at each of these times, newest first, that reads so many in a step. */
  private static AuditHolder node(int stepLength, long... seconds) {
    return new Node(
        "log-" + seconds.length,
        (query, from) -> {
          int begin =
              from.isEmpty() ? 0 : seconds.length - (int) AuditPosition.parse(from).offset();
          var found = new ArrayList<Found>();
          int at = begin;
          for (; at < seconds.length && found.size() < Math.min(stepLength, query.max()); at++) {
            found.add(new Found(event(seconds[at]), place(seconds.length - at - 1)));
          }
          var next = at == seconds.length ? "" : place(seconds.length - at);
          long reached = at == 0 ? Long.MAX_VALUE : seconds[at - 1];
          return CompletableFuture.completedFuture(
              new AuditStep(place(seconds.length - begin), found, next, reached));
        });
  }

  private static String place(int left) {
    return "1." + left;
  }

  private static AuditEvent event(long second) {
    return new AuditEvent("1", "e" + second, "", true, "", second, "", "", List.of(), "{}");
  }

  private static List<Long> all(Map<String, AuditHolder> nodes, boolean partial) {
    var trail = new AuditTrail(() -> nodes, "1");
    var seconds = new ArrayList<Long>();
    Optional<String> token = Optional.empty();
    int pages = 0;
    do {
      var page = trail.lookUp(ALL, token, partial, Instant.EPOCH).toCompletableFuture().join();
      assertTrue(page.events().size() <= ALL.max());
      page.events().forEach(event -> seconds.add(event.second()));
      token = page.token();
      assertTrue(++pages < 50, "the pages do not end");
    } while (token.isPresent());
    return seconds;
  }

  @Test
  void eventsOfAllNodesAreMergedByTime() {
    var nodes =
        Map.of(
            "a", node(3, 90, 70, 50, 30, 10),
            "b", node(1, 85, 84, 83, 82, 20, 5),
            "c", node(3));
    assertEquals(List.of(90L, 85L, 84L, 83L, 82L, 70L, 50L, 30L, 20L, 10L, 5L), all(nodes, false));
  }

  @Test
  void nodeThatFallsSilentOnAnyPageFailsTheSearchByName() {
    for (int silentFrom = 0; silentFrom < 3; silentFrom++) {
      var answering = node(1, 8, 6, 4, 2, 1);
      var left = new AtomicInteger(silentFrom);
      var fading =
          new Node(
              "fading",
              (query, from) ->
                  left.getAndDecrement() > 0
                      ? answering.search("", query, from)
                      : CompletableFuture.failedStage(new IllegalStateException("down")));
      var nodes = Map.of("a", node(3, 9, 7, 5, 3), "b", fading);
      var failed = assertThrows(CompletionException.class, () -> all(nodes, false));
      var cause = assertInstanceOf(AuditIncompleteException.class, failed.getCause());
      assertTrue(String.valueOf(cause.getMessage()).endsWith("node b."));
      assertEquals(List.of(9L, 7L, 5L, 3L), all(nodes, true));
    }
  }

  @Test
  void otherTokensAreRefused() {
    var trail = new AuditTrail(() -> Map.of("a", node(3, 1)), "1");
    for (var token : List.of("", "x", "!", "YT0x", "YT0xLi0x", "Yj0xLjE")) {
      var page = trail.lookUp(ALL, Optional.of(token), false, Instant.EPOCH).toCompletableFuture();
      var failed = assertThrows(CompletionException.class, page::join, token);
      assertInstanceOf(IllegalArgumentException.class, failed.getCause());
    }
  }
}
