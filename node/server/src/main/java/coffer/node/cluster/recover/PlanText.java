package coffer.node.cluster.recover;

import coffer.node.cluster.recover.RecoveryPlan.LostGroup;
import coffer.node.peer.Member;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.Scope;
import java.util.ArrayList;
import java.util.List;

/** A {@link RecoveryPlan} for a terminal. */
final class PlanText {
  private PlanText() {}

  /** What each node holds. */
  static List<String> holdings(RecoveryPlan plan) {
    var lines = new ArrayList<>(List.of("Nodes that answer:"));
    for (var survivor : plan.survivors()) {
      lines.add("  " + node(survivor.self()));
      for (var replica : survivor.replicas()) {
        var log = replica.log();
        boolean votes = survivor.votesIn(replica.group());
        lines.add(
            "    %-20s %-8s  log up to entry %d of term %d, applied up to %d"
                .formatted(
                    replica.group(),
                    replica.leads() ? "leader" : votes ? "voter" : "listener",
                    log.last().index(),
                    log.last().term(),
                    log.applied().index()));
      }
    }
    if (!plan.silent().isEmpty()) {
      lines.add("Nodes that do not answer:");
      plan.silent().forEach(member -> lines.add("  " + node(member)));
    }
    return lines;
  }

  /** What the recovery does, and what it may lose. */
  static List<String> consequences(RecoveryPlan plan, List<LayoutLoss> losses) {
    var lines = new ArrayList<>(List.of("", "The recovery will:"));
    for (var group : plan.lost()) {
      lines.add(
          "  form a new quorum of %s from %s, which restarts"
              .formatted(group.name(), name(group.source().self())));
    }
    plan.removed().forEach(member -> lines.add("  remove and fence " + name(member)));
    lines.add("What may be lost:");
    plan.lost()
        .forEach(group -> lines.add("  " + loss(group, plan.directory().scopeOf(group.name()))));
    for (var group : plan.gone()) {
      lines.add(
          "  ALL buckets of the group " + group.group() + ", since no survivor has its index");
    }
    for (var zone : plan.silentZones()) {
      if (plan.removed().stream().anyMatch(member -> member.zone().equals(zone))) {
        lines.add("  ALL directory buckets of " + zone + ", since none of its nodes answers");
      }
    }
    losses.forEach(loss -> lines.add("  " + loss.text()));
    lines.add(
        "  objects with no copy or too few shards on the survivors; coffer check lists them"
            + " afterwards");
    lines.add(
        "Copies and shards of a lost node return when a new node joins with its other drives, or"
            + " with the folder chunks of its data folder.");
    lines.add(
        "A fenced node never serves its index again. If the lost nodes can be started, do that");
    lines.add("instead. If they are still running and only unreachable, stop them first.");
    return lines;
  }

  /** Why nothing is recovered while no survivor has the rows of a group. */
  static String refusal(RecoveryPlan plan, Survivor.Chosen group) {
    var silent =
        plan.silent().stream()
            .filter(member -> group.holders().contains(member.nodeId()))
            .map(PlanText::name)
            .toList();
    return ("no survivor has the index of the group %s, and the blobs on the other nodes cannot be"
            + " read without it. %s: see \"Restore into a cluster\" in docs/operate/backup.md%s;"
            + " nothing was changed")
        .formatted(
            group.group(),
            silent.isEmpty()
                ? "Restore a backup into a new cluster"
                : "Start %s and run coffer recover again, or else restore a backup into a new cluster"
                    .formatted(String.join(" or ", silent)),
            plan.lost().isEmpty()
                ? ""
                : ". To give those buckets up and copy the others out, add --without-index-nodes");
  }

  /** The last words of a recovery that has formed its quorums. */
  static String outcome(RecoveryPlan plan) {
    if (!plan.gone().isEmpty()) {
      return "coffer: recovered without the index nodes. The cluster takes no new general purpose"
          + " buckets, and will not become healthy: copy the other buckets to a new one";
    }
    boolean indexNodes =
        plan.directory().find(GroupDirectory.OBJECTS).stream()
            .anyMatch(group -> plan.removed().stream().anyMatch(group::isHeldBy));
    return "coffer: recovered. Join nodes in place of the lost ones, with empty data folders and"
        + " any drives that are left of them. Then run "
        + (indexNodes ? "coffer index set and coffer check" : "coffer check");
  }

  private static String loss(LostGroup group, Scope scope) {
    if (group.empty()) {
      return "ALL directory buckets of " + group.name() + ", since no survivor has its index";
    }
    return "%s: acknowledged changes after entry %d, if there were any, to %s"
        .formatted(
            group.name(),
            group.source().log(group.name()).last().index(),
            group.name().equals(RecoveryPlan.REGION)
                ? "general purpose buckets, KMS keys, users and policies"
                : scope instanceof Scope.Zone
                    ? "its directory buckets"
                    : "its general purpose buckets");
  }

  private static String node(Member member) {
    return "%-20s %s:%d  %s".formatted(name(member), member.host(), member.port(), member.nodeId());
  }

  /** As {@code coffer status} names a node. */
  static String name(Member member) {
    return member.zone()
        + "/"
        + member.nodeId().substring(0, Math.min(8, member.nodeId().length()));
  }
}
