package coffer.node.peer.partition;

import coffer.node.peer.placement.Partitions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The blobs on which a list and a catalogue disagree. The digests are those of one moment and say
 * where to look; what is reported of a blob is read afterwards, and may be newer. Blocks, and
 * throws while either side is not complete.
 */
public final class Differences {
  private static final int PAGE = 512;

  private final BlobList list;
  private final Catalogue catalogue;
  private final Predicate<ListedBlob> wanted;
  private final List<Digest> held;
  private final List<Digest> listed;

  private Differences(
      BlobList list,
      Catalogue catalogue,
      Predicate<ListedBlob> wanted,
      List<Digest> held,
      List<Digest> listed) {
    this.list = list;
    this.catalogue = catalogue;
    this.wanted = wanted;
    this.held = held;
    this.listed = listed;
  }

  /** For a node that should hold all blobs. */
  public static Differences of(BlobList list, Catalogue catalogue) {
    list.catchUp();
    return new Differences(list, catalogue, blob -> true, catalogue.digests(), list.digests());
  }

  public static Differences of(BlobList list, Catalogue catalogue, Share share) {
    list.catchUp();
    // After a change of the share this one takes long, and the other would be old by then.
    var listed = list.digests(share);
    return new Differences(
        list,
        catalogue,
        blob -> share.contains(blob.scope(), blob.blobId()),
        catalogue.digests(),
        listed);
  }

  /** The digest of what the node should hold, minus that of what it holds. */
  public Digest digest(int partition) {
    return listed.get(partition).minus(held.get(partition));
  }

  /** Number of blobs of the partition that the node holds. */
  public long held(int partition) {
    return held.get(partition).count();
  }

  /** The one blob that a digest stands for, if either side knows it. */
  public Optional<Difference> single(int partition, Digest digest) {
    return digest
        .single()
        .filter(blobId -> Partitions.of(blobId) == partition)
        .flatMap(this::lookUp)
        .filter(found -> found.listed().isPresent() || found.held().isPresent());
  }

  /**
   * The differences in a partition. Merges the pages of both sides only until one blob explains the
   * rest of the digest.
   */
  public List<Difference> in(int partition) {
    var found = new ArrayList<Difference>();
    var listing = new Cursor<>(after -> list.page(partition, after, PAGE), ListedBlob::blobId);
    var holding = new Cursor<>(after -> catalogue.page(partition, after, PAGE), HeldBlob::blobId);
    for (var rest = digest(partition); !rest.equals(Digest.EMPTY); ) {
      var passed = found.isEmpty() ? "" : found.getLast().blobId();
      var last = single(partition, rest).filter(one -> one.blobId().compareTo(passed) > 0);
      var next = last.or(() -> next(listing, holding));
      next.ifPresent(found::add);
      rest = last.isPresent() || next.isEmpty() ? Digest.EMPTY : rest.minus(next.get().digest());
    }
    return found;
  }

  /** The blobs of a partition that are here and not in the list. */
  public List<String> unnamed(int partition) {
    if (held(partition) == 0) {
      return List.of();
    }
    return in(partition).stream()
        .filter(found -> found.kind() == Difference.Kind.UNNAMED)
        .map(Difference::blobId)
        // Garbage that was collected between the two pages has no row either.
        .filter(blobId -> catalogue.find(blobId).isPresent())
        .toList();
  }

  private Optional<Difference> next(Cursor<ListedBlob> listing, Cursor<HeldBlob> holding) {
    while (true) {
      var one = listing.peek();
      var other = holding.peek();
      var blobId = one.compareTo(other) < 0 ? one : other;
      if (blobId.equals(Cursor.END)) {
        return Optional.empty();
      }
      var found = difference(blobId, listing.take(blobId), holding.take(blobId));
      if (!found.digest().equals(Digest.EMPTY)) {
        return Optional.of(found);
      }
    }
  }

  private Difference difference(String blobId, Optional<ListedBlob> row, Optional<HeldBlob> copy) {
    return new Difference(blobId, row, row.filter(wanted).isPresent(), copy);
  }

  private Optional<Difference> lookUp(String blobId) {
    try {
      return Optional.of(difference(blobId, list.find(blobId), catalogue.find(blobId)));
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
