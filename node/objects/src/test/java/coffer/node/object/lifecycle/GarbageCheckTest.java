package coffer.node.object.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.peer.partition.ListedBlob;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.Invariant;
import coffer.node.storage.Violations;
import coffer.node.storage.quarantine.CountingBlobList;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class GarbageCheckTest {
  private static final String LIVE = "01" + "a".repeat(30);
  private static final String DEAD = "01" + "b".repeat(30);

  private final Set<String> referenced = new HashSet<>(Set.of(LIVE));
  private final CountingBlobList list =
      new CountingBlobList(
          () ->
              Stream.of(LIVE, DEAD)
                  .map(id -> new ListedBlob(new Scope.Region(), id, 1, !referenced.contains(id)))
                  .toList());
  private final Violations violations = new Violations();

  private Set<String> spared() {
    return new GarbageCheck((_, _) -> Optional.of(Set.of()), list, violations)
        .among(List.of(LIVE, DEAD), Duration.ZERO)
        .orElseThrow();
  }

  @Test
  void referencedBlobIsSparedAndReported() {
    list.catchUp();
    assertEquals(Set.of(LIVE), spared());
    assertEquals(List.of(Invariant.GARBAGE_IS_UNREFERENCED), violations.invariants());
  }

  @Test
  void listThatLagsOrIsBeingBuiltRaisesNoAlarm() {
    list.catchUp();
    referenced.clear();
    assertEquals(Set.of(), spared());
    list.complete = false;
    assertEquals(Set.of(), spared());
    assertEquals(List.of(), violations.invariants());
  }
}
