package coffer.node.cluster.status;

import coffer.node.peer.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A port of one running node that another running node cannot reach. Pure. */
record BrokenLink(Member from, Member to, PeerView.Port port, boolean lasting) {
  /** The broken links between the nodes that answer, by the report of each. */
  static List<BrokenLink> in(Reports reports) {
    var links = new ArrayList<BrokenLink>();
    for (var from : reports.members()) {
      for (var fault : reports.peerView(from).map(PeerView::faults).orElse(List.of())) {
        reports
            .map()
            .member(fault.link().nodeId())
            .filter(to -> reports.answers(to.nodeId()))
            .map(to -> new BrokenLink(from, to, fault.link().port(), fault.lasting()))
            .ifPresent(links::add);
      }
    }
    return links;
  }

  /** A slow node has a condition of its own, and its silence says nothing about the network. */
  static Stream<Condition> conditions(Reports reports) {
    var clauses =
        in(reports).stream()
            .filter(BrokenLink::lasting)
            .filter(
                link -> !reports.isSlow(link.from.nodeId()) && !reports.isSlow(link.to.nodeId()))
            .map(BrokenLink::text)
            .toList();
    return ConditionKind.LINKS_BROKEN.of(
        clauses.size(), "Running nodes cannot connect: " + Reports.few(clauses) + ".");
  }

  String text() {
    return "%s cannot reach port %d of %s".formatted(from.label(), port.of(to), to.label());
  }
}
