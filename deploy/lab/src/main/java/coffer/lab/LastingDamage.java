package coffer.lab;

import coffer.lab.cluster.LabJson;
import coffer.lab.cluster.MonitoringPage;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Set;

/**
 * Damage without another copy, as in a zone of one node. A cluster with it serves, but never calls
 * itself healthy again, so the lab does not wait for that.
 */
final class LastingDamage {
  private static final Set<String> LASTING = Set.of("BLOBS_LOST", "INDEX_DAMAGED");
  private static final String OF_LOST_BLOBS_TOO = "COPIES_DAMAGED";

  private LastingDamage() {}

  /** Whether each node answers, and reports such damage and nothing else that is wrong. */
  static boolean isAllThatIsWrong(List<URI> nodes) {
    try {
      for (var node : nodes) {
        if (!isAllIn(MonitoringPage.STATUS.read(node))) {
          return false;
        }
      }
      return true;
    } catch (IOException silent) {
      return false;
    }
  }

  static boolean isAllIn(String status) throws IOException {
    var names =
        LabJson.MAPPER
            .readTree(status)
            .path("conditions")
            .valueStream()
            .filter(condition -> !condition.path("severity").asText().equals("INFO"))
            .map(condition -> condition.path("name").asText())
            .filter(name -> !name.equals(OF_LOST_BLOBS_TOO))
            .toList();
    return !names.isEmpty() && LASTING.containsAll(names);
  }
}
