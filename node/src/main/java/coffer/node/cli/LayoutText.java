package coffer.node.cli;

import coffer.node.cluster.check.LayoutReport;
import coffer.node.cluster.report.Activity;
import coffer.node.cluster.status.ActivityText;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.tolerance.CanFail;
import coffer.node.peer.placement.Tolerance;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reports about layouts as text for a terminal. */
final class LayoutText {
  private static final String ROW = "%-24s %-8s %-7s %10s %10s %7s";
  private static final String FLOWS = " %10s %10s";

  private LayoutText() {}

  /** The stored layouts, and how far the data is from them. */
  static String show(LayoutReport report, ClusterStatus status) {
    return layouts(report, false, scope -> present(scope, status))
        + maintenance(report)
        + progress(report, status);
  }

  /** A plan, or one that has been applied. */
  static String change(LayoutReport report, boolean applied) {
    var text = layouts(report, report.changed(), LayoutText::planned);
    if (!report.changed()) {
      return text + "coffer: the layout " + (applied ? "is unchanged\n" : "would not change\n");
    }
    long known =
        report.scopes().stream()
            .mapToLong(scope -> Objects.requireNonNullElse(scope.moveBytes(), 0L))
            .sum();
    var unknown =
        report.scopes().stream()
            .filter(scope -> scope.moveBytes() == null)
            .map(scope -> scope.layout().scope())
            .toList();
    text +=
        "to move: "
            + ActivityText.size(known)
            + (unknown.isEmpty() ? "" : ", and an unknown amount in " + String.join(", ", unknown))
            + "\n";
    return text
        + (applied
            ? "coffer: applied; coffer layout show has the progress\n"
            : "coffer: this is a preview; nothing was changed\n");
  }

  private static String layouts(
      LayoutReport report, boolean flows, Function<LayoutReport.OfScope, String> survival) {
    var text = new StringBuilder();
    if (report.coding() == null) {
      text.append("no layout: blobs are kept as copies, and all nodes get the same share\n");
      text.append("coffer layout plan previews a layout, with --code auto also an erasure code\n");
    } else if (report.scopes().isEmpty()) {
      text.append("code setting: ").append(report.coding()).append('\n');
      text.append(
          report.nodes().size() == 1 && report.nodes().getFirst().drives() == 1
              ? "no layout: one drive holds one copy of each blob\n"
              : "no layout yet\n");
    } else {
      text.append("code setting: ").append(report.coding()).append('\n');
    }
    for (var scope : report.scopes()) {
      var region = report.scopes().getFirst();
      // The only zone has the region's nodes, and so its figures.
      if (scope.equals(region) || !scope.layout().nodes().equals(region.layout().nodes())) {
        text.append(scope(scope)).append(survival.apply(scope));
      }
    }
    text.append(ROW.formatted("NODE", "STATE", "DRIVES", "CAPACITY", "USED", "SHARE"));
    text.append(flows ? FLOWS.formatted("RECEIVES", "FREES") : "").append('\n');
    for (var node : report.nodes()) {
      text.append(
          ROW.formatted(
              node.name(),
              node.state(),
              node.workingDrives() == node.drives()
                  ? "" + node.drives()
                  : node.workingDrives() + " of " + node.drives(),
              ActivityText.size(node.capacityBytes()),
              ActivityText.size(node.usedBytes()),
              report.scopes().isEmpty()
                  ? "-"
                  : String.format(Locale.ROOT, "%.1f %%", 100 * node.share())));
      text.append(
              flows
                  ? FLOWS.formatted(
                      ActivityText.size(node.inBytes()), ActivityText.size(node.outBytes()))
                  : "")
          .append('\n');
    }
    return text.toString();
  }

  private static String scope(LayoutReport.OfScope scope) {
    var layout = scope.layout();
    // Less than a slot of each node is left over from rounding.
    boolean strands = scope.strandedBytes() > scope.usableBytes() * scope.rawPerByte() / 20;
    return String.format(
        Locale.ROOT,
        "%s: version %d, %s\n  usable    %s, at %.2f raw bytes per byte%s\n",
        layout.scope(),
        layout.version(),
        layout.redundancy(),
        ActivityText.size(scope.usableBytes()),
        scope.rawPerByte(),
        strands ? "; " + ActivityText.size(scope.strandedBytes()) + " cannot be used" : "");
  }

  /** What can fail now, beside the target. */
  private static String present(LayoutReport.OfScope scope, ClusterStatus status) {
    return status.canFail().scopes().stream()
        .filter(one -> one.scope().equals(scope.layout().scope()))
        .findAny()
        .map(LayoutText::present)
        .orElseGet(() -> planned(scope));
  }

  private static String present(CanFail.OfScope scope) {
    return (scope.freeBytes() == null
            ? ""
            : "  free      " + ActivityText.size(scope.freeBytes()) + "\n")
        + "  survives  %s%s\n  target    %s\n"
            .formatted(
                scope.now() == null ? "unknown" : loss(scope.now()),
                scope.limit() == null ? "" : " right now, because " + scope.limit(),
                loss(scope.target()));
  }

  private static String planned(LayoutReport.OfScope scope) {

    return "  survives  %s\n            once all blobs are in place%s\n"
        .formatted(
            loss(scope.survives().tolerance()),
            scope.layout().nodes().size() > 1 ? ", and while a majority of the voters runs" : "");
  }

  private static String loss(Tolerance tolerance) {
    return tolerance.equals(Tolerance.NONE) ? "no failure" : "the loss of " + tolerance.text();
  }

  static String maintenance(LayoutReport report) {
    return report.maintenance().stream()
        .map(
            one ->
                "maintenance of %s until %s\n"
                    .formatted(
                        Objects.requireNonNullElse(one.name(), "all nodes"),
                        Instant.ofEpochMilli(one.until())))
        .collect(Collectors.joining());
  }

  private static String progress(LayoutReport report, ClusterStatus status) {
    var text = new StringBuilder();
    for (var node : status.nodes()) {
      var name =
          report.nodes().stream()
              .filter(one -> one.id().equals(node.id()))
              .map(one -> " on " + one.name())
              .findFirst()
              .orElse("");
      node.activities().stream()
          .filter(
              work ->
                  List.of(Activity.Kind.MOVE.label(), Activity.Kind.REPAIR.label())
                      .contains(work.work()))
          .forEach(work -> text.append(ActivityText.of(work)).append(name).append('\n'));
    }
    status.conditions().stream()
        .filter(
            condition ->
                condition.name().matches("BLOBS_(?!QUARANTINED).*|LAYOUT_BEHIND|REBUILD_HELD_BACK"))
        .forEach(
            condition ->
                text.append(condition.name())
                    .append(": ")
                    .append(condition.summary())
                    .append('\n'));
    return text.isEmpty() && !report.scopes().isEmpty()
        ? "all blobs are in their places\n"
        : text.toString();
  }
}
