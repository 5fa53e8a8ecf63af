package coffer.node.start.event;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.start.event.NodePause.Finding;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NodePauseTest {
  /** The other nodes run from a copy (c) or their own folder (o), or are silent (s). */
  @ParameterizedTest
  @CsvSource({
    "'', STORE_IS_COPY",
    "cc, STORE_IS_COPY",
    "sc, STORE_IS_COPY",
    "co, NODE_HAS_MOVED",
    "so, NODE_HAS_MOVED",
    "ss, UNKNOWN"
  })
  void storeIsACopyUnlessANodeRunsFromItsOwnFolder(String others, Finding finding) {
    var answers =
        others.chars().mapToObj(one -> Optional.of(one == 'c').filter(_ -> one != 's')).toList();
    assertEquals(finding, Finding.of(answers));
  }
}
