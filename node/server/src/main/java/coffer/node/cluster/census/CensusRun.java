package coffer.node.cluster.census;

import coffer.node.index.GroupRows;
import coffer.node.index.GroupRows.BlobRow;
import coffer.node.index.GroupRows.Pages;
import coffer.node.peer.partition.Digest;
import coffer.node.peer.partition.IncompleteListException;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.search.Patience;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * One count of a group's blobs. It compares digests with the nodes, and looks at single blobs only
 * where these differ or a node has not told. It works half of the time at most. Blocks.
 */
final class CensusRun {
  /** Digests include garbage, so smaller partitions are counted exactly, from the list. */
  static final int BULK_MIN = 64;

  /** An estimate follows each time that so many more blobs have been looked at. */
  static final int SAMPLE_BLOBS = 8192;

  private final GroupRows rows;
  private final NodeCopies nodes;
  private final CensusTaker.Duty duty;
  private final KnownMoves known;
  private final Listener listener;
  private final Scope scope;
  private final Patience patience;
  private final Agreements agreements;
  private final BlobVerdict verdict;

  /** The partitions that need no walk, apart from the blobs that the nodes have named. */
  private final Map<Integer, CensusTally> told = new HashMap<>();

  private final Map<Integer, CensusTally> walked = new HashMap<>();
  private long blobs;

  /** The one who has ordered the count. */
  interface Listener {
    /** Whether the duty still holds. */
    boolean isWanted();

    /** Receives each blob that cannot be read, of those that were looked at. */
    void unreadable(String blobId);

    /** Receives estimates during a long count. */
    void estimated(BlobCensus census);
  }

  CensusRun(
      GroupRows rows,
      NodeCopies nodes,
      CensusTaker.Duty duty,
      KnownMoves known,
      Listener listener) {
    this.rows = rows;
    this.nodes = nodes;
    this.duty = duty;
    this.known = known;
    this.listener = listener;
    scope = rows.scope();
    patience = Patience.whileWanted(listener::isWanted);
    agreements = new Agreements(rows.group(), scope, duty, patience);
    verdict = new BlobVerdict(duty.map(), scope);
  }

  /** Empty if the basis has changed meanwhile. */
  Optional<BlobCensus> take() throws InterruptedException {
    boolean ended;
    try {
      ended = byDigests();
    } catch (IncompleteListException building) {
      told.clear();
      walked.clear();
      ended = walk(rows.blobs(), holdings(Holdings.Told.NOTHING), walked, 0);
    }
    return ended && listener.isWanted() ? Optional.of(census(1, false)) : Optional.empty();
  }

  private Holdings holdings(Holdings.Told agreed) {
    return new Holdings(nodes, scope, duty.map(), silent(), agreed, patience);
  }

  private List<String> silent() {
    return duty.basis().silent();
  }

  private boolean byDigests() throws InterruptedException {
    known.begin(duty.basis());
    var filled = agreements.gather(nodes, rows::digests);
    var split = duty.map().layout(scope).map(_ -> rows.splitDigests());
    var all = rows.digests();
    blobs = all.stream().mapToLong(Digest::count).sum();
    var exceptions = agreements.exceptions().collect(Collectors.groupingBy(Partitions::of));
    var named = new ArrayList<String>();
    var open = new ArrayList<Integer>();
    for (int partition : filled) {
      var its = exceptions.getOrDefault(partition, List.of());
      var bulk =
          split.isPresent()
              ? inBulk(partition, split.get().get(partition), its)
              : Optional.of(new CensusTally()).filter(_ -> agreements.isSettledByHash(partition));
      if (bulk.isPresent()) {
        named.addAll(its);
      }
      // A blob that has become garbage is never moved, and leaves the mark as it was.
      boolean large = all.get(partition).count() >= BULK_MIN;
      bulk.or(() -> known.of(partition, agreements.mark(partition)).filter(_ -> large))
          .ifPresentOrElse(tally -> told.put(partition, tally), () -> open.add(partition));
    }
    var holdings = holdings(agreements::told);
    long toWalk = open.stream().mapToLong(partition -> all.get(partition).count()).sum();
    if (!walk(rows.blobsAmong(named), holdings, told, 0)
        || !walk(rows.blobsIn(open), holdings, walked, toWalk)) {
      return false;
    }
    for (var tallies : List.of(told, walked)) {
      tallies.forEach((at, tally) -> known.note(at, agreements.mark(at), tally));
    }
    return true;
  }

