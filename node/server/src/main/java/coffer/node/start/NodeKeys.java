package coffer.node.start;

import coffer.http.RevocationGate;
import coffer.node.cluster.health.NodeHealth;
import coffer.node.runtime.clock.CutOffTime;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * What a node knows about the age of its keys.
 *
 * @param cutOff empty for a standalone node
 */
record NodeKeys(NodeHealth health, Optional<CutOffTime> cutOff) implements RevocationGate.Keys {
  @Override
  public Optional<CompletionStage<Boolean>> catchingUp() {
    return health.keysCatchingUp();
  }

  @Override
  public boolean confirmed() {
    return health.keysConfirmed();
  }

  @Override
  public CompletionStage<Boolean> awaitConfirmation() {
    return health.awaitKeysConfirmed();
  }

  @Override
  public boolean expired() {
    return !confirmed() && cutOff.filter(CutOffTime::isOver).isPresent();
  }
}
