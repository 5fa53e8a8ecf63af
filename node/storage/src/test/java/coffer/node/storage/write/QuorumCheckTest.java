package coffer.node.storage.write;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.peer.Member;
import coffer.node.storage.Invariant;
import coffer.node.storage.Violations;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class QuorumCheckTest {
  private final Violations violations = new Violations();

  /** Each name is a zone's letter and a digit; a node with a star is joining. */
  private static List<Member> nodes(String names) {
    return Stream.of(names.split(" "))
        .map(
            name ->
                new Member(
                    "%032x".formatted(name.hashCode()),
                    name.substring(0, 1),
                    "h",
                    1,
                    "r",
                    name.endsWith("*") ? Member.State.JOINING : Member.State.ACTIVE,
                    ""))
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "a1, a1, 1, 0",
    "a1 a2*, a1, 1, 0",
    "a1 a2 b1, a1 a2, 1, 1",
    "a1 b1 c1, a1 a1 b1 b1 c1 c1, 4, 2"
  })
  void quorumPasses(String members, String holders, int needed, int spare) {
    new QuorumCheck(nodes(members), spare, violations)
        .require("blob", new FlushedPieces(nodes(holders), needed));
    assertEquals(List.of(), violations.invariants());
  }

  @ParameterizedTest
  @CsvSource({
    "a1, a1, 1, 1",
    "a1 a2, a1 a1, 1, 0",
    "a1 a2 b1 c1, a1 a2, 1, 0",
    "a1 a2 a3, a1 a1 a2 a2 a3, 4, 0"
  })
  void tooFewPiecesAreAViolation(String members, String holders, int needed, int spare) {
    var check = new QuorumCheck(nodes(members), spare, violations);
    var flushed = new FlushedPieces(nodes(holders), needed);
    assertThrows(IllegalStateException.class, () -> check.require("blob", flushed));
    assertEquals(List.of(Invariant.WRITE_HAS_QUORUM), violations.invariants());
  }
}
