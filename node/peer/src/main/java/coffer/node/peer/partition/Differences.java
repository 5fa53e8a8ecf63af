package coffer.node.peer.partition;

import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.PieceId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The pieces on which a list and a catalogue disagree. The digests are those of one moment and say
 * where to look; what is reported of a blob is read afterwards, and may be newer. Blocks, and
 * throws while either side is not complete.
 */
public final class Differences {
  private static final int PAGE = 512;

  private final BlobList list;
  private final Catalogue catalogue;
  private final Optional<Share> share;
  private final List<Digest> held;
  private final List<Digest> listed;

  private Differences(
      BlobList list,
      Catalogue catalogue,
      Optional<Share> share,
      List<Digest> held,
      List<Digest> listed) {
    this.list = list;
    this.catalogue = catalogue;
    this.share = share;
    this.held = held;
    this.listed = listed;
  }

  /** For a node that should hold one copy of each blob. */
  public static Differences of(BlobList blobs, Catalogue catalogue) {
    var list = blobs.pinned();
    list.catchUp();
    return new Differences(list, catalogue, Optional.empty(), catalogue.digests(), list.digests());
  }

  public static Differences of(BlobList blobs, Catalogue catalogue, Share share) {
    var list = blobs.pinned();
    list.catchUp();
    // After a change of the share this one takes long, and the other would be old by then.
    var listed = list.digests(share);
    return new Differences(list, catalogue, Optional.of(share), catalogue.digests(), listed);
  }

  /** The digest of what the node should hold, minus that of what it holds. */
  public Digest digest(int partition) {
    return listed.get(partition).minus(held.get(partition));
  }

  /** Number of pieces in the partition that the node holds. */
  public long held(int partition) {
    return held.get(partition).count();
  }

  /**
   * The one piece that a digest stands for, if either side knows it and it is a first copy or of a
   * kind that the node should hold in this partition.
   */
  public Optional<Difference> single(int partition, Digest digest) {
    if (digest.single().isEmpty()) {
      return Optional.empty();
    }
    var pieces =
        share.stream()
            .flatMap(own -> own.kinds(partition))
            .flatMap(
                kind ->
                    digest.as(kind).single().stream()
                        .map(blobId -> blobId + kind.text().substring(PieceId.BLOB_DIGITS)));
    return Stream.concat(digest.single().stream(), pieces)
        .distinct()
        .filter(pieceId -> Partitions.of(pieceId) == partition)
        .flatMap(pieceId -> lookUp(pieceId).stream())
        .filter(found -> found.listed().isPresent() || found.held().isPresent())
        .findFirst();
  }

  /** The differences in a partition, in the order of the pieces' texts. */
  public List<Difference> in(int partition) {
    return amongNewest(partition).orElseGet(() -> byPages(partition));
  }

  /**
   * As {@link #in}, from a new look at the digests without the newest blobs and at these blobs.
   * Empty if the list has no {@link Horizon}, or if more than one older piece differs.
   */
  public Optional<List<Difference>> amongNewest(int partition) {
    var differing = digest(partition);
    if (differing.equals(Digest.EMPTY)) {
      return Optional.of(List.of());
    }
    return list.horizon()
        .filter(_ -> Math.abs(differing.count()) <= Horizon.NEWEST_MAX)
        .flatMap(
            horizon ->
                share
                    .flatMap(own -> list.cut(own, partition, horizon))
                    .flatMap(cut -> against(cut, partition, horizon)));
  }

  private Optional<List<Difference>> against(Cut<Digest> cut, int partition, Horizon horizon) {
    var all = catalogue.digests().get(partition);
    var newest =
        horizon.newest((after, most) -> catalogue.page(partition, after, most), HeldBlob::blobId);
    if (newest.isEmpty()) {
      return Optional.empty();
    }
    var found = new ArrayList<Difference>();
    var older = newest.get().stream().map(HeldBlob::digest).reduce(all, Digest::minus);
    var rest = cut.older().minus(older);
    if (!rest.equals(Digest.EMPTY)) {
      var one = single(partition, rest);
      if (one.isEmpty()) {
        return Optional.empty();
      }
      // A new piece can only be one that has arrived since the catalogue's digest was read.
      one.filter(piece -> !horizon.isNew(piece.pieceId())).ifPresent(found::add);
    }
    var listing = Cursor.over(cut.newest(), ListedBlob::blobId);
    var holding = Cursor.over(newest.get(), HeldBlob::blobId);
    for (var more = next(listing, holding); !more.isEmpty(); more = next(listing, holding)) {
      found.addAll(more);
    }
    found.sort(Comparator.comparing(Difference::pieceId));
    return Optional.of(found);
  }

