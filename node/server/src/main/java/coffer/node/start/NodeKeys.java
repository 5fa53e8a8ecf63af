package coffer.node.start;

import coffer.http.RevocationGate;
import coffer.node.cluster.health.KeyFreshness;
import coffer.node.cluster.health.NodeHealth;
import coffer.node.runtime.clock.CutOffTime;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** What a node knows about the age of its keys. Both parts are empty for a standalone node. */
record NodeKeys(Optional<KeyFreshness> freshness, Optional<CutOffTime> cutOff)
    implements RevocationGate.Keys {

  static NodeKeys of(OpenedStore store, NodeHealth health) {
    var freshness = health.keys();
    return new NodeKeys(
        freshness,
        freshness.map(
            keys ->
                new CutOffTime(
                    store.data().path(),
                    store.settings().cutOffLimit(),
                    keys::confirmedNanos,
                    store.folder().wallClock())));
  }

  @Override
  public Optional<CompletionStage<Boolean>> catchingUp() {
    return freshness.filter(keys -> !keys.isFresh()).map(KeyFreshness::awaitFresh);
  }

  @Override
  public boolean confirmed() {
    return freshness.isEmpty() || freshness.get().isConfirmed();
  }

  @Override
  public CompletionStage<Boolean> awaitConfirmation() {
    return freshness
        .map(KeyFreshness::awaitConfirmed)
        .orElseGet(() -> CompletableFuture.completedStage(true));
  }

  @Override
  public boolean expired() {
    return !confirmed() && cutOff.filter(CutOffTime::isOver).isPresent();
  }
}
