package coffer.node.storage.coded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.Member;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.Invariant;
import coffer.node.storage.MemoryCluster;
import coffer.node.storage.Violations;
import coffer.node.storage.replica.MinRedundancy;
import coffer.node.storage.replica.PieceWriters;
import coffer.node.storage.replica.QuorumWriter.Flushed;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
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
        .require("blob", new Flushed(nodes(holders), needed));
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
    var flushed = new Flushed(nodes(holders), needed);
    assertThrows(IllegalStateException.class, () -> check.require("blob", flushed));
    assertEquals(List.of(Invariant.WRITE_HAS_QUORUM), violations.invariants());
  }

  @Test
  void refusedUploadFailsAndLeavesNoPiece() {
    var node = new MemoryCluster(1, 1).nodes.getFirst();
    var length = OptionalLong.of(1);
    var resources = CodingResources.ofProcess();
    var oneCopy =
        new CodedWrites(resources, new MinRedundancy(0))
            .copies(
                new PieceWriters(node.disk, node.calls, node.member, false),
                ClusterMap.hashed(node.all()),
                new Scope.Region(),
                node.disk.newBlobId(length),
                length);
    var check = new QuorumCheck(nodes("a1 a2"), 0, violations);
    var checked = new ReportingWriter(oneCopy, flushed -> check.require("blob", flushed));
    var upload = new RestartingBlob(checked, () -> oneCopy, _ -> {}, resources.timer());
    upload.append(new byte[1], 1);
    assertTrue(upload.finish().toCompletableFuture().isCompletedExceptionally());
    assertEquals(Set.of(), node.disk.blobs.keySet());
  }
}
