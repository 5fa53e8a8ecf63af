package coffer.node.cluster.census;

import coffer.node.cluster.census.Agreement.Holds;
import coffer.node.cluster.census.Agreement.Part;
import coffer.node.index.GroupBlobLists;
import coffer.node.index.GroupRows;
import coffer.node.index.IndexNode;
import coffer.node.peer.partition.BlobList;
import coffer.node.peer.partition.Catalogue;
import coffer.node.peer.partition.Differences;
import coffer.node.peer.partition.Digest;
import coffer.node.peer.partition.HeldBlob;
import coffer.node.peer.partition.Share;
import coffer.node.peer.placement.ClusterMap;
import coffer.node.peer.placement.ClusterView;
import coffer.node.peer.placement.Layout;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Scope;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * This node's answers to a {@link ShareQuestion}, from digests. They need no closing.
 *
 * <p>A node with a replica of the group answers for the partitions in which its list is that of the
 * question. A node without one passes a barrier instead, so that its list is at least as new.
 */
public final class OwnShare {
  /** Beyond so many damaged pieces, an answer leaves out their partitions. */
  static final int NAMED_MAX = 4096;

  private static final int WAITING_MAX = 4;

  private final List<GroupRows> groups;
  private final BlobList list;
  private final ClusterView view;
  private final ThreadPoolExecutor thread =
      new ThreadPoolExecutor(
          0,
          1,
          5,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(WAITING_MAX),
          Thread.ofPlatform().daemon().name("coffer-census-answer").factory());

  public OwnShare(IndexNode index) {
    this(GroupRows.of(index), GroupBlobLists.of(index), index.view());
  }

  /**
   * @param groups those with a replica here
   * @param list of all the groups, as the catalogue is
   */
  OwnShare(List<GroupRows> groups, BlobList list, ClusterView view) {
    this.groups = groups;
    this.list = list;
    this.view = view;
  }

  /**
   * Never blocks.
   *
   * @param damaged the ids of the damaged pieces
   */
  CompletionStage<Agreement> answer(
      ShareQuestion question, Supplier<Catalogue> catalogue, Set<String> damaged) {
    try {
      return CompletableFuture.supplyAsync(
          () -> compare(question, catalogue.get(), damaged), thread);
    } catch (RejectedExecutionException busy) {
      return CompletableFuture.completedStage(Agreement.NONE);
    }
  }

  private Agreement compare(ShareQuestion question, Catalogue catalogue, Set<String> damaged) {
    var share = Share.of(view);
    var listed = share.map().directory().find(question.group());
    if (listed.isEmpty() || !listed.get().scope().contains(share.node())) {
      return Agreement.NONE;
    }
    var scope = listed.get().scope();
    var known = BlobCensus.Basis.of(share.map(), scope, _ -> true, _ -> 0);
    if (!known.members().equals(question.members())
        || !known.placement().equals(question.placement())
        || !list.complete()
        || !catalogue.complete()) {
      return Agreement.NONE;
    }
    if (question.audit()) {
      catalogue.audit();
    }
    var rows =
        groups.stream()
            .filter(own -> own.group().equals(question.group()))
            .filter(_ -> listed.get().isHeldBy(share.node()))
            .findFirst();
    var caughtUp =
        rows.isPresent()
            ? Optional.<Differences>empty()
            : Optional.of(Differences.of(list, catalogue, share));
    var before = rows.map(GroupRows::digests).orElse(question.digests());
    var guesses = guesses(share, scope);
    var after = rows.map(GroupRows::digests).orElse(question.digests());
    var held = catalogue.digests();
    var damage = new HashMap<Integer, Digest>();
    var exceptions = new HashSet<String>();
    var unnamed = new BitSet();
    for (var piece : damaged) {
      damage.merge(Partitions.of(piece), Digest.of(piece), Digest::plus);
      if (exceptions.size() < NAMED_MAX) {
        exceptions.add(PieceId.blobOf(piece));
      } else {
        unnamed.set(Partitions.of(piece));
      }
    }
    var parts = new ArrayList<Part>();
    for (int partition = 0; partition < Partitions.COUNT; partition++) {
      var meant = question.digests().get(partition);
      if (!meant.equals(before.get(partition)) || !meant.equals(after.get(partition))) {
        parts.add(Part.UNTOLD);
        continue;
      }
      var difference = guesses.getFirst().digests().get(partition).minus(held.get(partition));
      var single = single(share, scope, partition, difference, catalogue);
      single.ifPresent(exceptions::add);
      var holds = single.isPresent() ? Holds.SLOTS : match(guesses, partition, held);
      if (holds == Holds.UNKNOWN && caughtUp.isPresent() && exceptions.size() < NAMED_MAX) {
        var few = caughtUp.get().amongNewest(partition);
        few.ifPresent(pieces -> pieces.forEach(piece -> exceptions.add(piece.blobId())));
        holds = few.isPresent() ? Holds.SLOTS : holds;
      }
      long mark = 31 * mark(difference) + mark(damage.getOrDefault(partition, Digest.EMPTY));
      parts.add(new Part(unnamed.get(partition) ? Holds.UNKNOWN : holds, mark | 1));
    }
    return new Agreement(parts, exceptions);
  }

