package coffer.node.object;

import coffer.stage.StageFailure;
import coffer.store.StoreException;
import coffer.store.event.Bound;

/** The classification of failures of the index. */
final class Failures {
  private Failures() {}

  /**
   * Whether the index refused the change, rather than failed to answer. After an unknown outcome
   * the change may have been applied, so its blob must be left to the garbage collection.
   */
  static boolean isRefusal(Throwable failure) {
    return StageFailure.cause(failure) instanceof StoreException refused
        && (refused.failure().isRefusal()
            || refused.details().containsKey(Bound.FULL_TARGET)
            || refused.details().containsKey(StoreException.KMS_ERROR));
  }
}
