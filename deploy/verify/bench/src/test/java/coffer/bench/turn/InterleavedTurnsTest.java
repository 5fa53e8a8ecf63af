package coffer.bench.turn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.bench.limit.StubServer;
import coffer.bench.turn.InterleavedTurns.Order;
import coffer.bench.wire.Credentials;
import coffer.bench.wire.Encryption;
import coffer.bench.wire.Target;
import coffer.bench.wire.TrustedCertificates;
import coffer.bench.work.Case;
import coffer.bench.work.Load;
import coffer.bench.work.PreparedTarget;
import coffer.bench.work.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class InterleavedTurnsTest {
  private static final Load THREE_OPERATIONS = new Load(60, 0, 3, 0, 10, 0, 1 << 20, 1, 1, 1, 0);

  private final List<String> ended = new ArrayList<>();

  @Test
  void eachOfThreeSidesFollowsBothOthers() throws Exception {
    run(Order.ALTERNATING);
    assertEquals(List.of("a1", "b1", "c1", "a2", "c2", "b2"), ended);
  }

  @Test
  void sidesThatRunAtOnceBeginEachRoundTogether() throws Exception {
    var result = run(Order.AT_ONCE);
    assertEquals(Set.of("a1", "b1", "c1"), Set.copyOf(ended.subList(0, 3)));
    assertEquals(Set.of("a2", "b2", "c2"), Set.copyOf(ended.subList(3, 6)));
    for (var side : result.sides()) {
      assertEquals(2, side.turns().size());
      assertTrue(side.turns().stream().allMatch(turn -> turn.operations() == 3));
    }
  }

  private CaseResult run(Order order) throws Exception {
    try (var server = new StubServer()) {
      var sides = Stream.of("a", "b", "c").map(name -> side(name, server)).toList();
      return new InterleavedTurns(sides, THREE_OPERATIONS, 2, order)
          .run(new Case(Work.PUT, 16, 1), (_, side, number, _) -> ended.add(side.name() + number));
    }
  }

  private static Side side(String name, StubServer server) {
    var target =
        new Target(
            name,
            List.of(server.endpoint()),
            "bench",
            "us-east-1",
            Credentials.of("key", "secret", ""),
            Encryption.parse("none"),
            true);
    return new Side(
        new PreparedTarget(target, TrustedCertificates.ofJvm()), ServerProcesses.of(List.of()));
  }
}
