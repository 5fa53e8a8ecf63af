package coffer.node.storage.rebuild;

import coffer.node.peer.placement.Code;
import coffer.node.storage.ShardSums;
import coffer.node.storage.erasure.ReedSolomon;
import coffer.node.storage.erasure.Stripes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/** The cells of a blob's shards in one code: read if they can be, and otherwise decoded. */
final class ShardCells {
  private final SourceReads reads;
  private final Stripes stripes;
  private final ShardSums sums;
  private final Executor decoders;

  /** By the number of their shard, the best first. */
  private final Map<Integer, List<Source>> sources = new LinkedHashMap<>();

  /**
   * @param shards with these sums, the best first
   */
  ShardCells(SourceReads reads, Code code, ShardSums sums, List<Source> shards, Executor decoders) {
    this.reads = reads;
    this.sums = sums;
    this.decoders = decoders;
    stripes = Stripes.of(shards.getFirst().piece().blobId(), code, sums.blobBytes());
    for (var shard : shards) {
      sources.computeIfAbsent(shard.piece().number(), _ -> new ArrayList<>()).add(shard);
    }
  }

  Stripes stripes() {
    return stripes;
  }

  ShardSums sums() {
    return sums;
  }

  /** Number of distinct shards. */
  int count() {
    return sources.size();
  }

  boolean isDecodable() {
    return count() >= stripes.code().data();
  }

  /** Whether these shards can be copied. */
  boolean hasAll(List<Integer> numbers) {
    return sources.keySet().containsAll(numbers);
  }

  /** A cell of each of these shards, in their order. */
  CompletableFuture<byte[][]> cells(int stripe, List<Integer> numbers) {
    return new Gathering(stripe, numbers).next();
  }

  private List<Source> sourcesOf(int number) {
    return sources.getOrDefault(number, List.of());
  }

  private boolean isFailing(int number) {
    return sourcesOf(number).stream().allMatch(reads::isFailing);
  }

  /** The reads for one stripe, in rounds: each asks for as many cells as are still needed. */
  private final class Gathering {
    private final int stripe;
    private final List<Integer> wanted;
    private final List<Integer> untried = new ArrayList<>(sources.keySet());
    private final Map<Integer, byte[]> cells = new ConcurrentHashMap<>();
    private volatile Throwable failure = new IllegalStateException("too few shards are left");

    Gathering(int stripe, List<Integer> wanted) {
      this.stripe = stripe;
      this.wanted = wanted;
      var failing = untried.stream().filter(ShardCells.this::isFailing).toList();
      untried.sort(
          Comparator.comparing((Integer number) -> failing.contains(number))
              .thenComparing(number -> !wanted.contains(number)));
    }

    CompletableFuture<byte[][]> next() {
      var absent = wanted.stream().filter(number -> !cells.containsKey(number)).toList();
      if (absent.isEmpty()) {
        return CompletableFuture.completedFuture(inOrder(wanted));
      }
      boolean copying = untried.stream().limit(absent.size()).toList().containsAll(absent);
      int more = copying ? absent.size() : stripes.code().data() - cells.size();
      if (more <= 0) {
        return CompletableFuture.supplyAsync(() -> decode(absent), decoders);
      }
      if (more > untried.size()) {
        return CompletableFuture.failedFuture(failure);
      }
      var round = List.copyOf(untried.subList(0, more));
      untried.removeAll(round);
      return CompletableFuture.allOf(
              round.stream().map(this::read).toArray(CompletableFuture<?>[]::new))
          .thenCompose(all -> next());
    }

    private CompletableFuture<?> read(int number) {
      int length = stripes.cellBytes(stripe);
      return reads
          .read(sourcesOf(number), stripe, found -> found == length)
          .thenAccept(cell -> cells.put(number, cell))
          .exceptionally(
              failed -> {
                failure = failed;
                return null;
              });
    }

    private byte[][] decode(List<Integer> absent) {
      var from = cells.keySet().stream().limit(stripes.code().data()).toList();
      var all = new byte[stripes.code().width()][];
      from.forEach(number -> all[number] = cells.get(number));
      ReedSolomon.decode(stripes.code(), all, from, absent, stripes.cellBytes(stripe), byte[]::new);
      absent.forEach(number -> cells.put(number, all[number]));
      return inOrder(wanted);
    }

    private byte[][] inOrder(List<Integer> numbers) {
      return numbers.stream().map(cells::get).toArray(byte[][]::new);
    }
  }
}
