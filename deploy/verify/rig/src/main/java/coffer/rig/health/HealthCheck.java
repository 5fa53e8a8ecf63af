package coffer.rig.health;

import coffer.lab.cluster.NodeId;
import coffer.rig.check.Finding;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The check that nodes report their health truthfully. A report is false if it agrees with the
 * truth at no moment from its {@linkplain Falsehood.Sort tolerance} before the question to the
 * answer.
 */
final class HealthCheck {
  static final String NAME = "reported health agrees with processes and disks";

  private final NavigableMap<Long, Truth> truths = new TreeMap<>();
  private final Map<NodeId, NavigableMap<Long, HealthReport>> byNode = new HashMap<>();

  private HealthCheck(List<Truth> truths, List<HealthReport> reports) {
    truths.forEach(truth -> this.truths.put(truth.at(), truth));
    for (var report : reports) {
      byNode.computeIfAbsent(report.node(), any -> new TreeMap<>()).put(report.asked(), report);
    }
  }

  /** Returns one offence for each way in which reports were false, with the first such report. */
  static Finding check(List<Truth> truths, List<HealthReport> reports) {
    if (truths.isEmpty() || reports.isEmpty()) {
      return new Finding(NAME, Finding.Status.UNKNOWN, "no node reported", List.of());
    }
    var check = new HealthCheck(truths, reports);
    var offences = new ArrayList<String>();
    for (var falsehood : Falsehood.values()) {
      var wrong = reports.stream().filter(report -> check.has(report, falsehood)).toList();
      if (!wrong.isEmpty()) {
        offences.add(
            "%s, in %d reports; the first:\n    %s\n    %s"
                .formatted(
                    falsehood.text(), wrong.size(), wrong.getFirst(), check.at(wrong.getFirst())));
      }
    }
    return Finding.of(NAME, check.summary(reports), offences);
  }

  private boolean has(HealthReport report, Falsehood falsehood) {
    long from = report.asked() - falsehood.sort().tolerance().toNanos();
    var first = truths.floorKey(from);
    var last = truths.ceilingKey(report.answered());
    if (first == null || last == null) {
      return false;
    }
    var truth = truths.subMap(first, true, last, true).values();
    return truth.stream().allMatch(moment -> falsehood.isIn(report, moment))
        && (falsehood.sort() != Falsehood.Sort.FALSE_ALARM || repeated(report, falsehood, from));
  }

  /** Whether all of the node's reports since that time have the same fault. */
  private boolean repeated(HealthReport report, Falsehood falsehood, long since) {
    var reports = byNode.getOrDefault(report.node(), new TreeMap<>());
    var first = reports.floorKey(since);
    var truth = truthAt(report);
    return first != null
        && reports.subMap(first, report.asked()).values().stream()
            .allMatch(earlier -> falsehood.isIn(earlier, truth));
  }

  private Truth truthAt(HealthReport report) {
    var before = truths.floorEntry(report.asked());
    return (before == null ? truths.firstEntry() : before).getValue();
  }

  private String at(HealthReport report) {
    var truth = truthAt(report);
    return "in truth: away %s, full %s; of %d known blobs %d lack a copy, %d have none that is live"
        .formatted(
            truth.awayFrom(report.node()),
            truth.full(),
            truth.witnesses().size(),
            truth.lackingCopies(),
            truth.unreadable());
  }

  private String summary(List<HealthReport> reports) {
    var lacking = reports.stream().filter(report -> truthAt(report).lackingCopies() > 0).toList();
    return "%d reports, %d while blobs lacked copies, %d of these without numbers"
        .formatted(
            reports.size(),
            lacking.size(),
            lacking.stream().filter(report -> !report.countsAreKnown()).count());
  }
}
