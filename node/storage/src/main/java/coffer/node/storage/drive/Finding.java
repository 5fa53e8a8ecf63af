package coffer.node.storage.drive;

import coffer.node.storage.drive.DriveStatus.State;
import java.util.Optional;

/**
 * What a look at the folder of a drive has shown.
 *
 * @param state SERVING if it has a whole store of this node
 * @param id present if it has an identity of this node, with or without a store
 */
record Finding(State state, String reason, Optional<String> id) {

  static Finding fault(State state, String reason) {
    return new Finding(state, reason, Optional.empty());
  }

  /**
   * Whether the folder may become a drive: it is missing or empty, or is a drive of this node
   * already.
   */
  boolean isAdoptable() {
    return state == State.MISSING || state == State.EMPTY || state == State.SERVING;
  }
}
