package coffer.node.admin.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.admin.AdminException;
import coffer.node.peer.Member;
import coffer.node.peer.placement.ChosenGroup.State;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** The letter of a node's id is its zone. */
final class IndexRoutesTest {
  private static final Set<String> NONE = Set.of();

  private static List<Member> nodes(String... ids) {
    return Stream.of(ids)
        .map(id -> new Member(id, id.substring(0, 1), "h", 1, id, Member.State.ACTIVE, ""))
        .toList();
  }

  private static Set<String> picked(int count, Set<String> before, String... ids) {
    return IndexRoutes.picked(count, before, nodes(ids), Set.of(ids));
  }

  private static void assertRefused(String reason, Executable call) {
    var said = String.valueOf(assertThrows(AdminException.class, call).getMessage());
    assertTrue(said.contains(reason), said);
  }

  @Test
  void choiceIsOfThreeOrFiveByNameOrByNumber() {
    assertThrows(IllegalArgumentException.class, () -> new IndexRoutes.Choice(List.of(), null));
    assertThrows(IllegalArgumentException.class, () -> new IndexRoutes.Choice(List.of(), 4));
    assertThrows(IllegalArgumentException.class, () -> new IndexRoutes.Choice(List.of("a"), null));
    assertThrows(
        IllegalArgumentException.class, () -> new IndexRoutes.Choice(List.of("a", "b", "c"), 3));
  }

  @Test
  void cofferSpreadsThemOverTheZones() {
    var all = new String[] {"a1", "a2", "a3", "b1", "b2", "c1"};
    assertEquals(Set.of("a1", "b1", "c1"), picked(3, NONE, all));
    assertEquals(Set.of("a1", "a2", "b1", "b2", "c1"), picked(5, NONE, all));
    assertRefused("majority in one zone", () -> picked(5, NONE, "a1", "a2", "a3", "b1", "c1"));
    assertRefused("there are 2", () -> picked(3, NONE, "a1", "b1"));
  }

  @Test
  void cofferKeepsThoseThatAnswer() {
    var before = Set.of("a2", "b2", "c1");
    var members = nodes("a1", "a2", "b1", "b2", "c1");
    assertEquals(before, picked(3, before, "a1", "a2", "b1", "b2", "c1"));
    assertEquals(
        Set.of("a2", "b1", "c1"),
        IndexRoutes.picked(3, before, members, Set.of("a1", "a2", "b1", "c1")));
  }

  @Test
  void nodeThatIsDownMayStayButNotBecomeOne() {
    var named = List.of("a1", "b1", "c1");
    var members = nodes("a1", "b1", "c1");
    var alive = Set.of("a1", "b1");
    assertEquals(Set.copyOf(named), IndexRoutes.checked(named, Set.of("c1"), members, alive));
    assertRefused("does not answer", () -> IndexRoutes.checked(named, NONE, members, alive));
  }

  @Test
  void onlyAChoiceThatTakesNoBucketsIsCancelled() {
    var group = IndexRoutes.choosing(Optional.empty(), Set.of("a1"));
    var cancelled = IndexRoutes.cancelled(Optional.of(group));
    assertRefused(
        "still being taken back", () -> IndexRoutes.choosing(Optional.of(cancelled), NONE));
    assertRefused(
        "cannot be undone", () -> IndexRoutes.cancelled(Optional.of(group.with(State.READY))));
    assertRefused("no index nodes", () -> IndexRoutes.cancelled(Optional.empty()));
  }
}
