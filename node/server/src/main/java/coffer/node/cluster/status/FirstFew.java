package coffer.node.cluster.status;

import coffer.node.peer.Member;
import java.util.List;
import java.util.stream.Collectors;

/** The first few names of a list, for the summary of a condition. */
final class FirstFew {
  private static final int NAMES_MAX = 5;

  private FirstFew() {}

  /** Sorts the names, so that all nodes give the same summary. */
  static String of(List<String> names) {
    return inOrder(names.stream().sorted().toList());
  }

  static String inOrder(List<String> names) {
    var shown = names.stream().limit(NAMES_MAX).collect(Collectors.joining(", "));
    return names.size() > NAMES_MAX
        ? shown + " and " + (names.size() - NAMES_MAX) + " more"
        : shown;
  }

  static String nodes(List<Member> nodes) {
    return of(nodes.stream().map(Member::label).toList());
  }
}
