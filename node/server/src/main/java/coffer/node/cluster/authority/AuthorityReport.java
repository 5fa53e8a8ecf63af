package coffer.node.cluster.authority;

import coffer.node.peer.tls.AuthorityInfo;
import coffer.node.peer.tls.AuthorityState;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the members have answered about their certificate authorities.
 *
 * @param complete whether every member has confirmed that it trusts the same single authority
 * @param fingerprint of the newest authority; empty if a standalone node has none
 * @param rootKey see {@link AuthorityInfo#rootKey}
 * @param usedByClients whether a node serves HTTPS with a certificate from the authority
 */
public record AuthorityReport(
    boolean complete, String fingerprint, String rootKey, boolean usedByClients, List<Node> nodes) {
  /**
   * The answer of one member.
   *
   * @param state null if it gave none, for the reason in {@code error}
   */
  public record Node(
      String name, @Nullable AuthorityState state, boolean usedByClients, @Nullable String error) {}

  static AuthorityReport of(List<Node> nodes) {
    var states = nodes.stream().flatMap(node -> Stream.ofNullable(node.state)).toList();
    var newest =
        states.stream()
            .map(AuthorityState::newest)
            .max(Comparator.comparingInt(AuthorityInfo::generation));
    return new AuthorityReport(
        states.size() == nodes.size()
            && states.stream()
                .allMatch(state -> state.other() == null && state.equals(states.getFirst())),
        newest.map(AuthorityInfo::fingerprint).orElse(""),
        newest.map(AuthorityInfo::rootKey).orElse(""),
        nodes.stream().anyMatch(Node::usedByClients),
        nodes);
  }
}
