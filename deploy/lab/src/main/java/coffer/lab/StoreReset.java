package coffer.lab;

import coffer.lab.cluster.LocalCluster;
import coffer.lab.cluster.NodeControls;
import java.io.IOException;

/** The return of a healthy cluster to what its configuration declares. */
record StoreReset(LocalCluster cluster) {
  void run() throws IOException {
    var first = cluster.nodesByZone().nodes().getFirst();
    String buckets;
    try {
      everywhere("end-retention", "");
      buckets = cluster.controls().ask(first, "delete", "");
    } finally {
      everywhere(NodeControls.FOLLOW_CLOCK, "");
    }
    everywhere("forget", buckets);
    cluster.controls().ask(first, "declare", "");
    everywhere("catch-up", "");
  }

  private void everywhere(String step, String argument) throws IOException {
    for (var node : cluster.nodesByZone().nodes()) {
      cluster.controls().ask(node, step, argument);
    }
  }
}
