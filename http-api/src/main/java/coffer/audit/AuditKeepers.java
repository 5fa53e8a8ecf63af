package coffer.audit;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The choice of the nodes that keep copies of audit logs. All nodes come to the same choice, and it
 * changes little when one joins or leaves. Pure.
 *
 * @param zones of all nodes, by node id
 */
public record AuditKeepers(Map<String, String> zones) {
  /** The node that copies a node's log, in another zone if there is one; none for a single node. */
  public Optional<String> of(String writer) {
    return ranked(writer)
        .filter(node -> !node.equals(writer))
        .min(Comparator.comparing(node -> Objects.equals(zones.get(node), zones.get(writer))));
  }

  /** The two nodes that keep a log whose original is gone. */
  public List<String> ofEnded(String log) {
    return ranked(log)
        .limit(1)
        .flatMap(one -> Stream.concat(Stream.of(one), of(one).stream()))
        .toList();
  }

  private Stream<String> ranked(String key) {
    return zones.keySet().stream()
        .map(
            node ->
                Map.entry(
                    UUID.nameUUIDFromBytes((key + node).getBytes(StandardCharsets.UTF_8)), node))
        .sorted(Map.Entry.comparingByKey())
        .map(Map.Entry::getValue);
  }
}
