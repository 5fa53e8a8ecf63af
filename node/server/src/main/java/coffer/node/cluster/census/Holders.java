package coffer.node.cluster.census;

import coffer.node.peer.Member;
import coffer.node.peer.PeerException;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.Slot;
import coffer.node.storage.ChunkStoreException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One search for the pieces of a group's blobs. It asks the nodes that should have a piece, and the
 * others only if the blob lacks one. A node that fails to answer is not asked again. Blocks; for
 * one thread.
 */
public final class Holders {
  /** Limit of the blobs of one question. */
  public static final int BLOBS_MAX = 1024;

  private static final Duration PAUSE = Duration.ofMillis(200);

  private final NodeCopies nodes;
  private final Scope scope;
  private final ClusterMap map;
  private final Verdict verdict;
  private final List<Member> members;
  private final Set<String> silent;
  private final Set<String> withAbsentDrives = new HashSet<>();
  private final Told told;
  private final Patience patience;

  /**
   * The piece whose further chunks are not asked for, since each refusal takes several attempts.
   */
  private @Nullable Slot lastRefused;

  /** What the nodes need not be asked; see {@link Agreements#told}. */
  @FunctionalInterface
  interface Told {
    Told NOTHING = (_, _, _) -> Optional.empty();

    Optional<List<Slot>> of(Member node, String blobId, List<Slot> slots);
  }

  /**
   * @param silent ids of the nodes that are known not to answer
   */
  public Holders(NodeCopies nodes, Scope scope, ClusterMap map, Collection<String> silent) {
    this(nodes, scope, map, silent, Told.NOTHING, Patience.SHORT);
  }

  Holders(
      NodeCopies nodes,
      Scope scope,
      ClusterMap map,
      Collection<String> silent,
      Told told,
      Patience patience) {
    this.patience = patience;
    this.told = told;
    this.nodes = nodes;
    this.scope = scope;
    this.map = map;
    this.silent = new HashSet<>(silent);
    members = scope.among(map.members());
    verdict = new Verdict(map, scope);
  }

  /** Ids of the nodes that have not answered so far. */
  Set<String> silent() {
    return Set.copyOf(silent);
  }

  /** The pieces of each blob, in the same order. */
  public List<Holding> of(List<String> blobIds) throws InterruptedException {
    var found = new ArrayList<Holding>();
    for (int from = 0; from < blobIds.size(); from += BLOBS_MAX) {
      found.addAll(batch(blobIds.subList(from, Math.min(blobIds.size(), from + BLOBS_MAX))));
    }
    return found;
  }

  /** What has been found of one blob. */
  private final class Search {
    final String blobId;
    final List<Slot> slots;
    final Set<String> seen = new HashSet<>();
    final Set<Slot> sound = new LinkedHashSet<>();
    final Set<Slot> damaged = new LinkedHashSet<>();
    final Set<Slot> readable = new LinkedHashSet<>();

    Search(String blobId) {
      this.blobId = blobId;
      slots = map.slots(scope, blobId);
    }

    Holding holding(boolean unasked) {
      var good = sound.stream().filter(slot -> !damaged.contains(slot)).toList();
      var state = verdict.of(blobId, slots, good, unasked);
      if (!state.isReadable()) {
        var readOnly =
            readable.stream()
                .filter(slot -> !sound.contains(slot) && !damaged.contains(slot))
                .toList();
        // A drive that takes no writes is no redundancy, however many pieces it adds.
        var atRisk =
            new Holding(slots, good, List.copyOf(damaged), readOnly, Holding.State.AT_RISK);
        if (verdict.of(blobId, slots, atRisk.readable(), unasked).isReadable()) {
          return atRisk;
        }
      }
      return new Holding(slots, good, List.copyOf(damaged), List.of(), state);
    }

    boolean lacksRedundancy() {
      return !holding(false).state().hasFullRedundancy();
    }

    /**
     * A piece that moved between two questions may have been seen in neither, and so may a blob
     * that was converted. And an agreement does not know of a blob that was written after it.
     */
    boolean needsSecondLook() {
      return !holding(false).state().isReadable() || Form.of(List.copyOf(sound)).size() > 1;
    }
  }

  private List<Holding> batch(List<String> blobIds) throws InterruptedException {
    var all = blobIds.stream().map(Search::new).toList();
    var open = learn(all, (blob, node) -> has(blob.slots, node));
    if (map.code(scope).isPresent()) {
      open = learn(open, (blob, node) -> has(map.copies(scope, blob.blobId), node));
    }
    var doubtful = learn(open, (_, _) -> true).stream().filter(Search::needsSecondLook).toList();
    for (var node : members) {
      ask(node, doubtful);
    }
    var unreadable =
        doubtful.stream().filter(blob -> !blob.holding(false).state().isReadable()).toList();
    for (var node : members) {
      if (withAbsentDrives.contains(node.nodeId())) {
        ask(node, unreadable, nodes::readablePieces, blob -> blob.readable);
      }
    }
    boolean unasked = anyUnasked();
    return all.stream().map(blob -> blob.holding(unasked)).toList();
  }

