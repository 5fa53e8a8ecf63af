package coffer.node.repair;

import coffer.node.peer.Member;
import coffer.node.repair.BlobCopier.Copied;
import coffer.node.repair.BlobCopier.Later;
import coffer.node.repair.BlobCopier.Nowhere;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The queue of blobs to be copied from other nodes, each at most once at a time, with counts of the
 * results.
 */
final class Repairs {
  private static final Logger LOG = LoggerFactory.getLogger(Repairs.class);

  private final BlobCopier copier;
  private final Executor executor;
  private final Runnable again;
  private final Runnable againLater;
  private final Set<String> waiting = ConcurrentHashMap.newKeySet();

  /** Damaged blobs, which a comparison would not find missing. */
  private final Map<String, List<Member>> damaged = new ConcurrentHashMap<>();

  private final AtomicReference<String> lastWhy = new AtomicReference<>("");

  final AtomicLong healed = new AtomicLong();
  final AtomicLong bytes = new AtomicLong();

  /** The blobs that wait, or whose copy has failed: each counts once, however often it is tried. */
  private final Set<String> lacking = ConcurrentHashMap.newKeySet();

  /** Those of {@link #lacking} that no other node had at the last attempt. */
  private final Set<String> nowhere = ConcurrentHashMap.newKeySet();

  private volatile Consumer<String> onCopied = blobId -> {};

  /**
   * @param executor has as many threads as blobs may be copied at once
   * @param again called when a blob could not be copied yet
   * @param againLater called when no node has a blob
   */
  Repairs(BlobCopier copier, Executor executor, Runnable again, Runnable againLater) {
    this.copier = copier;
    this.executor = executor;
    this.again = again;
    this.againLater = againLater;
  }

  /** Sets the receiver of the blobs that have been copied. */
  void onCopied(Consumer<String> listener) {
    onCopied = listener;
  }

  /**
   * Queues the blob, unless it is queued already.
   *
   * @return whether it was not known to be lacking
   */
  boolean add(String blobId, List<Member> sources) {
    boolean news = lacking.add(blobId);
    if (waiting.add(blobId)) {
      executor.execute(
          () -> {
            try {
              copy(blobId, sources);
            } catch (InterruptedException stopped) {
              Thread.currentThread().interrupt();
            } catch (RuntimeException failed) {
              LOG.warn("cannot copy blob {}: {}", blobId, failed.toString());
              lacking.add(blobId);
              again.run();
            } finally {
              waiting.remove(blobId);
            }
          });
    }
    return news;
  }

  /** As {@link #add}, repeated at each {@link #retryDamaged} until the blob is repaired. */
  void addDamaged(String blobId, List<Member> sources) {
    damaged.put(blobId, sources);
    add(blobId, sources);
  }

  void retryDamaged() {
    damaged.forEach(this::add);
  }

  private void copy(String blobId, List<Member> sources) throws InterruptedException {
    switch (copier.copy(blobId, sources)) {
      case Copied(var copied) -> {
        LOG.debug("copied blob {}", blobId);
        onCopied.accept(blobId);
        forget(blobId);
        healed.incrementAndGet();
        bytes.addAndGet(copied);
      }
      case Nowhere none -> {
        // Either deleted just now or lost; the next comparison shows which.
        lacking.add(blobId);
        if (nowhere.add(blobId)) {
          LOG.warn("no node has a complete replica of blob {}", blobId);
        }
        againLater.run();
      }
      case Later(var why) -> {
        lacking.add(blobId);
        nowhere.remove(blobId);
        // Log a repeated reason once: a full disk would fail thousands of blobs.
        if (!why.equals(lastWhy.getAndSet(why))) {
          LOG.info("cannot copy blob {} yet: {}", blobId, why);
        }
        again.run();
      }
    }
  }

  /** Stops counting a blob that is here, or is no longer needed. */
  void forget(String blobId) {
    damaged.remove(blobId);
    nowhere.remove(blobId);
    lacking.remove(blobId);
  }

  /**
   * Forgets the blobs that are neither missing nor damaged.
   *
   * @return those that were forgotten
   */
  List<String> retain(Set<String> missing) {
    var others =
        lacking.stream()
            .filter(blobId -> !missing.contains(blobId) && !damaged.containsKey(blobId))
            .toList();
    others.forEach(this::forget);
    return others;
  }

  /** Whether the blob counts as missing or lost. */
  boolean lacks(String blobId) {
    return lacking.contains(blobId);
  }

  /** Number of blobs that are yet to be copied, without {@link #lost}. */
  long missing() {
    return Math.max(0, lacking.size() - nowhere.size());
  }

  /** Number of blobs that no other node has. */
  long lost() {
    return nowhere.size();
  }

  int waiting() {
    return waiting.size();
  }
}
