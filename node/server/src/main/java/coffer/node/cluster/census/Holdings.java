package coffer.node.cluster.census;

import coffer.node.peer.Member;
import coffer.node.peer.PeerException;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.Slot;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.rebuild.Stock;
import coffer.node.storage.search.Patience;
import coffer.node.storage.search.PieceSearch;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Holding} of each of a group's blobs, for one count or check. It asks the nodes that
 * should have a piece, and the others only if the blob lacks one. A node that fails to answer is
 * not asked again. Blocks; for one thread.
 */
public final class Holdings {
  /** Limit of the blobs of one question. */
  public static final int BLOBS_MAX = 1024;

  private final NodeCopies nodes;
  private final Scope scope;
  private final ClusterMap map;
  private final BlobVerdict verdict;
  private final List<Member> members;
  private final Set<String> silent;

  /** The threads on which answers arrive add to it. */
  private final Set<String> withAbsentDrives = ConcurrentHashMap.newKeySet();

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
  public Holdings(NodeCopies nodes, Scope scope, ClusterMap map, Collection<String> silent) {
    this(nodes, scope, map, silent, Told.NOTHING, Patience.SHORT);
  }

  Holdings(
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
    verdict = new BlobVerdict(map, scope);
  }

  /** Ids of the nodes that have not answered so far. */
  Set<String> silent() {
    return Set.copyOf(silent);
  }

  /** The pieces of each blob, in the same order. */
  public List<Holding> of(List<String> blobIds) throws InterruptedException {
    var found = new ArrayList<Holding>();
    for (var some : blobIds.stream().gather(Gatherers.windowFixed(BLOBS_MAX)).toList()) {
      found.addAll(new Page().search(some));
    }
    return found;
  }

  private record Piece(Slot slot, boolean damaged) implements PieceSearch.Reported {}

  /** The searches for up to {@link #BLOBS_MAX} blobs. */
  private final class Page {
    private final Map<String, List<Slot>> slotsByBlob = new HashMap<>();
    private final PieceSearch<Piece> first = searchBy(this::toldOrAsked);
    private final PieceSearch<Piece> second = searchBy(this::asked);
    private final PieceSearch<Piece> withReadOnly =
        searchBy((node, blobIds) -> piecesIn(node, nodes.readablePieces(node, blobIds)));

    private PieceSearch<Piece> searchBy(PieceSearch.Question<Piece> question) {
      return new PieceSearch<>(members, question, patience, silent);
    }

    List<Holding> search(List<String> blobIds) throws InterruptedException {
      var lacking = widen(blobIds, (blob, node) -> Slot.isAnyOn(slots(blob), node));
      if (map.code(scope).isPresent()) {
        lacking = widen(lacking, (blob, node) -> Slot.isAnyOn(map.copies(scope, blob), node));
      }
      var doubtful = widen(lacking, (_, _) -> true).stream().filter(this::needsSecondLook).toList();
      second.ask(_ -> doubtful.stream());
      var unreadable =
          doubtful.stream().filter(blob -> !holding(blob, false).state().isReadable()).toList();
      withReadOnly.ask(
          node -> withAbsentDrives.contains(node.nodeId()) ? unreadable.stream() : Stream.empty());
      boolean unasked = anyUnasked();
      return blobIds.stream().map(blob -> holding(blob, unasked)).toList();
    }

    /** Asks further nodes, and returns the blobs that still lack redundancy. */
    private List<String> widen(List<String> blobIds, BiPredicate<String, Member> where)
        throws InterruptedException {
      first.ask(node -> blobIds.stream().filter(blob -> where.test(blob, node)));
      return blobIds.stream()
          .filter(blob -> !holding(blob, false).state().hasFullRedundancy())
          .toList();
    }

    /**
     * A piece that moved between two questions may have been seen in neither, and so may a blob
     * that was converted. And an agreement does not know of a blob that was written after it.
     */
    private boolean needsSecondLook(String blobId) {
      return !holding(blobId, false).state().isReadable()
          || new Stock(slotsOf(first.found(blobId), false)).forms().size() > 1;
    }

