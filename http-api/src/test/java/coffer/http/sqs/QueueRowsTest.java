package coffer.http.sqs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.iam.binding.PrincipalBinding;
import coffer.kms.ring.MemoryKeyRing;
import coffer.store.event.Queue;
import coffer.store.event.Targets;
import coffer.store.event.queue.Queues;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class QueueRowsTest {
  private static final String ACCOUNT = "111111111111";

  private final MemoryKeyRing ring = new MemoryKeyRing();
  private final QueueRows rows =
      new QueueRows(
          new Queues(
              new Targets<>(ring, Queue.class),
              null,
              null,
              new PrincipalBinding(ring),
              () -> CompletableFuture.completedStage(null)));

  private void create(String account, String name) {
    assertTrue(rows.store(QueueCalls.blank(new QueueName(account, name), 0), 0));
  }

  @Test
  void namesComeInPages() {
    List.of("a", "b", "b1", "b2", "c").forEach(name -> create(ACCOUNT, name));
    create("222222222222", "b3");

    assertEquals(5, rows.count(ACCOUNT));
    assertEquals(List.of("a", "b"), rows.names(ACCOUNT, "", "", 2));
    assertEquals(List.of("b", "b1", "b2"), rows.names(ACCOUNT, "b", "", 9));
    assertEquals(List.of("b1", "b2"), rows.names(ACCOUNT, "b", "b", 9));
    assertEquals(List.of(), rows.names(ACCOUNT, "b", "c", 9));
  }

  @Test
  void accountAboveItsMemoryQuotaGetsNoQueue() {
    ring.bytesMax(2);
    var refusal = assertThrows(SqsException.class, () -> create(ACCOUNT, "a"));
    assertEquals(SqsError.OverLimit, refusal.error());
    assertEquals(0, rows.count(ACCOUNT));
  }
}