  /** The digests that the catalogue has if the node holds so much of the group in question. */
  private record Guess(Holds holds, List<Digest> digests) {}

  /** The share first. The catalogue covers both scopes, and either may be unconverted. */
  private List<Guess> guesses(Share share, Scope scope) {
    var uncoded = new ArrayList<Set<Scope>>(List.of(Set.of()));
    for (var coded : share.map().directory().scopes()) {
      if (coded.contains(share.node()) && share.map().code(coded).isPresent()) {
        for (var others : List.copyOf(uncoded)) {
          uncoded.add(Stream.concat(others.stream(), Stream.of(coded)).collect(Collectors.toSet()));
        }
      }
    }
    return uncoded.stream()
        .map(
            scopes ->
                new Guess(
                    scopes.contains(scope) ? Holds.COPIES : Holds.SLOTS,
                    list.digests(withoutCodes(share, scopes))))
        .toList();
  }

  private static Share withoutCodes(Share share, Set<Scope> scopes) {
    var map = share.map();
    var layouts = new HashMap<>(map.layouts());
    layouts.replaceAll(
        (scope, layout) ->
            scopes.contains(scope)
                ? new Layout(layout.version(), layout.copies(), Optional.empty())
                : layout);
    return new Share(
        share.node(), new ClusterMap(map.members(), map.out(), layouts, map.directory()));
  }

  private static Holds match(List<Guess> guesses, int partition, List<Digest> held) {
    return guesses.stream()
        .filter(guess -> guess.digests().get(partition).equals(held.get(partition)))
        .map(Guess::holds)
        .findFirst()
        .orElse(Holds.UNKNOWN);
  }

  private static long mark(Digest digest) {
    return digest.high() ^ Long.rotateLeft(digest.low(), 17) ^ (digest.count() << 1);
  }

  /** The blob with the one piece that explains the difference between share and catalogue. */
  private Optional<String> single(
      Share share, Scope scope, int partition, Digest difference, Catalogue catalogue) {
    if (difference.single().isEmpty()) {
      return Optional.empty();
    }
    var specimen = Specimens.codable(partition);
    return Stream.of(
            List.<PieceId>of(new PieceId.Copy(specimen, 0)),
            share.pieces(scope, specimen),
            share.pieces(scope, Specimens.uncoded(partition)))
        .flatMap(List::stream)
        .flatMap(
            kind ->
                difference.as(kind).single().stream()
                    .map(blobId -> blobId + kind.text().substring(PieceId.BLOB_DIGITS)))
        .filter(piece -> Partitions.of(piece) == partition)
        .filter(
            piece ->
                difference.count() > 0
                    ? list.find(PieceId.blobOf(piece)).isPresent()
                    : isWhole(piece, catalogue))
        .map(PieceId::blobOf)
        .findFirst();
  }

  private static boolean isWhole(String piece, Catalogue catalogue) {
    try {
      return catalogue.find(piece).filter(HeldBlob::whole).isPresent();
    } catch (IllegalArgumentException noId) {
      // The XOR of several ids need not have the form of one.
      return false;
    }
  }
}
