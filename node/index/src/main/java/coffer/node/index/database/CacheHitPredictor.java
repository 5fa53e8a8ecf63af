package coffer.node.index.database;

import coffer.node.index.row.IndexView;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * A predictor of block cache hits, per kind of row, from the latest hits and misses: a lookup that
 * misses costs as much as a read. While most lookups of a kind miss, one in {@value
 * #PROBE_INTERVAL} is still tried. Threads may overwrite each other's counts, which at most changes
 * a prediction.
 */
final class CacheHitPredictor {
  private static final int KINDS = 256;

  /** With one in 16, the exceptions for missing rows cost a GET a tenth of its time. */
  private static final int PROBE_INTERVAL = 64;

  private static final int ALWAYS = 1 << 12;
  private static final int WEIGHT = 16;

  /** Moving average of the hits per kind; {@link #ALWAYS} when all were hits. */
  private final AtomicIntegerArray found = new AtomicIntegerArray(KINDS);

  private final AtomicIntegerArray skipped = new AtomicIntegerArray(KINDS);

  CacheHitPredictor() {
    for (int kind = 0; kind < KINDS; kind++) {
      found.setPlain(kind, ALWAYS);
    }
  }

  /**
   * Adds the predictor to a view.
   *
   * @param memory a view that throws {@link NotInMemoryException} on a miss
   * @return the same view, which also throws it without a lookup when a miss is predicted
   */
  IndexView over(IndexView memory) {
    return memory.lookingUpBy(key -> get(key, memory));
  }

  private Optional<byte[]> get(byte[] key, IndexView memory) {
    int kind = key[0] & 0xff;
    if (!worthLooking(kind)) {
      throw new NotInMemoryException();
    }
    try {
      var row = memory.get(key);
      learn(kind, ALWAYS);
      return row;
    } catch (NotInMemoryException absent) {
      learn(kind, 0);
      throw absent;
    }
  }

  private boolean worthLooking(int kind) {
    if (found.getPlain(kind) >= ALWAYS / 2) {
      return true;
    }
    int count = skipped.getPlain(kind) + 1;
    skipped.setPlain(kind, count);
    return count % PROBE_INTERVAL == 0;
  }

  private void learn(int kind, int seen) {
    int before = found.getPlain(kind);
    if (before != seen) {
      found.setPlain(kind, before + (seen - before) / WEIGHT);
    }
  }
}