  /** The blobs of a partition without the exceptions, if the agreements tell the state of all. */
  private Optional<CensusTally> inBulk(int partition, GroupRows.Split split, List<String> named) {
    long all = split.all().count();
    var tally = new CensusTally();
    for (var specimen : List.of(Specimens.codable(partition), Specimens.uncoded(partition))) {
      boolean coded = PieceId.isCodable(specimen);
      long count = coded ? split.codable().count() : all - split.codable().count();
      if (count == 0) {
        continue;
      }
      var holding = agreements.ofAllLike(specimen);
      boolean whole = holding.filter(like -> like.state() == Holding.State.WHOLE).isPresent();
      if (holding.isEmpty() || (!whole && all < BULK_MIN)) {
        return Optional.empty();
      }
      tally.add(
          holding.get(),
          count - named.stream().filter(id -> PieceId.isCodable(id) == coded).count(),
          verdict);
    }
    return Optional.of(tally);
  }

  /**
   * @param expected the number of blobs, for estimates; 0 for none
   * @return false if the basis has changed
   */
  private boolean walk(
      Pages<BlobRow> pages, Holdings holdings, Map<Integer, CensusTally> into, long expected)
      throws InterruptedException {
    long seen = 0;
    long start = System.nanoTime();
    for (var page = pages.next(); page.isPresent(); page = pages.next()) {
      // Before a page: after the last one, it would only hold back the result.
      TimeUnit.NANOSECONDS.sleep(System.nanoTime() - start);
      start = System.nanoTime();
      add(page.get(), holdings, into);
      if (!holdings.silent().equals(Set.copyOf(silent())) || !listener.isWanted()) {
        return false;
      }
      seen += page.get().size();
      if (seen < expected && seen % SAMPLE_BLOBS < page.get().size() && seen >= SAMPLE_BLOBS) {
        listener.estimated(census((double) expected / (double) seen, true));
      }
    }
    return true;
  }

  private void add(List<BlobRow> page, Holdings holdings, Map<Integer, CensusTally> into)
      throws InterruptedException {
    var found = holdings.of(page.stream().map(BlobRow::blobId).toList());
    for (int at = 0; at < page.size(); at++) {
      var blob = page.get(at);
      var holding = found.get(at);
      if (holding.state() != Holding.State.WHOLE && isNeeded(blob, holding)) {
        into.computeIfAbsent(Partitions.of(blob.blobId()), _ -> new CensusTally())
            .add(holding, 1, verdict);
        if (!holding.state().isReadable()) {
          listener.unreadable(blob.blobId());
        }
      }
    }
  }

  /**
   * Its object may have been deleted since the page was read. That does not explain a blob which is
   * moving, or which only absent nodes and drives lack, and there are too many of these to read
   * their rows.
   */
  private boolean isNeeded(BlobRow blob, Holding holding) {
    return holding.state() == Holding.State.MOVING
        || (holding.state().isReadable()
            && holding.lacking().stream().allMatch(slot -> duty.basis().hasGap(slot.nodeId())))
        || rows.soundlyRefersTo(blob);
  }

  private BlobCensus census(double walkedFactor, boolean estimated) {
    var sum = new CensusTally();
    walked.values().forEach(tally -> sum.add(tally, 1));
    var all = new CensusTally();
    all.add(sum, walkedFactor);
    told.values().forEach(tally -> all.add(tally, 1));
    return all.census(rows.group(), duty.basis(), blobs, estimated);
  }
}