  private static boolean has(List<Slot> slots, Member node) {
    return slots.stream().anyMatch(slot -> slot.nodeId().equals(node.nodeId()));
  }

  /** Looks at further nodes; returns the blobs that still lack something. */
  private List<Search> learn(List<Search> blobs, BiPredicate<Search, Member> where)
      throws InterruptedException {
    for (var node : members) {
      var untold = new ArrayList<Search>();
      for (var blob : blobs) {
        if (where.test(blob, node) && blob.seen.add(node.nodeId())) {
          told.of(node, blob.blobId, blob.slots)
              .ifPresentOrElse(blob.sound::addAll, () -> untold.add(blob));
        }
      }
      ask(node, untold);
    }
    return blobs.stream().filter(Search::lacksRedundancy).toList();
  }

  private void ask(Member node, List<Search> blobs) throws InterruptedException {
    ask(node, blobs, nodes::pieces, blob -> blob.sound);
  }

  /**
   * @param found the set to which a blob's undamaged pieces are added
   */
  private void ask(
      Member node,
      List<Search> blobs,
      BiFunction<Member, List<String>, CompletionStage<NodeCopies.Held>> question,
      Function<Search, Set<Slot>> found)
      throws InterruptedException {
    if (blobs.isEmpty()) {
      return;
    }
    // Two versions of an object may share a blob.
    var byId = new HashMap<String, List<Search>>();
    blobs.forEach(blob -> byId.computeIfAbsent(blob.blobId, _ -> new ArrayList<>()).add(blob));
    var answer = answer(node, () -> question.apply(node, List.copyOf(byId.keySet())));
    if (answer.isEmpty()) {
      return;
    }
    if (answer.get().drivesAbsent()) {
      withAbsentDrives.add(node.nodeId());
    }
    for (var text : answer.get().pieces()) {
      var slot = new Slot(PieceId.parse(text), node.nodeId());
      boolean damaged = answer.get().damaged().contains(text);
      byId.getOrDefault(slot.piece().blobId(), List.of())
          .forEach(blob -> (damaged ? blob.damaged : found.apply(blob)).add(slot));
    }
  }

  /** Whether a node or a drive that may have a piece has not answered. */
  public boolean anyUnasked() {
    return !withAbsentDrives.isEmpty()
        || members.stream()
            .anyMatch(
                node -> node.state() != Member.State.JOINING && silent.contains(node.nodeId()));
  }

  /**
   * As {@link NodeCopies#verify}; empty if the node does not answer. A node that refuses to read
   * one piece, as it does for a bad one on a read-only drive, is still asked about the others.
   */
  public Optional<Boolean> verify(Slot piece, int chunk) throws InterruptedException {
    if (piece.equals(lastRefused)) {
      return Optional.empty();
    }
    var node = map.member(piece.nodeId()).orElseThrow();
    return answer(
        node,
        () -> nodes.verify(node, piece.piece().text(), chunk),
        cause -> {
          if (isRefusal(cause)) {
            lastRefused = piece;
            withAbsentDrives.add(node.nodeId());
          } else {
            silent.add(node.nodeId());
          }
        });
  }

  private static boolean isRefusal(@Nullable Throwable cause) {
    return cause instanceof ChunkStoreException || cause instanceof PeerException.Refused;
  }

  /** Has the nodes look at these pieces of theirs. */
  public void tell(List<Slot> doubted) throws InterruptedException {
    for (var slot : doubted) {
      var node = map.member(slot.nodeId());
      if (node.isPresent()) {
        answer(node.get(), () -> nodes.doubt(node.get(), scope, slot.piece().text()));
      }
    }
  }

  private <T> Optional<T> answer(Member node, Supplier<CompletionStage<T>> question)
      throws InterruptedException {
    return answer(node, question, _ -> silent.add(node.nodeId()));
  }

  /**
   * @param givenUp gets the cause of the last failure
   */
  private <T> Optional<T> answer(
      Member node, Supplier<CompletionStage<T>> question, Consumer<@Nullable Throwable> givenUp)
      throws InterruptedException {
    for (int attempt = 1; !silent.contains(node.nodeId()); attempt++) {
      try {
        return Optional.of(patience.await(question.get()));
      } catch (ExecutionException failed) {
        boolean timedOut = failed.getCause() instanceof PeerException.Unanswered;
        if ((timedOut && !patience.outlastsTimeouts())
            || attempt == patience.attempts()
            || !patience.wanted().getAsBoolean()) {
          givenUp.accept(failed.getCause());
          break;
        }
        Thread.sleep(PAUSE.multipliedBy(attempt));
      }
    }
    return Optional.empty();
  }
}
