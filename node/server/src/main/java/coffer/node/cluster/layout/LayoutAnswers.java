package coffer.node.cluster.layout;

import coffer.node.cluster.check.LayoutReport;
import coffer.node.index.record.LayoutBasis;
import coffer.node.index.record.NodeCapacity;
import coffer.node.peer.Member;
import coffer.node.planner.Coding;
import coffer.stage.Reason;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's side of {@code coffer layout} and {@code coffer maintenance}. Methods block. */
record LayoutAnswers(Region region, Planning planning, int minRedundancy, InstantSource clock) {
  private static final Logger LOG = LoggerFactory.getLogger(LayoutAnswers.class);

  /** Attempts to store a change, while the keeper or another operator stores theirs. */
  private static final int ATTEMPTS = 5;

  LayoutReport answer(LayoutRequest question) {
    try {
      return switch (question) {
        case LayoutRequest.Show _ -> report(now());
        case LayoutRequest.Change asked ->
            asked.apply() ? change(now -> planned(now, asked), question) : plan(asked);
        case LayoutRequest.Maintenance asked -> change(now -> maintained(now, asked), question);
      };
    } catch (Refusal refusal) {
      return LayoutReport.refused(Reason.of(refusal));
    } catch (CompletionException failed) {
      return LayoutReport.refused(
          "the region's leader has not confirmed the change: " + Reason.of(failed));
    }
  }

  /** Why a node must not leave, if so. */
  Optional<String> objectionToLeaving(String nodeId) {
    if (region.stored().scopes().isEmpty()
        || region.members().stream()
            .noneMatch(
                node -> node.nodeId().equals(nodeId) && node.state() == Member.State.ACTIVE)) {
      return Optional.empty();
    }
    var now = now();
    Draft then;
    try {
      then = now.without(nodeId).planned(planning);
    } catch (Refusal unplannable) {
      // A node that has never answered must not keep others, or itself, from leaving.
      return Optional.empty();
    }
    return then.codeRefusal()
        .filter(_ -> now.codeRefusal().isEmpty())
        .map(
            reason ->
                "without this node, "
                    + reason
                    + ": first choose another code with coffer layout apply")
        .or(
            () ->
                then.roomRefusal(now)
                    .or(() -> then.redundancyRefusal(now, minRedundancy))
                    .map(
                        reason -> "without this node, " + reason + ": first add a node or drives"));
  }

  /**
   * Why a node must not shrink to this capacity, if so.
   *
   * @param fullDrives how many of the drives that stay are full
   */
  Optional<String> objectionToShrinking(Member node, NodeCapacity less, int fullDrives) {
    // The drives have their own refusal for the last one.
    if (less.workingDrives() == 0) {
      return Optional.empty();
    }
    var now = now();
    var answers = new HashMap<>(now.answers());
    answers.put(node.nodeId(), less);
    try {
      var then = Draft.of(now.members(), now.rows(), answers).planned(planning);
      return then.redundancyRefusal(now, minRedundancy)
          .map(reason -> reason + ": first add a drive or lower that setting")
          .or(
              () ->
                  DrainFit.objection(
                      now,
                      then,
                      node,
                      less,
                      fullDrives,
                      scope -> region.bytes(scope, answers.keySet())));
    } catch (Refusal unplannable) {
      return DrainFit.onNode(less);
    }
  }

  private Draft now() {
    var members = region.members();
    var answers = region.capacities();
    return Draft.of(members, region.stored(), answers);
  }

  private LayoutReport report(Draft now) {
    return report(now, now);
  }

  private LayoutReport report(Draft now, Draft then) {
    return Comparison.of(
        now, then, planning, scope -> region.bytes(scope, now.answers().keySet()), clock.instant());
  }

  private LayoutReport plan(LayoutRequest.Change asked) {
    requireMembers();
    var now = now();
    return report(now, planned(now, asked));
  }

  private Draft planned(Draft now, LayoutRequest.Change asked) {
    if (asked.apply() && (!asked.without().isEmpty() || !asked.added().isEmpty())) {
      throw new Refusal("nodes are added by joining them, and removed by coffer decommission");
    }
    var then = now;
    if (asked.code() != null || planning.coding(now.rows()).isEmpty()) {
      then = then.with(coding(Objects.requireNonNullElse(asked.code(), "off")));
    }
    for (var node : asked.added()) {
      then = then.with(node);
    }
    for (var node : asked.without()) {
      then = then.without(node);
    }
    then = then.planned(planning);
    var refusal =
        then.codeRefusal().filter(_ -> asked.code() != null || now.codeRefusal().isEmpty());
    if (refusal.isEmpty()) {
      refusal = then.roomRefusal(now);
    }
    if (refusal.isEmpty()) {
      refusal = then.redundancyRefusal(now, minRedundancy);
    }
    if (refusal.isPresent()) {
      throw new Refusal(refusal.get());
    }
    return then;
  }

  private static Coding coding(String text) {
    try {
      return Coding.parse(text);
    } catch (IllegalArgumentException invalid) {
      throw new Refusal("--code " + text + ": " + Reason.of(invalid));
    }
  }

  private Draft maintained(Draft now, LayoutRequest.Maintenance asked) {
    if (planning.standalone()) {
      throw new Refusal(
          "a standalone node needs no maintenance mode: no other node rebuilds its data");
    }
    var ends = new HashMap<>(now.rows().basis().maintenance());
    var key =
        asked.node() == null
            ? LayoutBasis.ALL_NODES
            : Draft.find(now.members(), asked.node()).nodeId();
    var time = clock.instant();
    ends.values().removeIf(end -> !end.isAfter(time));
    if (asked.seconds() > 0) {
      ends.put(key, time.plusSeconds(asked.seconds()).truncatedTo(ChronoUnit.SECONDS));
    } else if (asked.node() == null) {
      ends.clear();
    } else if (ends.remove(key) == null && ends.containsKey(LayoutBasis.ALL_NODES)) {
      throw new Refusal("maintenance is on for all nodes, and ends for all with --all");
    }
    return new Draft(
        now.members(), now.rows().with(now.rows().basis().withMaintenance(ends)), now.answers());
  }

  private LayoutReport change(UnaryOperator<Draft> change, LayoutRequest question) {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      region.catchUp();
      requireMembers();
      var members = region.members();
      var answers = region.capacities();
      var stored = region.stored();
      var now = Draft.of(members, stored, answers);
      var then = change.apply(now);
      // Counted first, since repair begins to move at once.
      var report = report(now, then);
      // Capacities are stored only with the layouts that were planned from them.
      var rows =
          question instanceof LayoutRequest.Change
              ? then.rows()
              : then.rows().with(then.rows().basis().withCapacities(stored.basis().capacities()));
      if (rows.equals(stored) || region.store(members, stored, rows)) {
        LOG.info("an operator has asked for {}", question);
        return report;
      }
    }
    throw new Refusal("the members or the layout keep changing: try again");
  }

  private void requireMembers() {
    if (!region.knowsMembers()) {
      throw new Refusal("this node does not know the members of its cluster yet: try again");
    }
  }
}
