package coffer.node.rekey;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a retirement or a rekey remembers, so that it can be resumed from any node.
 *
 * @param rootKey the fingerprint of the root key at the start
 * @param importedMaterials the ids of the leaked materials that Coffer cannot replace itself
 * @param disabledFor the key to which everything had moved when the run disabled its own key
 * @param changedMillis when the run reached its stage
 */
record Run(
    Stage stage,
    String rootKey,
    Set<String> importedMaterials,
    @Nullable String disabledFor,
    long startedMillis,
    long changedMillis) {
  enum Stage {
    /** Some keys may still encrypt with leaked material. */
    ROTATING,
    REENCRYPTING,
    ERASING,
    COMPLETE
  }

  Run at(Stage next, long nowMillis) {
    return new Run(next, rootKey, importedMaterials, disabledFor, startedMillis, nowMillis);
  }

  Run disablingFor(String targetArn) {
    return new Run(stage, rootKey, importedMaterials, targetArn, startedMillis, changedMillis);
  }
}
