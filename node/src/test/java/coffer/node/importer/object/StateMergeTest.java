package coffer.node.importer.object;

import static coffer.store.lock.Retention.Mode.COMPLIANCE;
import static coffer.store.lock.Retention.Mode.GOVERNANCE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.client.listing.State;
import coffer.store.lock.ObjectLock;
import coffer.store.lock.Retention;
import coffer.store.object.TagSet;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class StateMergeTest {
  private static State retained(Retention.Mode mode, int second) {
    return new State(
        TagSet.NONE,
        ObjectLock.NONE.withRetention(
            Optional.of(new Retention(mode, Instant.ofEpochSecond(second)))));
  }

  @Test
  void retentionInForceIsNeverWeakened() {
    var target = retained(COMPLIANCE, 5);
    for (var weaker : List.of(State.NONE, retained(COMPLIANCE, 4), retained(GOVERNANCE, 9))) {
      var merge = StateMerge.of(weaker, target, true, true, Instant.EPOCH);
      assertEquals(target, merge.result());
      assertEquals(1, merge.conflicts().size());
    }
  }

  @Test
  void retentionIsStrengthened() {
    for (var stronger : List.of(retained(COMPLIANCE, 5), retained(GOVERNANCE, 6))) {
      assertEquals(
          new StateMerge(stronger, List.of()),
          StateMerge.of(stronger, retained(GOVERNANCE, 5), false, false, Instant.EPOCH));
    }
  }

  @Test
  void tagKeepsTheValueThatItWasGivenInTheTarget() {
    var source = new State(TagSet.ofHeader("a=theirs&b=new"), ObjectLock.NONE);
    var target = new State(TagSet.ofHeader("a=ours"), ObjectLock.NONE);
    var merge = StateMerge.of(source, target, false, false, Instant.EPOCH);
    assertEquals(TagSet.ofHeader("a=ours&b=new"), merge.result().tags());
    assertEquals(1, merge.conflicts().size());
  }
}
