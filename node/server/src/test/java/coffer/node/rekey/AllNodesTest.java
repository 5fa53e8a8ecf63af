package coffer.node.rekey;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.admin.AdminException;
import coffer.admin.AdminNode;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.peer.placement.GroupDirectory.Group;
import coffer.node.peer.placement.Scope;
import coffer.node.rekey.NodeSteps.Standing;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class AllNodesTest {
  private static final GroupDirectory DIRECTORY =
      new GroupDirectory(
          List.of(
              new Group("region", new Scope.Region(), Set.of("storage", "index")),
              new Group("objects", new Scope.Region(), Set.of("index"))));

  private final Map<AdminNode, Standing> standings = new LinkedHashMap<>();

  private AdminNode node(String id, String... groups) {
    var node = new AdminNode(id, "zone", "", "");
    standings.put(node, new Standing("", false, List.of(groups), 0));
    return node;
  }

  @Test
  void groupIsReadOnTheFirstNodeThatHasIt() {
    var storage = node("storage", "region");
    var index = node("index", "region", "objects");
    assertEquals(
        Map.of("region", storage, "objects", index), AllNodes.replicas(DIRECTORY, standings));
  }

  @Test
  void replicaThatIsBeingFilledIsNotRead() {
    var replicas = List.of("region", "objects");
    var filling = node("storage", NodeSteps.whole(replicas, _ -> false).toArray(String[]::new));
    var index = node("index", NodeSteps.whole(replicas, _ -> true).toArray(String[]::new));
    assertEquals(
        Map.of("region", filling, "objects", index), AllNodes.replicas(DIRECTORY, standings));
  }

  @Test
  void groupThatNoNodeHasDoesNotPassForEmpty() {
    node("storage", "region");
    var refused = assertThrows(AdminException.class, () -> AllNodes.replicas(DIRECTORY, standings));
    assertTrue(String.valueOf(refused.getMessage()).contains("index group objects"));
  }
}
