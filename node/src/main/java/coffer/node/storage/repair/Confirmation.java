package coffer.node.storage.repair;

import coffer.node.peer.Member;
import coffer.node.peer.placement.Placement;
import coffer.node.storage.repair.Comparison.Blob;
import coffer.node.storage.replica.ChunkCalls;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;

/** The confirmation by other nodes that they hold the blobs that belong there. Blocks. */
final class Confirmation {
  private static final int BATCH = 4096;

  private final ChunkCalls calls;

  Confirmation(ChunkCalls calls) {
    this.calls = calls;
  }

  /**
   * The blobs that all of their target nodes hold completely; a node that does not answer confirms
   * none.
   */
  List<Blob> confirmed(List<Blob> blobs, List<Member> members) {
    var confirmed = new ArrayList<Blob>();
    for (int from = 0; from < blobs.size(); from += BATCH) {
      confirmed.addAll(batch(blobs.subList(from, Math.min(blobs.size(), from + BATCH)), members));
    }
    return confirmed;
  }

  private List<Blob> batch(List<Blob> blobs, List<Member> members) {
    var asked = new HashMap<String, List<Blob>>();
    var byId = new HashMap<String, Member>();
    for (var blob : blobs) {
      for (var target : Placement.targets(blob.scope(), blob.blobId(), members)) {
        byId.put(target.nodeId(), target);
        asked.computeIfAbsent(target.nodeId(), id -> new ArrayList<>()).add(blob);
      }
    }
    var lacking = new HashSet<Blob>();
    asked.forEach((id, its) -> lacking.addAll(lacking(byId, id, its)));
    return blobs.stream().filter(blob -> !lacking.contains(blob)).toList();
  }

  private Set<Blob> lacking(Map<String, Member> byId, String id, List<Blob> blobs) {
    int[] held;
    try {
      var ids = blobs.stream().map(Blob::blobId).toList();
      held = calls.held(Objects.requireNonNull(byId.get(id)), ids).toCompletableFuture().join();
    } catch (CompletionException unanswered) {
      return Set.copyOf(blobs);
    }
    var lacking = new HashSet<Blob>();
    for (int index = 0; index < held.length; index++) {
      if (held[index] == 0) {
        lacking.add(blobs.get(index));
      }
    }
    return lacking;
  }
}
