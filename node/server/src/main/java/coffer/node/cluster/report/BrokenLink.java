package coffer.node.cluster.report;

import coffer.node.peer.Member;
import java.util.ArrayList;
import java.util.List;

/** A port of one running node that another running node cannot reach. Pure. */
public record BrokenLink(Member from, Member to, PeerView.Port port, boolean lasting) {
  /** The broken links between the nodes that answer, by the report of each. */
  public static List<BrokenLink> in(Reports reports) {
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

  public String text() {
    return "%s cannot reach port %d of %s".formatted(from.label(), port.of(to), to.label());
  }
}
