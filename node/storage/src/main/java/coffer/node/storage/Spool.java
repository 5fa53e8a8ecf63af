package coffer.node.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Ciphertext that waits on local drives for the rest of its chunk or stripe. Its files are never
 * finished, so they are not flushed, and a start deletes them. What is read back is verified by its
 * checksum. For one thread at a time.
 */
public final class Spool {
  /**
   * After a failed write, as on a full drive, it goes on in a new file, which gets another drive.
   */
  private static final int FILES_MAX = 4;

  private final Supplier<BlobWriter> opener;

  // Only the calls in the chain of lastCall use these, one after the other.
  private final List<BlobWriter> files = new ArrayList<>();
  private final List<Written> written = new ArrayList<>();
  private int appendsToLastFile;

  private CompletionStage<Void> lastCall = CompletableFuture.completedFuture(null);
  private int count;

  private record Written(BlobWriter file, int number) {}

  /**
   * @param opener starts a new file on this node
   */
  public Spool(Supplier<BlobWriter> opener) {
    this.opener = opener;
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
    lastCall =
        lastCall.thenCompose(
            _ -> append(files.isEmpty() ? nextFile() : files.getLast(), bytes, length, reuse));
    return lastCall;
  }

  private BlobWriter nextFile() {
    appendsToLastFile = 0;
    files.add(opener.get());
    return files.getLast();
  }

  /** After a failure the array is not used again, because the failed call may still read it. */
  private CompletionStage<Void> append(
      BlobWriter file, byte[] bytes, int length, Consumer<byte[]> reuse) {
    return file.append(bytes, length, reuse)
        .thenRun(() -> written.add(new Written(file, appendsToLastFile++)))
        .exceptionallyCompose(
            failed ->
                files.size() < FILES_MAX
                    ? append(nextFile(), bytes, length, _ -> {})
                    : CompletableFuture.failedFuture(failed));
  }

  /** Passes on the bytes of each {@link #add} in order, once all are written. */
  public CompletionStage<Void> read(Consumer<byte[]> receiver) {
    for (int index = 0; index < count; index++) {
      int next = index;
      lastCall =
          lastCall
              .thenApply(_ -> written.get(next))
              .thenCompose(one -> one.file.reread(one.number))
              .thenAccept(receiver);
    }
    return lastCall;
  }

  /** Deletes the files, after the calls in progress. */
  public void delete() {
    lastCall.whenComplete((_, _) -> files.forEach(BlobWriter::abandon));
  }
}
