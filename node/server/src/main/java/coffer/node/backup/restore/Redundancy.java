package coffer.node.backup.restore;

import coffer.node.backup.NodeConnection;
import coffer.node.backup.format.BlobIds;
import coffer.node.backup.service.NodeCall;
import coffer.node.runtime.scratch.Scratch;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The question whether restored blobs have all their copies or shards. A write succeeds with fewer,
 * while a node or a drive is down.
 */
record Redundancy(NodeConnection node, Scratch scratch) {
  /** The pieces beyond a write's quorum arrive a little later. */
  private static final List<Duration> PAUSES =
      List.of(Duration.ofMillis(250), Duration.ofSeconds(2));

  /**
   * Those of the blobs that fill all their slots.
   *
   * @param ids gives the id that a blob has on the nodes
   */
  BlobIds whole(String group, BlobIds blobs, UnaryOperator<String> ids) throws IOException {
    var whole = new BlobIds(scratch);
    var asked = new ArrayList<String>();
    var left = new long[] {blobs.size()};
    blobs.forEach(
        (blob, storedBytes) -> {
          asked.add(blob);
          if (--left[0] == 0 || asked.size() == NodeCall.CHUNKS_MAX) {
            var found = node.call(new NodeCall.FindBlobs(group, asked.stream().map(ids).toList()));
            for (int at = 0; at < asked.size(); at++) {
              if (found[at] == 1) {
                whole.add(asked.get(at));
              }
            }
            asked.clear();
          }
        });
    return whole;
  }

  /** Number of the blobs that lack a piece, after a short wait if any does. */
  long lacking(String group, BlobIds blobs, UnaryOperator<String> ids) throws IOException {
    var left = blobs.without(whole(group, blobs, ids));
    for (var pause : PAUSES) {
      if (left.size() > 0) {
        sleep(pause);
        left = left.without(whole(group, left, ids));
      }
    }
    return left.size();
  }

  private static void sleep(Duration pause) throws IOException {
    try {
      Thread.sleep(pause);
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", stopping);
    }
  }
}
