package coffer.node.planner;

import coffer.node.peer.placement.Code;
import coffer.node.peer.placement.Placement;
import coffer.node.planner.Domains.Kind;
import coffer.node.planner.Topology.Node;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What a table must provide for each partition.
 *
 * @param width number of slots
 * @param needed how many of them give a blob back; they come first
 * @param domainMax the promise: no zone or node has more slots than this
 */
record Shape(int width, int needed, int domainMax) {

  static Shape ofShards(Domains domains, Code code) {
    int domainMax = domains.kind() == Kind.DRIVE ? code.width() : code.parity();
    return new Shape(code.width(), code.data(), domainMax);
  }

  /** On a single node, copies survive as many drives as its shards do, or would. */
  static Shape ofCopies(Domains domains, Optional<Code> code) {
    var drives = domains.each(Node::stayingDrives);
    int wanted =
        domains.kind() == Kind.DRIVE
            ? code.or(() -> Codes.automatic(domains)).map(Code::parity).orElse(1) + 1
            : Placement.COPIES;
    int width = Math.min(wanted, IntStream.of(drives).sum());
    return new Shape(width, 1, domains.lowestLimit(drives, width));
  }

  /** How many slots the drives that work now can take without breaking the promise. */
  int placeable(Domains domains) {
    return Math.min(width, domains.fit(domains.each(Node::usableDrives), domainMax));
  }
}
