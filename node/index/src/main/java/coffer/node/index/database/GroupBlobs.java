package coffer.node.index.database;

import coffer.node.index.database.BlobListWriter.Edition;
import coffer.node.index.row.BlobMention;
import coffer.node.index.row.CorruptRowException;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.ListEntry;
import coffer.node.index.row.PartitionSummary;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.StoredShare;
import coffer.node.peer.partition.Cut;
import coffer.node.peer.partition.Digest;
import coffer.node.peer.partition.Horizon;
import coffer.node.peer.partition.IncompleteListException;
import coffer.node.peer.partition.ListedBlob;
import coffer.node.peer.partition.SplitDigest;
import coffer.node.peer.partition.remote.ReplicaList;
import coffer.node.peer.placement.Partitions;
import coffer.stage.Reason;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One replica's list of the blobs of its group, by partition. Methods block, and those that answer
 * from the list fail with {@link IncompleteListException} unless it is {@link #complete}. A list
 * that turns out to be damaged is discarded and built again. Safe for use by several threads.
 */
public final class GroupBlobs {
  private static final Logger LOG = LoggerFactory.getLogger(GroupBlobs.class);
  private static final String UNWRITTEN = "cannot write the list of blobs";

  /** Attempts to store the digest of a share, while its partition keeps changing. */
  private static final int ATTEMPTS = 3;

  private final SharedDatabase database;
  private final RowWrites writes;
  private final BlobListWriter list;
  private final RowGuard guard;
  private final RowHealth health;
  private final RowAudit audit;

  /** No log entry would bring back what was computed here. */
  private final Runnable flush;

  /** A blob with its entry. */
  public record Listed(String blobId, ListEntry entry) {}

  /**
   * A step of an {@link #audit}.
   *
   * @param bytes of the rows that it has read
   * @param next where the audit goes on; empty at its end
   */
  public record Audited(long bytes, Optional<byte[]> next) {}

  GroupBlobs(
      SharedDatabase database,
      RowWrites writes,
      BlobListWriter list,
      RowGuard guard,
      RowHealth health,
      Runnable flush) {
    this.flush = flush;
    this.database = database;
    this.writes = writes;
    this.list = list;
    this.guard = guard;
    this.health = health;
    audit = new RowAudit(database, writes, list, guard, health, this::discard);
  }

  /** False while the list is being built, or the rows wait for their replacement. Never blocks. */
  public boolean complete() {
    return list.edition().complete() && !health.damaged();
  }

  /** Sets who calls {@link #buildNext} after the list was discarded; it must not block. */
  public void onDiscard(Runnable builder) {
    list.onDiscard(builder);
  }

  /**
   * Lists the blobs of the next rows, concurrently with all other use.
   *
   * @return false when the list is complete
   */
  public boolean buildNext() {
    try {
      return writes.maintain(UNWRITTEN, list::buildNext);
    } catch (RuntimeException failed) {
      health.found(failed);
      throw failed;
    }
  }

  /** The digest of each partition. */
  public List<Digest> digests() {
    var edition = whole();
    return each(edition, partition -> edition.summary(partition).all());
  }

  /** The digest of a share of each partition; reads those for which it is not known. */
  public List<Digest> digests(StoredShare share) {
    return split(share).stream().map(Sums::shared).toList();
  }

  /** The digests of a partition at one moment: of all its blobs, and of those in a share. */
  public record Sums(Digest all, Digest shared) {}

  /** As {@link #digests(StoredShare)}, together with the digests of all blobs. */
  public List<Sums> split(StoredShare share) {
    var edition = whole();
    var followed = Optional.of(share).filter(part -> !part.isEverything() && !part.isNothing());
    if (!edition.follows(followed)) {
      writes.maintain(
          UNWRITTEN,
          rocks -> {
            list.follow(rocks, followed);
            return true;
          });
    }
    if (followed.isEmpty()) {
      return digests().stream()
          .map(all -> new Sums(all, share.isEverything() ? all : Digest.EMPTY))
          .toList();
    }
    boolean known =
        IntStream.range(0, Partitions.COUNT)
            .allMatch(partition -> edition.summary(partition).of(share).isPresent());
    var sums =
        each(
            edition,
            partition -> {
              var summary = edition.summary(partition);
              return summary
                  .of(share)
                  .map(shared -> new Sums(summary.all(), shared))
                  .orElseGet(() -> sum(partition, share));
            });
    if (!known) {
      flush.run();
    }
    return sums;
  }

  private <T> List<T> each(Edition edition, IntFunction<T> digest) {
    return of(edition, IntStream.range(0, Partitions.COUNT).mapToObj(digest).toList());
  }

  private Sums sum(int partition, StoredShare share) {
    for (int attempt = 1; ; attempt++) {
      var sums = read(view -> sums(view, partition, share::has));
      if (writes.maintain(
              UNWRITTEN, rocks -> list.store(rocks, partition, sums.all, share, sums.shared))
          || attempt == ATTEMPTS) {
        return sums;
      }
    }
  }

  /** Fails with {@link CorruptRowException} unless the entries add up to their summary. */
  private static Sums sums(IndexView view, int partition, Predicate<String> shared) {
    var all = Digest.EMPTY;
    var part = Digest.EMPTY;
    try (var cursor = view.cursor(ListEntry.prefix(partition))) {
      for (cursor.seek(ListEntry.prefix(partition)); cursor.valid(); cursor.next()) {
        var blobId = ListEntry.blobId(cursor.key());
        all = all.plus(Digest.of(blobId));
        part = shared.test(blobId) ? part.plus(Digest.of(blobId)) : part;
      }
    }
    if (!all.equals(summary(view, partition).all())) {
      throw new CorruptRowException("partition " + partition + " does not add up to its digest");
    }
    return new Sums(all, part);
  }

  /**
   * The next blobs of a partition in the order of their ids. The first page proves that the
   * partition lacks no entry, before anybody acts on the absence of one.
   */
  public List<Listed> page(int partition, Optional<String> after, int limit) {
    return read(
        view -> {
          if (after.isEmpty()) {
            sums(view, partition, blobId -> false);
          }
          return page(view, partition, after, limit);
        });
  }

  private static List<Listed> page(
      IndexView view, int partition, Optional<String> after, int limit) {
    var page = new ArrayList<Listed>();
    try (var cursor = view.cursor(ListEntry.prefix(partition))) {
      cursor.seek(
          after
              .map(id -> RowKeys.join(ListEntry.key(partition, id), new byte[1]))
              .orElseGet(() -> ListEntry.prefix(partition)));
      for (; page.size() < limit && cursor.valid(); cursor.next()) {
        page.add(new Listed(ListEntry.blobId(cursor.key()), ListEntry.decode(cursor.value())));
      }
    }
    return page;
  }

  /**
   * A partition's newest blobs and the digests of the others, from one snapshot. Empty if the
   * newest are too many, or the digest of the codable blobs is not kept up yet.
   *
   * @param listed gives an entry its scope
   */
  public Optional<Cut<SplitDigest>> cut(
      int partition, Horizon horizon, Function<Listed, ListedBlob> listed) {
    return read(
        view -> {
          var summary = summary(view, partition);
          var codable = summary.of(StoredShare.CODABLE);
          var newest =
              horizon.newest((after, most) -> page(view, partition, after, most), Listed::blobId);
          if (codable.isEmpty() || newest.isEmpty()) {
            return Optional.empty();
          }
          var older = new SplitDigest(summary.all(), codable.get());
          for (var blob : newest.get()) {
            older = older.without(blob.blobId());
          }
          return Optional.of(new Cut<>(older, newest.get().stream().map(listed).toList()));
        });
  }

  private static PartitionSummary summary(IndexView view, int partition) {
    return view.get(PartitionSummary.key(partition))
        .map(PartitionSummary::decode)
        .orElse(PartitionSummary.EMPTY);
  }

  public Optional<ListEntry> find(String blobId) {
    return read(view -> view.get(ListEntry.key(blobId)).map(ListEntry::decode));
  }

  /**
   * Those of the blobs that an extent or a garbage row names, by a walk over these rows. Fails if
   * one of them cannot be read.
   */
  public Set<String> namedByRows(Set<String> blobIds) {
    var edition = whole();
    var named = new HashSet<String>();
    if (!blobIds.isEmpty()) {
      audit.visit(
          blobId -> {
            if (blobIds.contains(blobId)) {
              named.add(blobId);
            }
            return true;
          });
    }
    // A restore may have added a row behind the walk.
    blobIds.stream().filter(blobId -> find(blobId).isPresent()).forEach(named::add);
    return of(edition, named);
  }

  /**
   * One step of the walk of {@link #namedByRows}, for a caller on another node.
   *
   * @param from no bytes to begin, or where the last step has ended
   */
  public ReplicaList.Scanned scan(byte[] from) {
    if (from.length > 0 && from[0] != RowKeys.EXTENT && from[0] != RowKeys.GARBAGE_BLOB) {
      throw new IllegalArgumentException("no scan of the rows of blobs has this position");
    }
    var edition = whole();
    var page = audit.mentions(from.length == 0 ? BlobMention.first() : from);
    return of(edition, new ReplicaList.Scanned(page.found(), page.next()));
  }

  /** Whether an extent or a garbage row names a blob; reads them up to the first, not the list. */
  public boolean anyNamedByRows() {
    return !audit.visit(blobId -> false);
  }

  /**
   * Verifies the codes of the next rows, and compares the list with them. Damage goes to the {@link
   * RowHealth}, and a list that lacks a blob is built again.
   *
   * @param from empty to begin; stays valid across restarts
   */
  public Audited audit(byte[] from) {
    return audit.next(from);
  }

  private <R> R read(Function<IndexView, R> reader) {
    var edition = whole();
    try (var use = database.use()) {
      return of(edition, RocksView.uncached(use.rocks(), guard, reader));
    } catch (RuntimeException failed) {
      if (!RowDamage.in(failed)) {
        throw failed;
      }
      // A bad block concerns the other rows of its table too.
      if (!(failed instanceof CorruptRowException)) {
        health.found(failed);
      }
      discard(edition, Reason.of(failed));
      throw new IncompleteListException();
    }
  }

  private void discard(Edition edition, String reason) {
    writes.maintain(
        UNWRITTEN,
        rocks -> {
          if (list.edition() == edition) {
            LOG.warn("the list of blobs is built again: {}", reason);
            list.discard(rocks);
          }
          return true;
        });
  }

  private Edition whole() {
    var edition = list.edition();
    if (!edition.complete() || health.damaged()) {
      throw new IncompleteListException();
    }
    return edition;
  }

  /** An answer, unless the list that it was read from has been discarded meanwhile. */
  private <R> R of(Edition edition, R answer) {
    if (list.edition() != edition) {
      throw new IncompleteListException();
    }
    return answer;
  }
}
