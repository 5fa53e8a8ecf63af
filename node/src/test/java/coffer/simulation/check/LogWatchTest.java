package coffer.simulation.check;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.storage.Violations;
import coffer.node.storage.drive.Drives;
import java.io.IOException;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class LogWatchTest {
  private static boolean fails(Class<?> logger, @Nullable Throwable thrown) {
    return LogWatch.verdict(logger.getName(), () -> "text", thrown).isPresent();
  }

  @Test
  void violationsAndMistakesFailARunAndFaultsDoNot() {
    assertTrue(fails(Violations.class, null));
    assertTrue(fails(Drives.class, new CompletionException(new NullPointerException())));
    assertFalse(fails(Drives.class, new IOException("Input/output error")));
  }
}
