package coffer.node.cluster.status;

import coffer.kms.envelope.Hkdf;
import coffer.node.config.SharedSettings;
import coffer.node.peer.Member;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A node's {@link SharedSettings} as HMACs under a key from the root key, so that nobody without
 * that key can test a guess of a secret. Only nodes exchange them; the status shows names. Pure.
 *
 * @param keyId tells which digests can be compared while the root key is being rotated
 */
public record SettingDigests(String keyId, Map<String, String> byName) {
  private static final int DIGEST_BYTES = 8;

  public SettingDigests {
    byName = Map.copyOf(byName);
  }

  public static SettingDigests of(Map<String, String> values, byte[] key) {
    var digests = new HashMap<>(values);
    digests.replaceAll((name, value) -> hmac(key, name + "=" + value));
    return new SettingDigests(hmac(key, ""), digests);
  }

  private static String hmac(byte[] key, String text) {
    var code = Hkdf.extract(key, text.getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().formatHex(code, 0, DIGEST_BYTES);
  }

  /** Nodes that are still starting are not compared. */
  static Stream<Condition> conditions(Reports reports) {
    var byKey = new HashMap<String, Map<Member, SettingDigests>>();
    var names = new TreeSet<String>();
    for (var node : reports.members()) {
      var digests = reports.peerView(node).map(PeerView::settings).orElse(null);
      if (digests != null) {
        byKey.computeIfAbsent(digests.keyId, _ -> new HashMap<>()).put(node, digests);
        names.addAll(digests.byName.keySet());
      }
    }
    var conflicts = new ArrayList<String>();
    var differences = new ArrayList<String>();
    for (var name : names) {
      var nodes = byKey.values().stream().flatMap(group -> outliers(name, group)).toList();
      if (!nodes.isEmpty()) {
        (SharedSettings.ESSENTIAL.contains(name) ? conflicts : differences)
            .add(name + " (on " + Reports.names(nodes) + ")");
      }
    }
    return Stream.concat(
        ConditionKind.SETTINGS_CONFLICT.of(
            conflicts.size(),
            "Not all nodes can read the same objects, since they differ in %s."
                .formatted(Reports.few(conflicts))),
        ConditionKind.SETTINGS_DIFFER.of(
            differences.size(), "The nodes differ in " + Reports.few(differences) + "."));
  }

  /** The nodes whose value is not that of a majority. */
  private static Stream<Member> outliers(String name, Map<Member, SettingDigests> nodes) {
    var byValue = new HashMap<String, List<Member>>();
    nodes.forEach(
        (node, digests) ->
            byValue
                .computeIfAbsent(digests.byName.getOrDefault(name, ""), _ -> new ArrayList<>())
                .add(node));
    return byValue.values().stream()
        .filter(alike -> 2 * alike.size() <= nodes.size())
        .flatMap(List::stream);
  }
}
