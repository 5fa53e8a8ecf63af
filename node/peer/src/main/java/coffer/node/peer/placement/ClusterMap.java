package coffer.node.peer.placement;

import coffer.node.peer.Member;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Everything that decides where blobs belong, at one moment. A scope without a layout has copies,
 * placed by the hash of {@link Placement}.
 *
 * @param members all nodes
 * @param out ids of the members whose data is rebuilt on the others, since they have stayed away
 * @param directory the groups whose rows name the blobs
 */
public record ClusterMap(
    List<Member> members, Set<String> out, Map<Scope, Layout> layouts, GroupDirectory directory) {
  public ClusterMap {
    members = List.copyOf(members);
    out = Set.copyOf(out);
    layouts = Map.copyOf(layouts);
  }

  /** The map of a cluster in which all nodes of a scope hold its only group. */
  public ClusterMap(List<Member> members, Set<String> out, Map<Scope, Layout> layouts) {
    this(members, out, layouts, GroupDirectory.of(members));
  }

  /** The map of a cluster without layouts. */
  public static ClusterMap hashed(List<Member> members) {
    return new ClusterMap(members, Set.of(), Map.of());
  }

  public Optional<Layout> layout(Scope scope) {
    return Optional.ofNullable(layouts.get(scope));
  }

  public Optional<Code> code(Scope scope) {
    return layout(scope).flatMap(Layout::code);
  }

  public Optional<Member> member(String nodeId) {
    return members.stream().filter(member -> member.nodeId().equals(nodeId)).findFirst();
  }

  /** The members as {@link Placement} is to see them: those that are out take no copies. */
  public List<Member> placing() {
    return out.isEmpty()
        ? members
        : members.stream()
            .map(node -> out.contains(node.nodeId()) ? node.in(Member.State.LEAVING) : node)
            .toList();
  }

  /** The slots that a blob should fill in the end: its shards by number, or its copies. */
  public List<Slot> slots(Scope scope, String blobId) {
    return layout(scope)
        .map(layout -> layout.slotsOf(blobId))
        .orElseGet(() -> byHash(scope, blobId));
  }

  /** The slots of a blob's copies, also of one that is to be coded later. */
  public List<Slot> copies(Scope scope, String blobId) {
    return layout(scope)
        .map(layout -> layout.copiesOf(blobId))
        .orElseGet(() -> byHash(scope, blobId));
  }

  /** The pieces of a blob that a node should hold, in the order of their texts. */
  public List<PieceId> piecesOf(String nodeId, Scope scope, String blobId) {
    return slots(scope, blobId).stream()
        .filter(slot -> slot.nodeId().equals(nodeId))
        .map(Slot::piece)
        .toList();
  }

  private List<Slot> byHash(Scope scope, String blobId) {
    var copy = new PieceId.Copy(blobId, 0);
    return Placement.targets(scope, blobId, placing()).stream()
        .map(node -> new Slot(copy, node.nodeId()))
        .toList();
  }
}
