package coffer.node.start;

import coffer.node.object.lifecycle.Housekeeping;
import coffer.store.event.Outboxes;
import java.time.Duration;
import java.util.function.BiConsumer;

/** The start of a node's outboxes. */
final class NodeEvents {
  private static final Duration TRIM_INTERVAL = Duration.ofSeconds(1);

  private NodeEvents() {}

  /**
   * Opens the outboxes and keeps them within their bounds, on a thread of its own: a run of the
   * lifecycle rules can take hours.
   *
   * @param stopWith registers started services, to be stopped in reverse order
   */
  static Outboxes start(NodeComponents base, BiConsumer<String, AutoCloseable> stopWith) {
    var outboxes = base.index().events().outboxes(base.index().index());
    stopWith.accept("outboxes", outboxes);
    var tasks = new Housekeeping();
    tasks.every(TRIM_INTERVAL, "bounds of outboxes", () -> outboxes.trim(base.time().agreed()));
    stopWith.accept("bounds of outboxes", tasks);
    return outboxes;
  }
}
