package coffer.node.peer.partition;

import coffer.node.peer.placement.Partitions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The blobs of several lists, as one list. It answers only if all of them do. */
public record MergedBlobList(List<BlobList> parts) implements BlobList {
  private static final Comparator<ListedBlob> BY_ID = Comparator.comparing(ListedBlob::blobId);

  public MergedBlobList {
    parts = List.copyOf(parts);
  }

  @Override
  public boolean complete() {
    return parts.stream().allMatch(BlobList::complete);
  }

  @Override
  public void catchUp() {
    parts.forEach(BlobList::catchUp);
  }

  @Override
  public List<Digest> digests() {
    return sum(BlobList::digests);
  }

  @Override
  public List<Digest> digests(Share share) {
    return sum(part -> part.digests(share));
  }

  private List<Digest> sum(Function<BlobList, List<Digest>> digests) {
    var sum = new ArrayList<>(Collections.nCopies(Partitions.COUNT, Digest.EMPTY));
    for (var part : parts) {
      var more = digests.apply(part);
      for (int partition = 0; partition < Partitions.COUNT; partition++) {
        sum.set(partition, sum.get(partition).plus(more.get(partition)));
      }
    }
    return sum;
  }

  @Override
  public List<ListedBlob> page(int partition, Optional<String> after, int limit) {
    return parts.stream()
        .flatMap(part -> part.page(partition, after, limit).stream())
        .sorted(BY_ID)
        .limit(limit)
        .toList();
  }

  @Override
  public Optional<ListedBlob> find(String blobId) {
    return parts.stream().flatMap(part -> part.find(blobId).stream()).findFirst();
  }

  @Override
  public List<ListedBlob> findAll(List<String> blobIds) {
    return parts.stream().flatMap(part -> part.findAll(blobIds).stream()).toList();
  }

  @Override
  public Optional<Horizon> horizon() {
    return parts.stream().flatMap(part -> part.horizon().stream()).findFirst();
  }

  @Override
  public Optional<Cut<Digest>> cut(Share share, int partition, Horizon horizon) {
    var older = Digest.EMPTY;
    var newest = new ArrayList<ListedBlob>();
    for (var part : parts) {
      var cut = part.cut(share, partition, horizon);
      if (cut.isEmpty()) {
        return Optional.empty();
      }
      older = older.plus(cut.get().older());
      newest.addAll(cut.get().newest());
    }
    newest.sort(BY_ID);
    return Optional.of(new Cut<>(older, newest));
  }

  @Override
  public Set<String> namedByRows(Set<String> blobIds) {
    var named = new HashSet<String>();
    parts.forEach(part -> named.addAll(part.namedByRows(blobIds)));
    return named;
  }
}
