package coffer.node.cluster.census;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class SlowCountTest extends CountedCluster {
  @Test
  @Timeout(60)
  void fewBlobsAreCountedWithoutTheDigestsOfASlowNode() throws InterruptedException {
    var ids = Stream.generate(this::id).limit(100).toList();
    add(ids, members);
    ids.forEach(id -> targets(id).forEach(node -> at(node).held.add(id)));
    var starting = targets(ids.getFirst()).getFirst();
    slow.add(starting);
    at(starting).held.remove(ids.getFirst());
    assertEquals(1, count().in(Holding.State.DEGRADED));
  }
}
