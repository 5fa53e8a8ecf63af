package coffer.node.folder.mirror;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.folder.mirror.MirrorPlan.Candidate;
import coffer.node.folder.mirror.MirrorPlan.Stage;
import coffer.node.index.log.standalone.LogExtent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Drives are letters; {@code d} is the data folder. */
final class ChoiceTest {
  private static final Roster SIX = roster(10, "dab", "dabxyz");

  private static Set<String> ids(String letters) {
    return letters.chars().mapToObj(Character::toString).collect(Collectors.toSet());
  }

  private static Roster roster(long epoch, String current, String drives) {
    return new Roster(
        new Roster.Owner("store", "node"),
        epoch,
        epoch - 1,
        current.substring(0, 1),
        ids(current),
        ids(drives).stream().collect(Collectors.toMap(id -> id, id -> Path.of("/" + id))),
        Lineage.NONE);
  }

  private static RosterFile file(String id, Roster roster) {
    return new RosterFile(id, id.equals("d"), roster);
  }

  private static Sighting whole(String id, Roster roster, long last, long mark) {
    var logs = Map.of("region", new LogExtent(last, mark));
    return new Sighting(Path.of("/" + id), file(id, roster), true, Optional.empty(), logs, "");
  }

  private static Sighting flawed(String id, Roster roster) {
    return Sighting.flawed(Path.of("/" + id), file(id, roster), "flawed");
  }

  /** These drives with a roster, and a whole folder if it calls them current. */
  private static List<Sighting> drives(String letters, Roster roster) {
    return ids(letters).stream()
        .map(id -> roster.current().contains(id) ? whole(id, roster, 7, 7) : flawed(id, roster))
        .toList();
  }

  private static Choice choose(List<Sighting> drives, Sighting... more) {
    var all = new ArrayList<>(drives);
    all.addAll(List.of(more));
    return Choice.of(all);
  }

  /** The home, then the mirrors. */
  private static String folders(Choice choice) {
    var run = assertInstanceOf(Choice.Run.class, choice);
    return run.home().id()
        + run.mirrors().stream().map(Sighting::id).sorted().collect(Collectors.joining());
  }

  @Test
  void anyTwoOfSixMayBeMissing() {
    for (var one : ids("dabxyz")) {
      for (var other : ids("dabxyz")) {
        var left = "dabxyz".replace(one, "").replace(other, "");
        var folders = folders(choose(drives(left, SIX)));
        assertEquals(ids(left.replaceAll("[xyz]", "")), ids(folders));
        assertEquals(left.contains("d"), folders.startsWith("d"));
      }
    }
  }

  @Test
  void dataFolderThatWasLeftBehindIsNotUsed() {
    assertEquals(
        "ab", folders(choose(drives("abxyz", roster(12, "ab", "abxyz")), whole("d", SIX, 7, 7))));
  }

  @Test
  void dataFolderIsUsedAgainOnceItIsCurrent() {
    assertEquals("dab", folders(choose(drives("dabxyz", roster(12, "abd", "dabxyz")))));
  }

  @Test
  void droppedMirrorIsRefusedWhenTheCurrentOnesAreMissing() {
    var choice = choose(drives("xyz", roster(12, "da", "daxyz")), whole("b", SIX, 7, 7));
    var reason = assertInstanceOf(Choice.Outdated.class, choice).reason();
    assertTrue(reason.contains("/a, /d"), reason);
  }

  @Test
  void fewerThanHalfOfTheDrivesCannotVouchForThemselves() {
    assertInstanceOf(Choice.Outdated.class, choose(drives("da", SIX)));
    assertEquals("da", folders(choose(drives("dax", SIX))));
    assertEquals("a", folders(choose(drives("a", roster(3, "da", "da")))));
  }

  @Test
  void drivesThatHaveRunWithoutEachOtherAreRefused() {
    var choice = choose(drives("d", roster(12, "d", "d")), whole("a", roster(14, "a", "a"), 9, 9));
    assertInstanceOf(Choice.Split.class, choice);
  }

