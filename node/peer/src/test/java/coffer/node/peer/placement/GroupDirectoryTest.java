package coffer.node.peer.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.peer.Member;
import coffer.node.peer.placement.GroupDirectory.Group;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class GroupDirectoryTest {
  private static final List<Member> NODES =
      List.of(member("n1", "b"), member("n2", "a"), member("n3", "b"));
  private static final Group REGION =
      new Group("region", new Scope.Region(), Set.of("n1", "n2", "n3"));
  private static final Group A = new Group("zone/a", new Scope.Zone("a"), Set.of("n2"));
  private static final Group B = new Group("zone/b", new Scope.Zone("b"), Set.of("n1", "n3"));

  private static Member member(String id, String zone) {
    return new Member(id, zone, "h", 1, id, Member.State.ACTIVE, "");
  }

  @Test
  void eachScopeHasOneGroupOnAllItsNodes() {
    assertEquals(List.of(REGION, A, B), GroupDirectory.of(NODES).groups());
  }

  @Test
  void nameThatDoesNotTellItsScopeIsNotGuessed() {
    var directory = new GroupDirectory(List.of(REGION, B));
    assertEquals(List.of(REGION.scope(), B.scope()), directory.scopes());
    assertEquals(B.scope(), directory.scopeOf("zone/b"));
    assertThrows(IllegalStateException.class, () -> directory.scopeOf("shard-7"));
  }

  @Test
  void blobsFollowTheScopeAndRowsTheHolders() {
    var objects = new Group("objects", new Scope.Region(), Set.of("n1"));
    var directory = new GroupDirectory(List.of(REGION, A, B, objects));
    assertEquals(List.of(REGION, A, objects), directory.placingOn(NODES.get(1)));
    assertEquals(List.of(REGION, objects), directory.in(new Scope.Region()));
    assertEquals(NODES.subList(0, 1), directory.holders("objects", NODES));
    assertEquals(List.of(), directory.holders("zone/c", NODES));
  }
}
