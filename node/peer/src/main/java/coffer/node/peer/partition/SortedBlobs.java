package coffer.node.peer.partition;

import coffer.node.peer.placement.Partitions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Entries in memory, in the order of their blobs' ids. */
final class SortedBlobs<T> {
  private final NavigableMap<String, T> byId = new TreeMap<>();
  private final Map<Integer, NavigableMap<String, T>> byPartition = new HashMap<>();
  private final Function<T, String> id;

  SortedBlobs(Collection<T> entries, Function<T, String> id) {
    this.id = id;
    entries.forEach(entry -> byId.put(id.apply(entry), entry));
    byId.forEach(
        (blobId, entry) ->
            byPartition
                .computeIfAbsent(Partitions.of(blobId), _ -> new TreeMap<>())
                .put(blobId, entry));
  }

  Stream<T> all() {
    return byId.values().stream();
  }

  Stream<T> after(Optional<String> after) {
    return byId.tailMap(after.orElse(""), false).values().stream();
  }

  List<T> page(int partition, Optional<String> after, int limit) {
    var entries = byPartition.getOrDefault(partition, Collections.emptyNavigableMap());
    return entries.tailMap(after.orElse(""), false).values().stream().limit(limit).toList();
  }

  Optional<T> find(String blobId) {
    return Optional.ofNullable(byId.get(blobId));
  }

  List<Digest> digests(Function<T, Digest> digest) {
    var digests = new ArrayList<>(Collections.nCopies(Partitions.COUNT, Digest.EMPTY));
    for (var entry : byId.values()) {
      int partition = partition(entry);
      digests.set(partition, digests.get(partition).plus(digest.apply(entry)));
    }
    return digests;
  }

  private int partition(T entry) {
    return Partitions.of(id.apply(entry));
  }
}
