package coffer.node.storage;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Ciphertext that waits on a local drive for the rest of its chunk or stripe. Its file is never
 * finished, so it is not flushed, and a start deletes it. What is read back is verified by its
 * checksum. For one thread at a time.
 */
public final class Spool {
  private final BlobWriter file;
  private CompletionStage<Void> lastCall = CompletableFuture.completedFuture(null);
  private int count;

  /**
   * @param file a new file on this node
   */
  public Spool(BlobWriter file) {
    this.file = file;
  }

  /** The number of calls of {@link #add}. */
  public int count() {
    return count;
  }

  /**
   * Writes up to a chunk after the earlier bytes.
   *
   * @param reuse gets the array once it is written
   */
  public CompletionStage<Void> add(byte[] bytes, int length, Consumer<byte[]> reuse) {
    count++;
    lastCall = lastCall.thenCompose(_ -> file.append(bytes, length, reuse));
    return lastCall;
  }

  /** Passes on the bytes of each {@link #add} in order, once all are written. */
  public CompletionStage<Void> read(Consumer<byte[]> receiver) {
    for (int index = 0; index < count; index++) {
      int number = index;
      lastCall = lastCall.thenCompose(_ -> file.reread(number)).thenAccept(receiver);
    }
    return lastCall;
  }

  /** Deletes the file, after the calls in progress. */
  public void delete() {
    lastCall.whenComplete((_, _) -> file.abandon());
  }
}
