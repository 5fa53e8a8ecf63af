package coffer.rig.fault;

import java.io.IOException;

/** Thrown when a fault has no target at the moment, or did not reach all of its targets. */
final class NotInjectedException extends IOException {
  private static final long serialVersionUID = 1;

  NotInjectedException(String reason) {
    super(reason);
  }
}
