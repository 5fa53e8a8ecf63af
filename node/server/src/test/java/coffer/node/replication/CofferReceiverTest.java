package coffer.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.record.Samples;
import coffer.store.replication.Revision;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An update that the destination refuses because its replica has a later revision. */
final class CofferReceiverTest {
  private static final SourceVersion VERSION =
      new SourceVersion(
          new SenderTest.Stored(
              Samples.object("k", "e", Samples.extent(1, 1, 3, Samples.run(1)))
                  .info()
                  .withHeaders(Map.of(Revision.HEADER, "5"))),
          null,
          null,
          null);

  private static final LockGuard GUARD = new LockGuard(Task.Need.CHANGED, _ -> {});

  private final PlainStore store = new PlainStore();
  private final Link link = store.link(false);

  CofferReceiverTest() throws IOException {
    store.errors.add("412 PreconditionFailed");
  }

  @AfterEach
  void close() {
    link.close();
    store.close();
  }

  @Test
  void overtakenSenderStartsAgain() {
    var receiver = new CofferReceiver(new OtherCoffer(new SiteBucket(link, "copy")), _ -> false);
    assertFalse(
        Refusal.is(assertThrows(RuntimeException.class, () -> receiver.update(VERSION, GUARD))));
    assertEquals(List.of("5"), store.revisions);
  }

  @Test
  void restoredSourceReplacesTheLaterRevision() {
    assertTrue(
        new CofferReceiver(new OtherCoffer(new SiteBucket(link, "copy")), _ -> true)
            .update(VERSION, GUARD));
    assertEquals(List.of("5", "none"), store.revisions);
  }
}
