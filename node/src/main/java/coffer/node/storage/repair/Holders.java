package coffer.node.storage.repair;

import coffer.node.peer.Member;
import coffer.node.storage.BlobStore;
import coffer.node.storage.replica.ChunkCalls;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** The search for the nodes that hold blobs, with one call to each for a page of them. Blocks. */
final class Holders {
  /** The most blobs in one search. */
  static final int PAGE = 512;

  private final ChunkCalls calls;

  /**
   * A blob to be copied.
   *
   * @param storedBytes its length; 0 if unknown
   * @param sources other nodes, the best first
   */
  record Wanted(String blobId, long storedBytes, List<Member> sources) {}

  /**
   * A blob with the nodes that have a complete copy, the best first.
   *
   * @param bytes its length; if that is unknown, the least that it can be
   * @param allAnswered whether no other node can have it
   */
  record Located(
      String blobId, long bytes, int chunks, List<Member> holders, boolean allAnswered) {}

  Holders(ChunkCalls calls) {
    this.calls = calls;
  }

  /** Where the blobs are, those with the fewest copies first. */
  List<Located> locate(List<Wanted> page) {
    var answers = new HashMap<String, Map<String, Integer>>();
    ask(page, calls::usable, answers);
    // A node that hangs would delay every page, so it is asked only for what nobody else has.
    var rare = page.stream().filter(blob -> located(blob, answers).holders().isEmpty()).toList();
    ask(rare, node -> !answers.containsKey(node.nodeId()), answers);
    return page.stream()
        .map(blob -> located(blob, answers))
        .sorted(Comparator.comparingInt(blob -> blob.holders().size()))
        .toList();
  }

  /**
   * @param answers gets, by node, the numbers of chunks by blob; none from a node that is silent
   */
  private void ask(
      List<Wanted> blobs, Predicate<Member> whom, Map<String, Map<String, Integer>> answers) {
    var questions = new HashMap<Member, List<String>>();
    for (var blob : blobs) {
      for (var source : blob.sources()) {
        questions.computeIfAbsent(source, node -> new ArrayList<>()).add(blob.blobId());
      }
    }
    questions.keySet().removeIf(whom.negate());
    var asked = new HashMap<Member, CompletableFuture<int[]>>();
    questions.forEach((node, ids) -> asked.put(node, calls.held(node, ids).toCompletableFuture()));
    asked.forEach(
        (node, answer) -> {
          var held = answer.exceptionally(silent -> new int[0]).join();
          var ids = questions.getOrDefault(node, List.of());
          var chunks = answers.computeIfAbsent(node.nodeId(), id -> new HashMap<>());
          for (int at = 0; at < held.length; at++) {
            chunks.put(ids.get(at), held[at]);
          }
        });
  }

  private static Located located(Wanted blob, Map<String, Map<String, Integer>> answers) {
    var holders = new ArrayList<Member>();
    int chunks = 0;
    boolean all = true;
    for (var source : blob.sources()) {
      int held = answers.getOrDefault(source.nodeId(), Map.of()).getOrDefault(blob.blobId(), -1);
      all &= held >= 0;
      if (held > 0 && (chunks == 0 || chunks == held)) {
        holders.add(source);
        chunks = held;
      }
    }
    long bytes = Math.max(blob.storedBytes(), (chunks - 1L) * BlobStore.CHUNK_BYTES);
    return new Located(blob.blobId(), bytes, chunks, List.copyOf(holders), all);
  }
}