  @Test
  void copyFromAnEarlierRunIsNotUsed() {
    var later = roster(14, "dab", "dabxyz");
    assertEquals("a", folders(choose(drives("axyz", later), whole("d", SIX, 7, 7))));
    assertInstanceOf(
        Choice.Outdated.class,
        choose(drives("abxyz", roster(14, "d", "dabxyz")), whole("d", SIX, 7, 7)));
  }

  @Test
  void crashWhileARosterWasWrittenCostsNoMirror() {
    var next = roster(11, "dab", "dabxyz");
    for (var first : ids("dabxyz")) {
      var rest = new ArrayList<>(drives("dabxyz".replace(first, ""), SIX));
      rest.addAll(drives(first, next));
      assertEquals("dab", folders(Choice.of(rest)));
    }
  }

  @Test
  void entryThatWasNotAcknowledgedDoesNotMoveTheNode() {
    assertEquals(
        "dab",
        folders(
            choose(
                drives("xyz", SIX),
                whole("d", SIX, 7, 7),
                whole("a", SIX, 8, 7),
                whole("b", SIX, 7, 6))));
  }

  @Test
  void logThatLacksAnAcknowledgedEntryIsLeft() {
    var older = whole("d", SIX, 7, 7);
    assertEquals("a", folders(choose(drives("xyz", SIX), older, whole("a", SIX, 8, 8))));
    assertEquals("a", folders(choose(drives("xyz", SIX), older, whole("a", SIX, 9, 0))));
  }

  @Test
  void folderThatLacksWhatAnotherDriveKnowsOfIsRefused() {
    var later = roster(11, "d", "dabxyz").with(Lineage.NONE.reaching(8));

    assertInstanceOf(Choice.Outdated.class, choose(drives("xyz", later), whole("d", SIX, 7, 7)));
  }

  @Test
  void crashesMakeNoSecondHistory() {
    var first = SIX.with(Lineage.NONE.startedAt(0));
    var begun = roster(12, "dab", "dabxyz").with(first.lineage().startedAt(8));
    var later = roster(14, "a", "axyz").with(first.lineage().startedAt(7));

    assertEquals(
        "a",
        folders(choose(drives("axyz", later), whole("d", begun, 8, 7), whole("b", first, 8, 7))));
    assertInstanceOf(Choice.Split.class, choose(drives("axyz", later), whole("b", first, 8, 8)));
  }

  @Test
  void damagedFolderIsChosenOnlyIfNoOtherIsCurrent() {
    assertEquals("a", folders(choose(drives("axyz", SIX), flawed("d", SIX))));
    assertEquals("d", folders(choose(drives("xyz", SIX), flawed("d", SIX), flawed("a", SIX))));
  }

  @Test
  void emptiedFolderIsNeverChosen() {
    var emptied = Sighting.absent(Path.of("/d"), file("d", SIX), "empty");
    assertInstanceOf(Choice.Outdated.class, choose(drives("xyz", SIX), emptied));
  }

  private static Candidate candidate(String id, Stage stage) {
    return new Candidate(Path.of(id), id.equals("d"), stage);
  }

  @Test
  void planKeepsMirrorsButReturnsToTheDataFolder() {
    var others =
        List.of(
            candidate("x", Stage.NONE),
            candidate("a", Stage.CURRENT),
            candidate("b", Stage.CURRENT));
    assertEquals(
        new MirrorPlan(List.of(Path.of("a"), Path.of("b")), true), MirrorPlan.of(others, 2));
    var all = new ArrayList<>(others);
    all.add(candidate("d", Stage.BUILDING));
    assertEquals(new MirrorPlan(List.of(Path.of("d"), Path.of("a")), false), MirrorPlan.of(all, 2));
  }

  @Test
  void planIsNotReachedWhileTheOnlyOtherDriveRests() {
    assertEquals(
        new MirrorPlan(List.of(), false), MirrorPlan.of(List.of(candidate("a", Stage.RESTING)), 1));
  }
}
