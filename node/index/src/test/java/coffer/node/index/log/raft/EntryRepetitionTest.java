package coffer.node.index.log.raft;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class EntryRepetitionTest {
  private static final long MS = 1_000_000;

  private final EntryRepetition repetition = new EntryRepetition();

  @Test
  void entryIsRepeatedAfterAWaitInWhichTheFollowerHasAnswered() {
    assertFalse(repetition.isDue(7, 0, 0));
    assertFalse(repetition.isDue(7, 0, 199 * MS));
    assertFalse(repetition.isDue(7, 200, 200 * MS), "it has been silent");
    assertTrue(repetition.isDue(7, 199, 200 * MS));
  }

  @Test
  void waitBeginsAgainForAnotherEntryAndAfterAReset() {
    assertFalse(repetition.isDue(7, 0, 0));
    assertFalse(repetition.isDue(8, 0, 200 * MS));
    repetition.reset();
    assertFalse(repetition.isDue(8, 0, 400 * MS));
    assertTrue(repetition.isDue(8, 0, 600 * MS));
  }
}
