package coffer.node.cluster.status;

import coffer.node.cluster.report.DriveReport;
import coffer.node.cluster.report.LevelStatus;
import coffer.node.cluster.report.OverloadReport;
import coffer.node.cluster.tolerance.CanFail;
import coffer.node.index.erasure.Erasures;
import coffer.node.peer.Member;
import coffer.node.runtime.Count;
import coffer.node.runtime.clock.DurationText;
import coffer.node.storage.drive.DriveStatus.State;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The status as text for a terminal. Its last line is the verdict. */
final class StatusText {
  private StatusText() {}

  static String of(ClusterStatus status) {
    var text = new StringBuilder("cluster " + status.cluster() + "\n");
    var places = new HashMap<String, String>();
    for (var node : status.nodes()) {
      var place = Member.label(node.zone(), node.id());
      places.put(node.id(), place);
      text.append("  node %-22s %-9s %-7s %s".formatted(place, state(node), node.url(), node.id()));
      text.append(blobs(node));
      text.append(scrub(node)).append(clock(node)).append(seal(node)).append('\n');
      if (node.overload() != null) {
        text.append("    overloaded: ").append(overload(node.overload())).append('\n');
      }
      if (node.drives().size() > 1) {
        node.drives().forEach(drive -> text.append(drive(drive)));
      }
      node.activities()
          .forEach(work -> text.append("    ").append(ActivityText.of(work)).append('\n'));
    }
    for (var group : status.groups()) {
      text.append("  group %-21s".formatted(group.name()));
      text.append(
          group.leader().isEmpty()
              ? " no leader"
              : " leader " + places.getOrDefault(group.leader(), group.leader()));
      text.append(", voters ");
      text.append(
          group.voters().stream()
              .map(id -> places.getOrDefault(id, id))
              .collect(Collectors.joining(" ")));
      text.append(", ").append(Count.of(group.listeners().size(), "listener")).append('\n');
    }
    text.append(status.layout().text());
    if (status.erasure() != null) {
      text.append(erasure(status.erasure()));
    }
    status.backlogs().forEach(backlog -> text.append(backlog.text()));
    text.append(level(status.featureLevel(), places)).append(totals(status));
    if (status.lastBackup() != null) {
      var began = Instant.ofEpochSecond(status.lastBackup().millis() / 1000);
      text.append("  last complete backup: ").append(began).append('\n');
    }
    text.append(tolerance(status.canFail()));
    for (var condition : status.conditions()) {
      text.append("%-7s %s: ".formatted(condition.severity(), condition.name()));
      text.append(condition.summary()).append('\n');
      text.append("        ").append(condition.next()).append('\n');
    }
    return text.append(status.healthy() ? "healthy\n" : "NOT HEALTHY\n").toString();
  }

  private static String overload(OverloadReport load) {
    return "limited by %s, %d waiting, %d refused"
        .formatted(load.cause(), load.waiting(), load.refused());
  }

  private static String erasure(Erasures.Status erasure) {
    return "  erasure of deleted keys: %s (last requested %s)\n"
        .formatted(
            erasure.done() ? "done" : "pending",
            Instant.ofEpochMilli(erasure.requestedAt()).truncatedTo(ChronoUnit.SECONDS));
  }

  static String tolerance(CanFail canFail) {
    var now = canFail.now();
    var free = canFail.scopes().getFirst().freeBytes();
    return "  fault tolerance: %s (target: %s)%s\n"
            .formatted(
                now == null ? "unknown" : now.text(),
                canFail.target().text(),
                canFail.limit() == null ? "" : ", because " + canFail.limit())
        + (free == null ? "" : "  room for objects: " + ActivityText.size(free) + "\n");
  }

  private static String drive(DriveReport drive) {
    var line = "    drive %s %-9s %s".formatted(drive.id(), drive.state(), drive.name());
    if (drive.is(State.DRAINING)) {
      line += ", " + ActivityText.size(drive.storedBytes()) + " to move";
    } else if (!drive.outOfService() && !drive.leaving()) {
      line +=
          ", "
              + ActivityText.size(drive.freeBytes())
              + " free of "
              + ActivityText.size(drive.bytes());
    }
    return line + (drive.errors() == 0 ? "" : ", " + Count.of(drive.errors(), "I/O error")) + "\n";
  }

  private static String level(@Nullable LevelStatus level, Map<String, String> places) {
    if (level == null) {
      return "";
    }
    var line = "  feature level " + level.cluster();
    if (level.cluster() < level.release()) {
      var below = level.below().stream().map(id -> places.getOrDefault(id, id)).sorted().toList();
      line += " of " + level.release();
      line += below.isEmpty() ? "" : ", held back by " + String.join(" ", below);
    }
    return line + "\n";
  }

  private static String totals(ClusterStatus status) {
    var line = "  blobs with too few copies or shards: ";
    var blobs = status.blobs();
    long under = status.underReplicated() - Objects.requireNonNullElse(blobs.moving(), 0L);
    var total = blobs.lost() != null ? "" + under : under == 0 ? "unknown" : under + " or more";
    return line
        + total
        + "\n  degraded: %s, unavailable: %s, lost: %s"
            .formatted(known(blobs.degraded()), known(blobs.unavailable()), known(blobs.lost()))
        + "\n";
  }

  private static String known(@Nullable Long count) {
    return count == null ? "unknown" : count.toString();
  }

  private static String blobs(ClusterStatus.Node node) {
    var text = new StringBuilder();
    if (node.missingRuns() > 0) {
      text.append(", ").append(pieces(node.missingRuns())).append(" missing");
    }
    if (node.healedRuns() > 0) {
      text.append(", ").append(pieces(node.healedRuns())).append(" repaired");
    }
    if (node.unmovedRuns() > 0) {
      text.append(", ").append(pieces(node.unmovedRuns())).append(" to move away");
    }
    return text.toString();
  }

  private static String pieces(long number) {
    return Count.of(number, "copy or shard", "copies or shards");
  }

  private static String scrub(ClusterStatus.Node node) {
    return node.scrubbedAt() == 0 ? "" : ", last scrub " + Instant.ofEpochMilli(node.scrubbedAt());
  }

  private static String clock(ClusterStatus.Node node) {
    if (!node.expiryPaused()) {
      return "";
    }
    long ahead = node.clockAheadSeconds();
    return ", clock %s %s the trusted clock: expiry paused"
        .formatted(DurationText.text(Math.abs(ahead) * 1000), ahead < 0 ? "behind" : "ahead of");
  }

  private static String seal(ClusterStatus.Node node) {
    return node.sealLost() ? ", the key that seals its root key is unreachable" : "";
  }

  private static String state(ClusterStatus.Node node) {
    if (!node.alive()) {
      return "down";
    }
    if (node.slow()) {
      return "slow";
    }
    return node.state().equals("ACTIVE") ? "up" : node.state().toLowerCase(Locale.ROOT);
  }
}
