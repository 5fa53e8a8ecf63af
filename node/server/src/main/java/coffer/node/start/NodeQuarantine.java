package coffer.node.start;

import coffer.node.config.NodeConfiguration;
import coffer.node.index.GroupBlobLists;
import coffer.node.index.IndexNode;
import coffer.node.runtime.clock.SteadyClock;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.quarantine.KeptQuarantine;
import coffer.worker.Workers;
import java.time.Clock;
import java.util.Optional;

/** The start of a node's quarantine, standalone or in a cluster. */
final class NodeQuarantine {
  private NodeQuarantine() {}

  static KeptQuarantine start(
      NodeConfiguration settings, IndexNode index, LocalBlobs disk, Clock clock, Workers workers) {
    return new KeptQuarantine(
        settings.data(),
        disk,
        GroupBlobLists.forSweep(index),
        Optional.of(index.view()),
        settings.lifecycle().quarantine(),
        SteadyClock.from(clock),
        workers);
  }
}
