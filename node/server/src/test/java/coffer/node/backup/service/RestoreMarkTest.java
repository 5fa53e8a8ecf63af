package coffer.node.backup.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.ring.KeyRing;
import coffer.kms.ring.MemoryKeyRing;
import coffer.node.backup.service.RestoreMark.Progress;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

final class RestoreMarkTest {
  private final MemoryKeyRing ring = new MemoryKeyRing();
  private final RestoreMark mark = new RestoreMark(ring);

  @Test
  void interruptedRestoreIsFound() throws IOException {
    assertEquals(Optional.empty(), mark.read());
    assertTrue(done(mark.write(new Progress("a", false))));
    assertTrue(done(mark.write(new Progress("a", true))));
    assertEquals(Optional.of(new Progress("a", true)), mark.read());
    assertTrue(done(mark.remove()));
    assertEquals(Optional.empty(), mark.read());
  }

  @Test
  void secondRestoreAtTheSameTimeIsRefused() throws IOException {
    ring.beforeNextWrite(
        () -> done(ring.write(List.of(new KeyRing.Write("restore", 0, new byte[1])))));
    assertFalse(done(mark.write(new Progress("a", false))));
  }

  @Test
  void slowerCommandWritesNoDataOnceBucketsCanAppear() throws IOException {
    var begun = new Progress("a", false);
    assertTrue(mark.admits(begun, true));
    done(mark.write(begun));
    assertTrue(mark.takesData());
    assertTrue(mark.admits(begun, false));
    assertFalse(mark.admits(new Progress("b", false), false));

    done(mark.write(new Progress("a", true)));
    assertFalse(mark.takesData());
    assertFalse(mark.admits(begun, false));

    done(mark.remove());
    assertFalse(mark.takesData());
    assertFalse(mark.admits(begun, false));
  }

  private static boolean done(CompletionStage<Boolean> stage) {
    return stage.toCompletableFuture().join();
  }
}
