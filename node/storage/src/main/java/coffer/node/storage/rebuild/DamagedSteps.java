package coffer.node.storage.rebuild;

import coffer.node.peer.placement.PieceId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The steps at which attempts have failed for damage. The next attempt reads that step first, and
 * so does not write gigabytes in vain before it fails there again. Safe for use by several threads.
 */
final class DamagedSteps {
  private static final int ATTEMPTS_MAX = 10_000;

  private final SequencedMap<Key, Integer> steps = new LinkedHashMap<>();

  /** What is built, and how. */
  record Key(List<PieceId> pieces, Class<? extends Recipe> recipe) {}

  synchronized void add(Key attempt, int step) {
    steps.merge(attempt, step, Math::min);
    if (steps.size() > ATTEMPTS_MAX) {
      steps.pollFirstEntry();
    }
  }

  synchronized Optional<Integer> take(Key attempt) {
    return Optional.ofNullable(steps.remove(attempt));
  }
}
