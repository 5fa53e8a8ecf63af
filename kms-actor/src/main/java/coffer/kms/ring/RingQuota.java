package coffer.kms.ring;

import coffer.kms.ring.KeyRing.Row;
import coffer.kms.ring.KeyRing.Write;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * The quota of what every node keeps in memory for accounts. All accounts together may take an
 * eighth of the heap, and one account half of that. The last quarter is for small accounts, so that
 * a few large ones do not keep the others from their first users and keys. A change that does not
 * grow is always allowed. Thread-safe.
 */
public final class RingQuota {
  private static final int HEAP_DIVISOR = 8;
  static final long SMALL_BYTES = 128 * 1024;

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
    return Runtime.getRuntime().maxMemory() / HEAP_DIVISOR;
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
      growths.forEach(
          (account, more) ->
              require(account, now.bytes(account) + more, now.bytes() + growth, others));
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

  private void require(String account, long own, long all, long pendingBytes) {
    long allMax = ring.bytesMax();
    if (own > allMax / 2) {
      throw refusal.apply(
          ("The keys, identities, access points and queues of account %s would take more than"
                  + " their quota of %d bytes of memory. Delete some, or ask the operator for"
                  + " larger nodes.")
              .formatted(account, allMax / 2));
    }
    if (all + pendingBytes > (own <= SMALL_BYTES ? allMax : allMax / 4 * 3)) {
      throw refusal.apply(
          "The memory for the keys, identities, access points and queues of all accounts is used"
              + " up. Delete some, or ask the operator for larger nodes.");
    }
  }
}