    private List<Slot> slots(String blobId) {
      return slotsByBlob.computeIfAbsent(blobId, _ -> map.slots(scope, blobId));
    }

    private CompletionStage<List<Piece>> toldOrAsked(Member node, List<String> blobIds) {
      var known = new ArrayList<Piece>();
      var untold = new ArrayList<String>();
      for (var blob : blobIds) {
        told.of(node, blob, slots(blob))
            .ifPresentOrElse(
                its -> its.forEach(slot -> known.add(new Piece(slot, false))),
                () -> untold.add(blob));
      }
      return untold.isEmpty()
          ? CompletableFuture.completedStage(known)
          : asked(node, untold)
              .thenApply(more -> Stream.concat(known.stream(), more.stream()).toList());
    }

    private CompletionStage<List<Piece>> asked(Member node, List<String> blobIds) {
      return piecesIn(node, nodes.pieces(node, blobIds));
    }

    /** A piece is damaged if any answer has said so. */
    private Holding holding(String blobId, boolean unasked) {
      var slots = slots(blobId);
      var inService =
          Stream.concat(first.found(blobId).stream(), second.found(blobId).stream()).toList();
      var all = Stream.concat(inService.stream(), withReadOnly.found(blobId).stream()).toList();
      var damaged = slotsOf(all, true);
      var sound =
          slotsOf(inService, false).stream().filter(slot -> !damaged.contains(slot)).toList();
      var state = verdict.of(blobId, slots, sound, unasked);
      if (!state.isReadable()) {
        var readOnly =
            slotsOf(all, false).stream()
                .filter(slot -> !sound.contains(slot) && !damaged.contains(slot))
                .toList();
        // A drive that takes no writes is no redundancy, however many pieces it adds.
        var atRisk = new Holding(slots, sound, damaged, readOnly, Holding.State.AT_RISK);
        if (verdict.of(blobId, slots, atRisk.readable(), unasked).isReadable()) {
          return atRisk;
        }
      }
      return new Holding(slots, sound, damaged, List.of(), state);
    }
  }

  private static List<Slot> slotsOf(List<Piece> pieces, boolean damaged) {
    return pieces.stream()
        .filter(piece -> piece.damaged() == damaged)
        .map(Piece::slot)
        .distinct()
        .toList();
  }

  private CompletionStage<List<Piece>> piecesIn(
      Member node, CompletionStage<NodeCopies.Held> answer) {
    return answer.thenApply(
        held -> {
          if (held.drivesAbsent()) {
            withAbsentDrives.add(node.nodeId());
          }
          return held.pieces().stream()
              .map(
                  text ->
                      new Piece(
                          new Slot(PieceId.parse(text), node.nodeId()),
                          held.damaged().contains(text)))
              .toList();
        });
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
    if (piece.equals(lastRefused) || silent.contains(piece.nodeId())) {
      return Optional.empty();
    }
    var node = map.member(piece.nodeId()).orElseThrow();
    try {
      return Optional.of(await(() -> nodes.verify(node, piece.piece().text(), chunk)));
    } catch (ExecutionException failed) {
      if (isRefusal(failed.getCause())) {
        lastRefused = piece;
        withAbsentDrives.add(node.nodeId());
      } else {
        silent.add(node.nodeId());
      }
      return Optional.empty();
    }
  }

  private static boolean isRefusal(@Nullable Throwable cause) {
    return cause instanceof ChunkStoreException || cause instanceof PeerException.Refused;
  }

  /** Has the nodes look at these pieces of theirs. */
  public void tell(List<Slot> doubted) throws InterruptedException {
    for (var slot : doubted) {
      var node = map.member(slot.nodeId());
      if (node.isPresent() && !silent.contains(slot.nodeId())) {
        try {
          await(() -> nodes.doubt(node.get(), scope, slot.piece().text()));
        } catch (ExecutionException unanswered) {
          silent.add(slot.nodeId());
        }
      }
    }
  }

  private <T> T await(Supplier<CompletionStage<T>> question)
      throws ExecutionException, InterruptedException {
    return patience.await(question.get(), question);
  }
}
