package coffer.node.importer.side;

import coffer.node.importer.report.Progress;
import coffer.node.runtime.pace.Throttle;

/**
 * How fast a run may read the source.
 *
 * @param versions the limit of versions that are copied or compared
 */
public record Limits(Throttle bytes, Throttle versions, Progress progress) {
  /** Counts bytes that were read, and waits until they fit the limit. */
  public void read(int count) {
    progress.moved(count);
    take(bytes, count);
  }

  /** Waits until one more version fits the limit. */
  public void begin() {
    take(versions, 1);
  }

  private static void take(Throttle limit, long count) {
    try {
      limit.take(count);
    } catch (InterruptedException stopped) {
      throw Side.interrupted();
    }
  }
}
