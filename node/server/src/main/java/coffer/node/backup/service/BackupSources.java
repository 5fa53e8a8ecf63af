package coffer.node.backup.service;

import coffer.node.peer.Member;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.Slot;
import coffer.node.storage.piece.Pieces;
import coffer.node.storage.rebuild.Source;
import coffer.node.storage.search.Patience;
import coffer.node.storage.search.PieceSearch;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The pieces that a backup can read, or that a restore need not write again. A node that seems to
 * hang is taken to have none: each blob would wait for its timeout, and a command asks again for
 * what it did not get.
 */
record BackupSources(Pieces pieces, ClusterView view) {
  /** The answer to {@link NodeCall.FindBlobs}. Blocks. */
  byte[] find(Scope scope, List<String> blobs) throws IOException {
    var map = view.map();
    var slots =
        blobs.stream()
            .distinct()
            .collect(Collectors.toMap(blob -> blob, blob -> map.slots(scope, blob)));
    var search = search(map.members());
    ask(
        search,
        node ->
            blobs.stream().filter(blob -> Slot.isAnyOn(slots.getOrDefault(blob, List.of()), node)));
    var answer = new byte[blobs.size()];
    for (int at = 0; at < answer.length; at++) {
      var its = slots.getOrDefault(blobs.get(at), List.of());
      answer[at] = (byte) (fill(search.found(blobs.get(at)), its) ? 1 : 0);
    }
    return answer;
  }

  /**
   * The pieces of a blob, the nearest first. Blocks.
   *
   * @param everywhere whether to ask the other nodes even if all slots are filled
   */
  List<Source> of(Scope scope, String blob, boolean everywhere) throws IOException {
    var map = view.map();
    var slots = map.slots(scope, blob);
    var search = search(map.members());
    ask(search, node -> Stream.of(blob).filter(_ -> Slot.isAnyOn(slots, node)));
    if (everywhere || !fill(search.found(blob), slots)) {
      ask(search, node -> Stream.of(blob).filter(_ -> scope.contains(node)));
    }
    return search.found(blob).stream()
        .sorted(Comparator.comparing(Source::node, view.nearestFirst()))
        .toList();
  }

  private static boolean fill(List<Source> sources, List<Slot> slots) {
    return !slots.isEmpty() && sources.stream().map(Source::slot).toList().containsAll(slots);
  }

  /** The time limit is for this node's own drives, whose answers have none. */
  private PieceSearch<Source> search(List<Member> nodes) {
    long limit = BackupService.CALL.timeout().toMillis();
    return new PieceSearch<>(
        nodes.stream().filter(pieces::usable).toList(),
        (node, blobs) ->
            Source.on(node, blobs, pieces)
                .toCompletableFuture()
                .orTimeout(limit, TimeUnit.MILLISECONDS),
        Patience.ONCE,
        new HashSet<>());
  }

  private static void ask(PieceSearch<Source> search, Function<Member, Stream<String>> blobsFor)
      throws IOException {
    try {
      search.ask(blobsFor);
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new IOException("the node is shutting down", stopping);
    }
  }
}
