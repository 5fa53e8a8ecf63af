package coffer.node.cluster.census;

import coffer.cache.Caches;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.SuspectChunks;
import coffer.node.storage.repair.LocalCopies;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The blobs that reads, counts and checks on this node have found unreadable. The nodes that should
 * have such a blob are told, so that what a client runs into shows in the health.
 */
public final class ReadFindings implements SuspectChunks {
  private static final int BYTES_MAX = 2 << 20;

  private final Map<String, Integer> chunks =
      Caches.<String, Integer>ofBytes(BYTES_MAX, (blobId, _) -> blobId.length()).build().asMap();
  private final LocalCopies own;
  private final NodeCopies nodes;
  private final ClusterView view;

  public ReadFindings(LocalCopies own, NodeCopies nodes, ClusterView view) {
    this.own = own;
    this.nodes = nodes;
    this.view = view;
  }

  @Override
  public OptionalInt of(String blobId) {
    if (chunks.isEmpty() && own.damaged().isEmpty()) {
      return OptionalInt.empty();
    }
    var chunk = chunks.get(blobId);
    var here = own.damagedChunk(blobId);
    return chunk == null || (chunk == ALL && here.isPresent()) ? here : OptionalInt.of(chunk);
  }

  @Override
  public void unreadable(Scope scope, String blobId, int chunk) {

    chunks.put(blobId, chunk);
    var map = view.map();
    Stream.concat(map.slots(scope, blobId).stream(), map.copies(scope, blobId).stream())
        .distinct()
        .forEach(
            slot ->
                map.member(slot.nodeId())
                    .ifPresent(node -> nodes.doubt(node, scope, slot.piece().text())));
  }

  /** Reports a blob that its sound pieces do not make up. */
  public void withoutCopy(String blobId) {

    chunks.putIfAbsent(blobId, ALL);
  }

  @Override
  public void readable(String blobId) {
    chunks.remove(blobId);
    if (own.damaged().contains(blobId)) {
      own.recheck(blobId);
    }
  }
}
