package coffer.node.index.record;

import coffer.node.peer.Member;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Scope;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** All rows about layouts, as of one entry of the region's log. */
public record StoredLayouts(LayoutBasis basis, Map<Scope, ScopeLayout> scopes) {
  public static final StoredLayouts NONE = new StoredLayouts(LayoutBasis.NONE, Map.of());

  public StoredLayouts {
    scopes = Map.copyOf(scopes);
  }

  public Optional<ScopeLayout> of(Scope scope) {
    return Optional.ofNullable(scopes.get(scope));
  }

  public StoredLayouts with(LayoutBasis other) {
    return new StoredLayouts(other, scopes);
  }

  /** These with another layout for a scope, or none. */
  public StoredLayouts with(Scope scope, Optional<ScopeLayout> layout) {
    var changed = new HashMap<>(scopes);
    layout.ifPresentOrElse(one -> changed.put(scope, one), () -> changed.remove(scope));
    return new StoredLayouts(basis, changed);
  }

  /** The map of a cluster with these members. */
  public ClusterMap map(List<Member> members) {
    return map(members, GroupDirectory.of(members));
  }

  /** The same with groups that do not follow from the members. */
  public ClusterMap map(List<Member> members, GroupDirectory directory) {
    var layouts = new HashMap<Scope, Layout>();
    scopes.forEach((scope, layout) -> layouts.put(scope, layout.current()));
    var out = new HashSet<>(basis.out());
    out.retainAll(members.stream().map(Member::nodeId).collect(Collectors.toSet()));
    return new ClusterMap(members, out, layouts, directory);
  }
}
