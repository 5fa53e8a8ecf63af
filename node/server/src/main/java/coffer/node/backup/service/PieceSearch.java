package coffer.node.backup.service;

import coffer.node.peer.Member;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.Slot;
import coffer.node.storage.piece.Pieces;
import coffer.node.storage.rebuild.Source;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * The search for the pieces of blobs, on this node and on others. A node that does not answer has
 * none: each blob would wait for its timeout, and a command asks again for what it did not get.
 */
record PieceSearch(Pieces pieces, ClusterView view) {

  /** The answer to {@link NodeCall.FindBlobs}. Blocks. */
  byte[] find(Scope scope, List<String> blobs) throws IOException {
    var map = view.map();
    var slots = blobs.stream().map(blob -> map.slots(scope, blob)).toList();
    var questions = new HashMap<Member, List<String>>();
    for (int at = 0; at < blobs.size(); at++) {
      for (var node : nodesOf(slots.get(at), map)) {
        questions.computeIfAbsent(node, _ -> new ArrayList<>()).add(blobs.get(at));
      }
    }
    var held = ask(questions).stream().map(Source::slot).collect(Collectors.toSet());
    var answer = new byte[blobs.size()];
    for (int at = 0; at < answer.length; at++) {
      answer[at] = (byte) (!slots.get(at).isEmpty() && held.containsAll(slots.get(at)) ? 1 : 0);
    }
    return answer;
  }

  /**
   * The pieces of a blob, the nearest first. Blocks.
   *
   * @param everywhere whether to ask the other nodes even if all slots are filled
   */
  List<Source> sources(Scope scope, String blob, boolean everywhere) throws IOException {
    var map = view.map();
    var slots = map.slots(scope, blob);
    var asked = nodesOf(slots, map);
    var found = new ArrayList<>(ask(asked, blob));
    if (everywhere
        || !new HashSet<>(found.stream().map(Source::slot).toList()).containsAll(slots)) {
      var others = scope.among(map.members()).stream().filter(node -> !asked.contains(node));
      found.addAll(ask(others.toList(), blob));
    }
    found.sort(Comparator.comparing(Source::node, nearestFirst()));
    return found;
  }

  Comparator<Member> nearestFirst() {
    var zone = view.self().zone();
    return Comparator.comparing((Member node) -> !pieces.isSelf(node))
        .thenComparing(node -> !node.zone().equals(zone));
  }

  private static List<Member> nodesOf(List<Slot> slots, ClusterMap map) {
    return slots.stream()
        .map(Slot::nodeId)
        .distinct()
        .flatMap(id -> map.member(id).stream())
        .toList();
  }

  private List<Source> ask(List<Member> nodes, String blob) throws IOException {
    return ask(nodes.stream().collect(Collectors.toMap(node -> node, _ -> List.of(blob))));
  }

  private List<Source> ask(Map<Member, List<String>> questions) throws IOException {
    var answers = new ArrayList<CompletionStage<List<Source>>>();
    questions.forEach(
        (node, blobs) -> {
          if (pieces.usable(node)) {
            answers.add(
                pieces
                    .at(node, blobs)
                    .thenApply(held -> held.stream().map(one -> new Source(node, one)).toList())
                    .exceptionally(_ -> List.of()));
          }
        });
    var found = new ArrayList<Source>();
    for (var answer : answers) {
      found.addAll(BackupCalls.done(answer, "a node does not respond"));
    }
    return found;
  }
}
