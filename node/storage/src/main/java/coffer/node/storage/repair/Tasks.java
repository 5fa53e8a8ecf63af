package coffer.node.storage.repair;

import coffer.node.peer.partition.BlobList;
import coffer.node.peer.partition.Share;
import coffer.node.peer.placement.PieceId;
import coffer.node.peer.placement.Scope;
import coffer.node.peer.placement.Slot;
import coffer.node.storage.rebuild.Plan;
import coffer.node.storage.rebuild.Rebuilder;
import coffer.node.storage.rebuild.Source;
import coffer.node.storage.rebuild.Stock;
import coffer.node.storage.repair.RepairSources.Located;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The search for the sources of pieces that this node lacks, and a {@link Plan} for each blob.
 * Blocks.
 */
final class Tasks {
  private final Healing.Parts node;
  private final RepairSources sources;
  private final RepairCalls calls;
  private final ShardRescue rescue;

  /**
   * The work on one blob.
   *
   * @param job may have no pieces
   * @param waiting pieces that can be built only once the drives differ from {@code drives}
   * @param sourceless pieces that nothing was found for
   * @param spare as {@link Stock#spare}, without the pieces that are damaged here
   * @param allAnswered whether no other piece can be anywhere
   * @param drives asks the nodes at its first use
   */
  record Task(
      Rebuilder.Job job,
      List<PieceId> waiting,
      List<PieceId> sourceless,
      int spare,
      boolean allAnswered,
      Supplier<DriveCounts> drives) {

    Task building(List<PieceId> pieces) {
      return new Task(job.building(pieces), waiting, sourceless, spare, allAnswered, drives);
    }

    /** Number of bytes to be written. */
    long bytes() {
      return job.pieces().isEmpty() ? 0 : job.pieces().size() * job.pieceBytes();
    }
  }

  /**
   * Pieces that somebody has found missing or damaged.
   *
   * @param blob its scope is a guess unless it is listed or was just applied
   * @param goodNodeId a node whose copy has proved to be good
   */
  record Report(BlobPieces blob, Optional<String> goodNodeId) {

    static Report of(String pieceId, Share share, Optional<String> goodNodeId) {
      var piece = PieceId.parse(pieceId);
      Scope region = new Scope.Region();
      var scope = share.contains(region, pieceId) ? region : new Scope.Zone(share.node().zone());
      return new Report(new BlobPieces(scope, piece.blobId(), 0, List.of(piece)), goodNodeId);
    }
  }

  Tasks(Healing.Parts node, RepairSources sources, RepairCalls calls, ShardRescue rescue) {
    this.node = node;
    this.sources = sources;
    this.calls = calls;
    this.rescue = rescue;
  }

  /**
   * The tasks for a page of a comparison, those with the fewest spare pieces first. The layout may
   * have changed since the comparison began, as it does when a new node catches up with the index.
   */
  List<Task> of(List<BlobPieces> page) throws InterruptedException {
    var share = Share.of(node.view());
    var wanted =
        page.stream()
            .map(blob -> blob.within(share))
            .filter(blob -> !blob.pieces().isEmpty())
            .toList();
    var drives = new Once();
    return locate(wanted).stream()
        .filter(found -> !found.blob().pieces().isEmpty())
        .map(found -> task(found, Optional.empty(), drives))
        .sorted(Comparator.comparingInt(Task::spare))
        .toList();
  }

  /**
   * As {@link #of}, for reports.
   *
   * @param unneeded gets the pieces that neither are here nor should be
   */
  List<Task> ofReports(List<Report> page, Consumer<String> unneeded) throws InterruptedException {
    var share = Share.of(node.view());
    var drives = new Once();
    var located = locate(page.stream().map(report -> listed(report.blob())).toList());
    var tasks = new ArrayList<Task>();
    for (int at = 0; at < page.size(); at++) {
      var found = located.get(at);
      var needed =
          found.blob().pieces().stream().filter(piece -> isNeeded(piece, found, share)).toList();
      found.blob().pieces().stream()
          .filter(piece -> !needed.contains(piece))
          .map(PieceId::text)
          .forEach(unneeded);
      if (!needed.isEmpty()) {
        var rest = new Located(found.blob().with(needed), found.sources(), found.allAnswered());
        tasks.add(task(rest, page.get(at).goodNodeId(), drives));
      }
    }
    tasks.sort(Comparator.comparingInt(Task::spare));
    return tasks;
  }

