package coffer.node.cluster.layout;

import coffer.node.index.record.LayoutBasis;
import coffer.node.index.record.StoredLayouts;
import coffer.node.peer.Member;
import coffer.node.planner.OutPolicy.Verdict;
import coffer.node.runtime.Count;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The task of the region's leader that keeps the layouts current: it asks the nodes for their
 * capacities, decides who is out, plans, and stores what has changed. For one thread at a time.
 */
final class LayoutKeeper {
  private static final Logger LOG = LoggerFactory.getLogger(LayoutKeeper.class);

  /** What a plan depends on; planning takes too long to repeat it in every round. */
  private record Input(List<Member> members, LayoutBasis basis, Set<String> awaited) {}

  private final Region region;
  private final Planning planning;
  private final Duration outAfter;
  private final InstantSource clock;
  private final LongSupplier nanos;
  private Observations seen;
  private Optional<Input> planned = Optional.empty();

  LayoutKeeper(
      Region region,
      Planning planning,
      Duration outAfter,
      InstantSource clock,
      LongSupplier nanos) {
    this.region = region;
    this.planning = planning;
    this.outAfter = outAfter;
    this.clock = clock;
    this.nanos = nanos;
    seen = new Observations(outAfter);
  }

  /**
   * One round. Blocks.
   *
   * @return whether there is more to do soon
   */
  synchronized boolean keep() {
    if (!region.leads() || !region.knowsMembers()) {
      follow();
      planned = Optional.empty();
      return false;
    }
    // A member that joins while the others are asked must not pass for one without capacity.
    var members = region.members();
    var answers = region.capacities();
    // After a pause of this node, one that is back may answer before its report arrives.
    var away = new HashSet<>(region.away());
    away.removeAll(answers.keySet());
    var stored = region.stored();
    seen.note(members, away, answers, nanos.getAsLong());
    var next = stored.with(seen.basis(members, stored, clock.instant()));
    var input = new Input(members, next.basis(), seen.awaited(next.basis()));
    if (planning.isPlain(members, next) || planned.equals(Optional.of(input))) {
      return !input.awaited().isEmpty();
    }
    next = planning.next(members, next, input.awaited(), answers);
    if (next.equals(stored)) {
      planned = Optional.of(input);
      return !input.awaited().isEmpty();
    }
    if (region.store(members, stored, next)) {
      log(members, stored, region.stored());
    }
    return true;
  }

  /** Keeps counting for how long nodes are away or back, in case this node leads later. */
  private void follow() {
    if (region.knowsMembers()) {
      seen.follow(region.members(), region.away(), region.stored(), nanos.getAsLong());
    } else {
      seen = new Observations(outAfter);
    }
  }

  private static void log(List<Member> members, StoredLayouts before, StoredLayouts after) {
    for (var node : members) {
      var was = before.basis().absent().get(node.nodeId());
      var is = after.basis().absent().get(node.nodeId());
      if (is != null && is != was) {
        LOG.warn(
            "node {} is {}: {}",
            node.label(),
            is == Verdict.OUT ? "out" : "away, but not out",
            is.reason());
      } else if (is == null && was == Verdict.OUT && node.state() == Member.State.ACTIVE) {
        LOG.info("node {} is no longer out", node.label());
      }
    }
    after
        .scopes()
        .forEach(
            (scope, stored) -> {
              var layout = stored.current();
              if (before
                  .of(scope)
                  .filter(old -> old.current().version() == layout.version())
                  .isEmpty()) {
                LOG.info(
                    "layout {} of {}: {}{} on {}",
                    layout.version(),
                    scope.id(),
                    layout.code().map(code -> "code " + code + " and ").orElse(""),
                    Count.of(layout.copies().width(), "copy", "copies"),
                    Count.of(Planning.placed(layout).size(), "node"));
              }
            });
  }
}
