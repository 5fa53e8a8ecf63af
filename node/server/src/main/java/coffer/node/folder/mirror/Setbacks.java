package coffer.node.folder.mirror;

import coffer.stage.Backoff;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The recent failures of drives. Each doubles the pause before the drive is tried again. */
final class Setbacks {
  private static final Logger LOG = LoggerFactory.getLogger(Setbacks.class);

  private static final int FACTOR_MAX = 512;
  private static final Duration MEMORY = Duration.ofHours(1);

  private record Setback(int count, long at) {}

  private final Backoff pauses;
  private final Map<Path, Setback> setbacks = new ConcurrentHashMap<>();

  Setbacks(Duration firstPause) {
    pauses = new Backoff(firstPause, firstPause.multipliedBy(FACTOR_MAX));
  }

  void add(Path drive, String reason) {
    long now = System.nanoTime();
    var before = setbacks.get(drive);
    int count = before == null || now - before.at > MEMORY.toNanos() ? 0 : before.count + 1;
    setbacks.put(drive, new Setback(count, now));
    LOG.warn("the drive {} cannot have a mirror of the index for now: {}", drive, reason);
  }

  boolean isResting(Path drive) {
    var last = setbacks.get(drive);
    return last != null && System.nanoTime() - last.at < pauses.pause(last.count).toNanos();
  }

  /** Forgets the other drives, so that one that returns to service is tried at once. */
  void keepOnly(Collection<Path> drives) {
    setbacks.keySet().retainAll(drives);
  }
}
