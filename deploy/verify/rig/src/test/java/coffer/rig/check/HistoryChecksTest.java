package coffer.rig.check;

import static coffer.rig.check.HandwrittenHistory.GROUP;
import static coffer.rig.check.HandwrittenHistory.KEY;
import static coffer.rig.check.HandwrittenHistory.OTHER;
import static coffer.rig.check.HandwrittenHistory.entry;
import static coffer.rig.check.HandwrittenHistory.told;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.rig.history.Condition;
import coffer.rig.history.Operation;
import coffer.rig.history.OperationKind;
import coffer.rig.history.Outcome;
import coffer.rig.history.Subject;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests with several keys, listings, and the final state. */
final class HistoryChecksTest {
  private static final Outcome ABSENT = new Outcome.Absent();

  private static Outcome found(long value) {
    return new Outcome.Found(value, "e" + value);
  }

  @Test
  void renameMovesValue() {
    var moved = new HandwrittenHistory().put(1, 0, 1).move(OperationKind.RENAME, 1, 2, 3, told(1));
    assertTrue(moved.absent(4, 5).get(OTHER, found(1), 4, 5).holds());
    var kept = new HandwrittenHistory().put(1, 0, 1).move(OperationKind.RENAME, 1, 2, 3, told(1));
    assertFalse(kept.get(1, 4, 5).holds());
    var gone = new HandwrittenHistory().put(1, 0, 1).move(OperationKind.RENAME, 1, 2, 3, told(1));
    assertFalse(gone.get(OTHER, ABSENT, 4, 5).holds());
  }

  @Test
  void copyHasValueOfSource() {
    var copied = new HandwrittenHistory().put(1, 0, 1).move(OperationKind.COPY, 1, 2, 3, told(7));
    assertTrue(copied.get(1, 4, 5).get(OTHER, new Outcome.Found(1, "e7"), 4, 5).holds());
    assertFalse(
        new HandwrittenHistory()
            .put(1, 0, 1)
            .put(2, 2, 3)
            .move(OperationKind.COPY, 1, 4, 5, told(7))
            .holds());
  }

  @Test
  void unansweredCopyMayExist() {
    var story =
        new HandwrittenHistory()
            .put(1, 0, 1)
            .move(OperationKind.COPY, 1, 2, 3, HandwrittenHistory.nothing());
    assertTrue(story.get(OTHER, ABSENT, 4, 5).get(OTHER, found(1), 6, 7).holds());
  }

  @Test
  void listingWithMissingKeyIsReported() {
    assertTrue(new HandwrittenHistory().put(1, 0, 1).list(2, 3, entry(KEY, 1)).holds());
    assertFalse(new HandwrittenHistory().put(1, 0, 1).list(2, 3).holds());
    assertTrue(new HandwrittenHistory().put(1, 0, 5).list(2, 3).holds(), "not acknowledged yet");
  }

  @Test
  void listingWithDeletedKeyOrOldVersionIsReported() {
    assertFalse(
        new HandwrittenHistory().put(1, 0, 1).delete(2, 3).list(4, 5, entry(KEY, 1)).holds());
    assertFalse(
        new HandwrittenHistory().put(1, 0, 1).put(2, 2, 3).list(4, 5, entry(KEY, 1)).holds());
  }

  @Test
  void incompletePageOfUnorderedBucketProvesNothingAboutOtherKeys() {
    var first = new Outcome.Page(2, 3, List.of(entry(OTHER, 2)), true);
    var second = new Outcome.Page(8, 9, List.of(), false);
    var story = new HandwrittenHistory().get(OTHER, ABSENT, 0, 1).put(1, 4, 5).delete(6, 7);
    assertTrue(withOther(story).list(GROUP, first, second).holds());
    assertFalse(
        withOther(new HandwrittenHistory().put(1, 0, 1)).list(GROUP, first, second).holds());
  }

  private static HandwrittenHistory withOther(HandwrittenHistory story) {
    var value = new Subject("b--z--x-s3", "g/c");
    return story
        .get(value, ABSENT, 0, 1)
        .move(OperationKind.COPY, 2, 0, 1, HandwrittenHistory.nothing());
  }

  @Test
  void pagesOfOrderedBucketCoverRanges() {
    var a = new Subject("plain", "g/a");
    var b = new Subject("plain", "g/b");
    var prefix = new Subject("plain", "g/");
    var first = new Outcome.Page(2, 3, List.of(new Outcome.Entry("g/b", "e2")), true);
    var second = new Outcome.Page(8, 9, List.of(), false);
    var operations =
        new HandwrittenHistory()
            .get(b, found(2), 2, 3)
            .list(prefix, first, second)
            .get(a, ABSENT, 0, 1)
            .operations();
    var history = KeyHistories.of(operations).getOrDefault(a, List.of());
    assertEquals(2, history.getFirst().invoked(), "the first page passed it over");
    assertEquals(3, history.getFirst().returned());
  }

  @Test
  void listingWithDuplicateOrUnknownKeyIsReported() {
    var a = entry(KEY, 1);
    var twice = new HandwrittenHistory().put(1, 0, 1).list(2, 3, a, a).operations();
    assertFalse(HistoryChecks.listings(twice).passes());
    var pages =
        new HandwrittenHistory()
            .put(1, 0, 1)
            .list(
                GROUP,
                new Outcome.Page(2, 3, List.of(a), true),
                new Outcome.Page(6, 7, List.of(a), false));
    assertFalse(HistoryChecks.listings(pages.operations()).passes());
    assertTrue(
        HistoryChecks.listings(pages.delete(4, 5).operations()).passes(),
        "it was written meanwhile");
    var unknown = new HandwrittenHistory().put(1, 0, 1).list(2, 3, new Outcome.Entry("g/x", "e"));
    assertFalse(HistoryChecks.listings(unknown.operations()).passes());
  }

  @Test
  void listOutOfOrder() {
    var a = new Subject("plain", "g/a");
    var b = new Subject("plain", "g/b");
    var prefix = new Subject("plain", "g/");
    var entries = List.of(new Outcome.Entry("g/b", "e"), new Outcome.Entry("g/a", "e"));
    var story =
        new HandwrittenHistory()
            .get(a, ABSENT, 0, 1)
            .get(b, ABSENT, 0, 1)
            .list(prefix, new Outcome.Page(2, 3, entries, false));
    assertFalse(HistoryChecks.listings(story.operations()).passes());
  }

  @Test
  void tornValue() {
    var story = new HandwrittenHistory().put(1, 0, 1).get(KEY, new Outcome.Wrong("mixed"), 2, 3);
    assertFalse(HistoryChecks.values(story.operations()).passes());
    assertTrue(
        HistoryChecks.values(new HandwrittenHistory().put(1, 0, 1).get(1, 2, 3).operations())
            .passes());
  }

  @Test
  void allEndpointsMustAgree() {
    var story = new HandwrittenHistory().put(1, 0, 1).get(1, 11, 12).operations();
    assertTrue(HistoryChecks.durable(story, 10, 1).passes());
    assertFalse(HistoryChecks.durable(story, 10, 2).passes(), "one endpoint was not read");
    assertFalse(HistoryChecks.durable(story, 20, 1).passes(), "nothing was read at the end");
    var other =
        new Operation(
            2, 0, OperationKind.GET, KEY, Optional.empty(), Condition.NONE, 11, 12, 0, 1, ABSENT);
    var both = new java.util.ArrayList<>(story);
    both.add(other);
    assertFalse(HistoryChecks.durable(both, 10, 2).passes(), "they differ");
  }
}