  /** Locates the blobs in order. A shard that is rescued becomes a source, and needs no task. */
  private List<Located> locate(List<BlobPieces> page) throws InterruptedException {
    var located = sources.locate(page, this::lacksSources);
    var lacking = new ArrayList<BlobPieces>();
    for (var found : located) {
      lacking.add(found.blob().with(rescue.attempt(found)));
    }
    return lacking.equals(page) ? located : sources.locate(lacking, this::lacksSources);
  }

  private BlobPieces listed(BlobPieces blob) {
    return Optional.of(node.list())
        .filter(BlobList::complete)
        .flatMap(list -> list.find(blob.blobId()))
        .map(entry -> BlobPieces.of(entry, blob.pieces()))
        .orElse(blob);
  }

  private boolean isNeeded(PieceId piece, Located found, Share share) {
    return share.contains(found.blob().scope(), piece.text())
        || found.stock().held().contains(here(piece))
        || node.copies().damaged().contains(piece.text());
  }

  private boolean lacksSources(Located found) {
    var stock = found.stock();
    return !found.blob().pieces().stream().allMatch(piece -> stock.yields(here(piece)));
  }

  private Slot here(PieceId piece) {
    return new Slot(piece, node.view().self().nodeId());
  }

  private Task task(Located found, Optional<String> goodNodeId, Supplier<DriveCounts> drives) {
    var blob = found.blob();
    var map = node.view().map();
    var readOnly = onReadOnlyDrives(found);
    var facts =
        new Plan.Facts(
            node.view().self().nodeId(),
            blob.pieces(),
            map.slots(blob.scope(), blob.blobId()),
            map.copies(blob.scope(), blob.blobId()),
            found.stock(),
            readOnly);
    Set<String> surplus =
        blob.isListed()
            ? facts.surplus().stream().map(PieceId::text).collect(Collectors.toSet())
            : Set.of();
    var plan =
        Plan.of(
            facts,
            new Plan.Room(
                id -> drives.get().writable(id),
                piece -> node.local().vacancies(piece.text(), surplus)));
    boolean away =
        !plan.sourceless().isEmpty()
            && drives
                .get()
                .anyAway(blob.isListed() ? blob.scope().among(map.members()) : map.members());
    var sound = found.sources().stream().filter(source -> !isSuspect(source, blob)).toList();
    return new Task(
        new Rebuilder.Job(
            plan.build(), blob.storedBytes(), inOrder(found, goodNodeId, readOnly), surplus),
        Stream.concat(plan.waiting().stream(), plan.sourceless().stream().filter(any -> away))
            .toList(),
        away ? List.of() : plan.sourceless(),
        Stock.of(sound).spare(),
        found.allAnswered(),
        drives);
  }

  /** This node's pieces that can be read, although no drive in service holds them. */
  private Set<PieceId> onReadOnlyDrives(Located found) {
    if (!node.local().hasReadOnlyDrives()) {
      return Set.of();
    }
    var own =
        found.sources().stream()
            .filter(source -> source.slot().equals(here(source.piece())))
            .map(Source::piece)
            .toList();
    var held =
        node.local().held(own.stream().map(PieceId::text).toList()).toCompletableFuture().join();
    return IntStream.range(0, held.length)
        .filter(at -> held[at] == 0)
        .mapToObj(own::get)
        .collect(Collectors.toSet());
  }

  private boolean isSuspect(Source source, BlobPieces blob) {
    return source.slot().equals(here(source.piece()))
        && (blob.pieces().contains(source.piece())
            || node.copies().damaged().contains(source.piece().text()));
  }

  /**
   * Orders the sources, with those of the node that has a proven copy first. This node's suspect
   * copy comes last, because it may be wrong in spite of its checksums. If it has only one chunk,
   * it is left out, since that chunk is the one in doubt.
   */
  private List<Source> inOrder(Located found, Optional<String> goodNodeId, Set<PieceId> readOnly) {
    Predicate<Source> suspect =
        source ->
            source.piece() instanceof PieceId.Copy
                && isSuspect(source, found.blob())
                && !readOnly.contains(source.piece());
    return found.sources().stream()
        .filter(source -> source.chunks() > 1 || !suspect.test(source))
        .sorted(
            Comparator.comparing(suspect::test)
                .thenComparing(source -> !goodNodeId.equals(Optional.of(source.node().nodeId()))))
        .toList();
  }

  private final class Once implements Supplier<DriveCounts> {
    private @Nullable DriveCounts counts;

    @Override
    public synchronized DriveCounts get() {
      if (counts == null) {
        counts = calls.drives();
      }
      return counts;
    }
  }
}
