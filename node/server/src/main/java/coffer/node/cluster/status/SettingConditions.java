package coffer.node.cluster.status;

import coffer.node.cluster.report.PeerView;
import coffer.node.cluster.report.Reports;
import coffer.node.cluster.report.SettingDigests;
import coffer.node.config.SharedSettings;
import coffer.node.peer.Member;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The conditions of settings that should be the same on all nodes. Pure. */
final class SettingConditions {
  private SettingConditions() {}

  /** Nodes that are still starting are not compared. */
  static Stream<HealthCondition> of(Reports reports) {
    var byKey = new HashMap<String, Map<Member, SettingDigests>>();
    var names = new TreeSet<String>();
    for (var node : reports.members()) {
      var digests = reports.peerView(node).map(PeerView::settings).orElse(null);
      if (digests != null) {
        byKey.computeIfAbsent(digests.keyId(), _ -> new HashMap<>()).put(node, digests);
        names.addAll(digests.byName().keySet());
      }
    }
    var conflicts = new ArrayList<String>();
    var differences = new ArrayList<String>();
    for (var name : names) {
      var nodes = byKey.values().stream().flatMap(group -> outliers(name, group)).toList();
      if (!nodes.isEmpty()) {
        (SharedSettings.ESSENTIAL.contains(name) ? conflicts : differences)
            .add(name + " (on " + FirstFew.nodes(nodes) + ")");
      }
    }
    return Stream.concat(
        ConditionKind.SETTINGS_CONFLICT.of(
            conflicts.size(),
            "Not all nodes can read the same objects, since they differ in %s."
                .formatted(FirstFew.of(conflicts))),
        ConditionKind.SETTINGS_DIFFER.of(
            differences.size(), "The nodes differ in " + FirstFew.of(differences) + "."));
  }

  /** The nodes whose value is not that of a majority. */
  private static Stream<Member> outliers(String name, Map<Member, SettingDigests> nodes) {
    var byValue = new HashMap<String, List<Member>>();
    nodes.forEach(
        (node, digests) ->
            byValue
                .computeIfAbsent(digests.byName().getOrDefault(name, ""), _ -> new ArrayList<>())
                .add(node));
    return byValue.values().stream()
        .filter(alike -> 2 * alike.size() <= nodes.size())
        .flatMap(List::stream);
  }
}
