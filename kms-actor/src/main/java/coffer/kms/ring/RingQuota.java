package coffer.kms.ring;

import coffer.cache.AccountShare;
import coffer.kms.ring.KeyRing.Row;
import coffer.kms.ring.KeyRing.Write;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * The quota of what every node keeps in memory for accounts. All accounts together may take an
 * eighth of the heap, and one account its {@link AccountShare} of that. A change that does not grow
 * is always allowed. Thread-safe.
 */
public final class RingQuota {
  /** Read once, since the JVM's figure varies with the sizes of its generations. */
  private static final long BYTES_OF_HEAP = Runtime.getRuntime().maxMemory() / 8;

  /**
   * What a full account may add to things that exist: it must be able to deny, and to replace a
   * leaked key.
   */
  static final long RESERVE_BYTES = 128 * 1024;

  /** What full accounts have used of their reserves. */
  private final Map<String, Long> overdrawn = new ConcurrentHashMap<>();

  private final KeyRing ring;
  private final Function<String, RuntimeException> refusal;

  /** The growth of the writes that are under way, which the ring does not show yet. */
  private final AtomicLong pending = new AtomicLong();

  /**
   * @param refusal makes the error from a sentence for the client
   */
  public RingQuota(KeyRing ring, Function<String, RuntimeException> refusal) {
    this.ring = ring;
    this.refusal = refusal;
  }

  /** The memory for the rows of all accounts in this process. */
  static long bytesOfHeap() {
    return BYTES_OF_HEAP;
  }

  /** How much of the quota the rows of a ring take. */
  public static AccountShare.Use use(KeyRing ring) {
    var now = ring.contents();
    return new AccountShare.Use(ring.bytesMax(), now.bytes(), now.bytesOfLargestAccount());
  }

  /** As {@link KeyRing#write}; throws the refusal if an account would outgrow its quota. */
  public CompletionStage<Boolean> write(List<Write> writes) {
    var before = ring.contents();
    var growths = growths(before, writes);
    long growth = growths.values().stream().mapToLong(Long::longValue).sum();
    long others = pending.getAndAdd(growth);
    try {
      // Read again: a write that is no longer pending is in the contents.
      var now = ring.contents();
      long all = now.bytes() + growth + others;
      boolean ofExisting = writes.stream().anyMatch(write -> before.read(write.id()).isPresent());
      growths.forEach(
          (account, more) -> require(account, now.bytes(account) + more, more, all, ofExisting));
      return ring.write(writes).whenComplete((_, _) -> pending.addAndGet(-growth));
    } catch (RuntimeException refused) {
      pending.addAndGet(-growth);
      throw refused;
    }
  }

  /** The accounts that the writes make larger, and by how many bytes. */
  private static Map<String, Long> growths(RingContents contents, List<Write> writes) {
    var growths = new HashMap<String, Long>();
    for (var write : writes) {
      contents
          .read(write.id())
          .map(RowFacts::of)
          .ifPresent(was -> growths.merge(was.account(), -was.bytes(), Long::sum));
      var value = write.value();
      if (value != null) {
        var now = RowFacts.of(new Row(write.id(), 0, value));
        growths.merge(now.account(), now.bytes(), Long::sum);
      }
    }
    growths.entrySet().removeIf(of -> of.getKey().isEmpty() || of.getValue() <= 0);
    return growths;
  }

  private void require(String account, long own, long growth, long all, boolean ofExisting) {
    long share = AccountShare.of(ring.bytesMax(), all - own);
    if (own <= share) {
      overdrawn.remove(account);
    } else if (!ofExisting || !overdraws(account, growth)) {
      throw refusal.apply(
          ("The keys, identities, access points and queues of account %s would take more than their"
               + " quota of %d bytes of memory, which is half of what other accounts leave. Delete"
               + " some, or ask the operator for larger nodes.")
              .formatted(account, share));
    }
  }

  private synchronized boolean overdraws(String account, long growth) {
    long used = overdrawn.getOrDefault(account, 0L) + growth;
    if (used <= RESERVE_BYTES) {
      overdrawn.put(account, used);
    }
    return used <= RESERVE_BYTES;
  }
}
