package coffer.node.storage.drive;

import coffer.node.peer.partition.Catalogue;
import coffer.node.peer.partition.Digest;
import coffer.node.peer.partition.HeldBlob;
import coffer.node.peer.placement.Partitions;
import coffer.node.storage.BlobId;
import coffer.node.storage.ChunkStoreException;
import coffer.node.storage.ChunkStoreException.Kind;
import coffer.node.storage.disk.Disk;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The catalogues of the drives in service as one. A piece that two drives have is listed once, but
 * counts twice in the digests until one is deleted. A hung drive delays an answer until it is taken
 * out of service.
 */
final class UnionCatalogue implements Catalogue {
  /** What each drive is asked for beyond its even part of a page. */
  private static final int SLACK = 8;

  private final DriveSet set;
  private final Supplier<Optional<Disk>> only;

  /** A piece, as each drive has it. */
  record Spread(String id, Map<OpenDrive, HeldBlob> holders) {
    HeldBlob best() {
      return Collections.max(holders.values(), Comparator.comparingInt(HeldBlob::chunks));
    }
  }

  private interface Paging {
    List<HeldBlob> page(Catalogue catalogue, Optional<String> after, int limit);
  }

  /**
   * @param only the node's disk while it has one drive
   */
  UnionCatalogue(DriveSet set, Supplier<Optional<Disk>> only) {
    this.set = set;
    this.only = only;
  }

  private Optional<Catalogue> single() {
    return only.get().map(Disk::catalogue);
  }

  private Stream<Catalogue> each() {
    return single()
        .map(Stream::of)
        .orElseGet(() -> set.inService().stream().map(open -> open.blobs.catalogue()));
  }

  private <T> Collection<T> askAll(Function<Catalogue, T> question) {
    return single()
        .<Collection<T>>map(catalogue -> List.of(question.apply(catalogue)))
        .orElseGet(() -> DriveSet.await(set.askAll(open -> open.ask(question))).values());
  }

  @Override
  public boolean complete() {
    return each().allMatch(Catalogue::complete);
  }

  @Override
  public Totals totals() {
    return each()
        .map(Catalogue::totals)
        .reduce(
            new Totals(0, 0),
            (one, other) ->
                new Totals(one.blobs() + other.blobs(), one.storedBytes() + other.storedBytes()));
  }

  /** The whole pieces of one blob, on the drives that answer. Blocks. */
  List<Spread> spread(String blobId) {
    var found =
        set.askAll(
            drive -> drive.call(OpenDrive.Manner.LOOKUP, blobId, on -> on.pieces(List.of(blobId))));
    var pieces = new TreeMap<String, Spread>();
    for (var answer : DriveSet.await(found).entrySet()) {
      for (var held : answer.getValue()) {
        pieces
            .computeIfAbsent(held.blobId(), id -> new Spread(id, new HashMap<>()))
            .holders()
            .put(answer.getKey(), held);
      }
    }
    return List.copyOf(pieces.values());
  }

  @Override
  public List<Digest> digests() {
    var sums = new ArrayList<>(Collections.nCopies(Partitions.COUNT, Digest.EMPTY));
    for (var digests : askAll(Catalogue::digests)) {
      for (int partition = 0; partition < Partitions.COUNT; partition++) {
        sums.set(partition, sums.get(partition).plus(digests.get(partition)));
      }
    }
    return sums;
  }

  @Override
  public List<HeldBlob> page(int partition, Optional<String> after, int limit) {
    return single()
        .map(catalogue -> catalogue.page(partition, after, limit))
        .orElseGet(() -> best(spread(partition, after, limit)));
  }

  /** As {@link #page}, with the drives of each piece. */
  List<Spread> spread(int partition, Optional<String> after, int limit) {
    return merge(
        BlobId.BY_NAME, after, limit, (drive, from, most) -> drive.page(partition, from, most));
  }

  /**
   * Merges the drives' listings, which all have the same order. Consecutive pieces are therefore
   * usually on different drives, and can be read side by side.
   */
  @Override
  public List<HeldBlob> inDiskOrder(Optional<String> after, int limit) {
    return single()
        .map(catalogue -> catalogue.inDiskOrder(after, limit))
        .orElseGet(() -> best(merge(Disk.ORDER, after, limit, Catalogue::inDiskOrder)));
  }

  private static List<HeldBlob> best(List<Spread> pieces) {
    return pieces.stream().map(Spread::best).toList();
  }

  /**
   * Merges pages of all drives into one. A drive that has filled its page may have more pieces, so
   * each round keeps only what comes up to the earliest end of a full page, and the next goes on
   * from there.
   */
  private List<Spread> merge(
      Comparator<BlobId> order, Optional<String> after, int limit, Paging paging) {
    int each = (int) Math.min(limit, 2L * limit / Math.max(1, set.inService().size()) + SLACK);
    var merged = new TreeMap<BlobId, Spread>(order);
    var next = after;
    while (merged.size() < limit) {
      var from = next;
      var pages = DriveSet.await(set.askAll(open -> open.ask(on -> paging.page(on, from, each))));
      pages.forEach(
          (drive, page) -> {
            for (var held : page) {
              merged
                  .computeIfAbsent(
                      BlobId.parse(held.blobId()),
                      _ -> new Spread(held.blobId(), new LinkedHashMap<>()))
                  .holders()
                  .put(drive, held);
            }
          });
      var end =
          pages.values().stream()
              .filter(page -> page.size() == each)
              .map(page -> BlobId.parse(page.getLast().blobId()))
              .min(order);
      if (end.isEmpty()) {
        break;
      }
      merged.tailMap(end.get(), false).clear();
      next = end.map(BlobId::hex);
    }
    return merged.values().stream().limit(limit).toList();
  }

  @Override
  public Optional<HeldBlob> find(String blobId) {
    return askAll(catalogue -> catalogue.find(blobId)).stream()
        .flatMap(Optional::stream)
        .max(Comparator.comparingInt(HeldBlob::chunks));
  }

  /**
   * Audits the catalogues of the drives in service. This is not registered with {@link Searches},
   * because an audit may take minutes and moves would have to wait for it.
   */
  @Override
  public void audit() {
    var single = single();
    if (single.isPresent()) {
      single.get().audit();
      return;
    }
    for (var audit : set.inService().stream().map(OpenDrive::audit).toList()) {
      try {
        DriveSet.await(audit);
      } catch (ChunkStoreException failed) {
        if (failed.kind() != Kind.CLOSED || Thread.currentThread().isInterrupted()) {
          throw failed;
        }
      }
    }
    set.requireOpen();
  }

  @Override
  public void onCorrection(Consumer<String> listener) {
    set.correctionListeners.add(listener);
  }
}
