package coffer.store.event.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.store.event.queue.Messages.Counts;
import coffer.store.event.queue.Messages.Extended;
import coffer.store.event.queue.Messages.Extension;
import coffer.store.event.queue.Messages.Receipt;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Visibility, order and limits, by a clock that the test moves. */
final class LeasedMessagesTest {
  private static final String QUEUE = "queue/000000000000/a";

  private final MemoryOutbox outbox = new MemoryOutbox(8);
  private long nanos = -5_000_000_000L;
  private final LeasedMessages messages = leader();

  private LeasedMessages leader() {
    return new LeasedMessages(outbox, InstantSource.system(), () -> nanos, new LeaseBudget(5, 7));
  }

  private void pass(long seconds) {
    nanos += Duration.ofSeconds(seconds).toNanos();
  }

  private static List<Long> sequences(Messages.Received received) {
    return received.messages().stream().map(message -> message.receipt().sequence()).toList();
  }

  private List<Long> receive(int limit, int hiddenSeconds) {
    return sequences(messages.receive(QUEUE, limit, hiddenSeconds));
  }

  private Extended extend(Receipt receipt, int seconds) {
    return messages.extend(QUEUE, List.of(new Extension(receipt, seconds))).getFirst();
  }

  @Test
  void undeletedMessagesComeBackInOrderAheadOfNewOnes() {
    assertEquals(List.of(1L, 2L, 3L), receive(3, 30));
    messages.delete(QUEUE, List.of(2L));
    pass(29);
    assertEquals(new Counts(5, 2), messages.count(QUEUE));
    pass(1);
    assertEquals(List.of(1L, 3L, 4L), receive(3, 30));
  }

  @Test
  void messageThatKeepsComingBackLetsOthersPass() {
    for (int times = 0; times < Leases.RECEIVES_AHEAD_MAX; times++) {
      assertEquals(List.of(1L), receive(1, 0));
    }
    assertEquals(List.of(2L), receive(1, 30));
    assertEquals(List.of(3L, 4L, 5L, 1L), receive(10, 30));
  }

  @Test
  void onlyThePresentReceiptExtendsAndOnlyForTwelveHours() {
    var first = messages.receive(QUEUE, 1, 30).messages().getFirst().receipt();
    pass(30);
    assertEquals(Extended.NOT_IN_FLIGHT, extend(first, 30));
    var second = messages.receive(QUEUE, 1, 30).messages().getFirst().receipt();
    assertEquals(Extended.NOT_IN_FLIGHT, extend(first, 30));
    pass(10);
    assertEquals(Extended.TOO_LONG, extend(second, Messages.HIDDEN_SECONDS_MAX - 9));
    assertEquals(Extended.DONE, extend(second, 100));
    pass(99);
    assertEquals(List.of(2L), receive(1, 30));
  }

  @Test
  void limitsHoldForTheAccountAndTheNode() {
    assertEquals(5, receive(10, 30).size());
    assertTrue(messages.receive("queue/000000000000/b", 10, 30).overLimit());
    assertEquals(2, messages.receive("queue/111111111111/a", 10, 30).messages().size());
    messages.delete(QUEUE, List.of(1L));
    assertEquals(List.of(6L), receive(10, 30));
  }

  @Test
  void messagesThatRetentionTookAreForgotten() {
    receive(5, 30);
    outbox.remove(QUEUE, List.of(1L, 2L, 3L, 5L));
    pass(30);
    assertEquals(List.of(4L, 6L, 7L, 8L), receive(10, 30));
  }

  @Test
  void sweepFreesAnIdleQueueButRevealsNoHiddenMessage() {
    receive(5, 3600);
    pass(LeasedMessages.IDLE.toSeconds());
    messages.sweep();
    assertEquals(new Counts(3, 5), messages.count(QUEUE));
    pass(3600);
    messages.sweep();
    assertFalse(messages.receive("queue/000000000000/b", 1, 30).overLimit());
    assertEquals(List.of(1L), receive(1, 30));
  }

  @Test
  void newLeaderDeliversAllThatWasNotDeleted() {
    receive(3, 30);
    var next = leader();
    next.delete(QUEUE, List.of(2L));
    assertEquals(List.of(1L, 3L, 4L), sequences(next.receive(QUEUE, 3, 30)));
  }
}
