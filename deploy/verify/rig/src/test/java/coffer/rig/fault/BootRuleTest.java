package coffer.rig.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.lab.cluster.Operator.Exit;
import coffer.lab.cluster.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BootRuleTest {
  private static final Optional<Exit> SERVES = Optional.empty();
  private static final Optional<Exit> REFUSES = exit(1, "coffer: /data/chunks is empty");

  private static Optional<Exit> exit(int code, String complaint) {
    return Optional.of(new Exit(code, complaint));
  }

  private static BootRule emptyChunks(int zones, int nodes) {
    return BootRule.of(new Topology(zones, nodes), FaultKind.PART_EMPTY, Part.CHUNKS);
  }

  private static boolean allows(BootRule rule, Optional<Exit> exit) {
    return rule.offences(exit, List.of()).isEmpty();
  }

  @Test
  void nodeWithTheOnlyCopyRefuses() {
    for (var rule : List.of(emptyChunks(1, 1), emptyChunks(3, 1))) {
      assertTrue(allows(rule, REFUSES));
      assertFalse(allows(rule, SERVES));
    }
  }

  @Test
  void memberRefillsAllButForeignParts() {
    assertTrue(allows(emptyChunks(1, 3), SERVES));
    assertFalse(allows(emptyChunks(1, 3), REFUSES));
    var rootKey = BootRule.of(new Topology(1, 3), FaultKind.PART_MISSING, Part.ROOT_KEY);
    assertTrue(allows(rootKey, SERVES));
    assertFalse(
        allows(BootRule.of(new Topology(1, 3), FaultKind.PART_FOREIGN, Part.ROOT_KEY), SERVES));
    assertFalse(
        allows(BootRule.of(new Topology(1, 3), FaultKind.PART_FOREIGN, Part.INDEX), SERVES));
  }

  @Test
  void refusalNamesThePartAndWritesNothing() {
    var rule = emptyChunks(1, 1);
    assertFalse(allows(rule, exit(134, "coffer: /data/chunks is empty")));
    assertFalse(allows(rule, exit(1, "INFO opening chunks\ncoffer: something is wrong")));
    assertEquals(1, rule.offences(REFUSES, List.of("index/LOG")).size());
  }

  @Test
  void oldMemberSaysThatItIsFenced() {
    assertTrue(allows(BootRule.FENCED, exit(1, "coffer: this node is fenced")));
    assertFalse(allows(BootRule.FENCED, exit(1, "coffer: the port is in use")));
    assertFalse(allows(BootRule.FENCED, SERVES));
  }

  @Test
  void offenceFailsTheCheck() {
    var conduct = new Conduct("check");
    conduct.countAccident();
    conduct.add("first", List.of());
    assertTrue(conduct.finding().passes());
    conduct.add("second", BootRule.EMPTY_MOUNT.offences(SERVES, List.of()));
    assertFalse(conduct.finding().passes());
  }

  @Test
  void listingShowsWhatWasWritten(@TempDir Path data) throws IOException {
    for (var name : List.of("kept", "changed", "deleted")) {
      Files.writeString(data.resolve(name), "a");
    }
    var before = FolderListing.of(data);
    Files.delete(data.resolve("deleted"));
    for (var name : List.of("changed", "created", "lock")) {
      Files.writeString(data.resolve(name), "bb");
    }
    assertEquals(
        List.of("changed", "created", "deleted"), FolderListing.of(data).changedSince(before));
  }
}