  /** Merges the pages of both sides only until one piece explains the rest of the digest. */
  private List<Difference> byPages(int partition) {
    var found = new ArrayList<Difference>();
    var listing = new Cursor<>(after -> list.page(partition, after, PAGE), ListedBlob::blobId);
    var holding = new Cursor<>(after -> catalogue.page(partition, after, PAGE), HeldBlob::blobId);
    for (var rest = digest(partition); !rest.equals(Digest.EMPTY); ) {
      var passed = found.isEmpty() ? "" : found.getLast().blobId();
      var last = single(partition, rest).filter(one -> one.blobId().compareTo(passed) > 0);
      var next = last.map(List::of).orElseGet(() -> next(listing, holding));
      found.addAll(next);
      rest =
          last.isPresent() || next.isEmpty()
              ? Digest.EMPTY
              : next.stream().map(Difference::digest).reduce(rest, Digest::minus);
    }
    return found;
  }

  /** The ids of the blobs in a partition that have a piece here and are not in the list. */
  public List<String> unnamed(int partition) {
    if (held(partition) == 0) {
      return List.of();
    }
    return in(partition).stream()
        .filter(found -> found.kind() == Difference.Kind.UNNAMED)
        // Garbage that was collected between the two pages has no row either.
        .filter(found -> catalogue.find(found.pieceId()).isPresent())
        .map(Difference::blobId)
        .distinct()
        .toList();
  }

  /** The differences of the next blob that has any; none at the end. */
  private List<Difference> next(Cursor<ListedBlob> listing, Cursor<HeldBlob> holding) {
    while (true) {
      var one = listing.peek();
      var other = holding.peek();
      var first = one.compareTo(other) < 0 ? one : other;
      if (first.equals(Cursor.END)) {
        return List.of();
      }
      var blobId = PieceId.blobOf(first);
      var row = listing.take(blobId);
      var wanted = wanted(row);
      var pieces = new TreeMap<String, Optional<HeldBlob>>();
      wanted.forEach(pieceId -> pieces.put(pieceId, Optional.empty()));
      while (holding.peek().startsWith(blobId)) {
        pieces.put(holding.peek(), holding.take(holding.peek()));
      }
      var found = new ArrayList<Difference>();
      pieces.forEach((id, here) -> found.add(new Difference(id, row, wanted.contains(id), here)));
      found.removeIf(piece -> piece.wanted() && piece.held().filter(HeldBlob::whole).isPresent());
      if (!found.isEmpty()) {
        return found;
      }
    }
  }

  private List<String> wanted(Optional<ListedBlob> row) {
    return row.map(this::wanted).orElse(List.of());
  }

  private List<String> wanted(ListedBlob blob) {
    return share
        .map(own -> own.pieces(blob.scope(), blob.blobId()).stream().map(PieceId::text).toList())
        .orElse(List.of(blob.blobId()));
  }

  private Optional<Difference> lookUp(String pieceId) {
    try {
      var row = list.find(PieceId.blobOf(pieceId));
      return Optional.of(
          new Difference(pieceId, row, wanted(row).contains(pieceId), catalogue.find(pieceId)));
    } catch (IllegalArgumentException noId) {
      // The XOR of several ids need not have the form of one.
      return Optional.empty();
    }
  }

  /** A position in the pages of one side. */
  private static final class Cursor<T> {
    /** Sorts after every id. */
    static final String END = "~";

    private final Function<Optional<String>, List<T>> pages;
    private final Function<T, String> id;
    private List<T> page = List.of();
    private int at;
    private boolean lastPage;

    Cursor(Function<Optional<String>, List<T>> pages, Function<T, String> id) {
      this.pages = pages;
      this.id = id;
    }

    static <T> Cursor<T> over(List<T> entries, Function<T, String> id) {
      return new Cursor<>(after -> after.isEmpty() ? entries : List.of(), id);
    }

    /** The id of the next entry, or {@link #END}. */
    String peek() {
      if (at == page.size() && !lastPage) {
        page = pages.apply(at == 0 ? Optional.empty() : Optional.of(id.apply(page.getLast())));
        at = 0;
        lastPage = page.size() < PAGE;
      }
      return at < page.size() ? id.apply(page.get(at)) : END;
    }

    /** Passes the next entry if it is that of the blob. */
    Optional<T> take(String blobId) {
      return peek().equals(blobId) ? Optional.of(page.get(at++)) : Optional.empty();
    }
  }
}
