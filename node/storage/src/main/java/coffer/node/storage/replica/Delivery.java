package coffer.node.storage.replica;

import coffer.node.peer.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A chunk of a {@link ReplicatedBlob}, or its end, for every replica. Guarded by the blob. */
final class Delivery {
  final int number;
  final boolean last;
  final CompletableFuture<Void> done = new CompletableFuture<>();

  /** The nodes that have confirmed it. */
  final List<Member> acks = new ArrayList<>();

  /** Number of replicas that it was meant for. */
  int copies;

  /** Number of replicas that it is queued for, or whose call has not ended. */
  int holders;

  /** Whether its writer has gone on, and no longer counts its memory. */
  boolean lags;

  private final byte @Nullable [] bytes;
  private final int length;
  private final Consumer<byte[]> reuse;

  /**
   * @param reuse gets the array at {@link #release}
   */
  Delivery(int number, byte @Nullable [] bytes, int length, boolean last, Consumer<byte[]> reuse) {
    this.number = number;
    this.bytes = bytes;
    this.length = length;
    this.last = last;
    this.reuse = reuse;
  }

  /** The end of a blob of so many chunks, if its last chunk was not known to be that. */
  static Delivery end(int chunks) {
    return new Delivery(chunks, null, 0, true, bytes -> {});
  }

  int length() {
    return length;
  }

  CompletionStage<Void> sendTo(PieceWriter copy) {
    return bytes == null ? copy.finish(number) : copy.write(number, bytes, length, last);
  }

  /** Gives the array away if all replicas have confirmed it: a failed call may still read it. */
  void release() {
    if (bytes != null && acks.size() == copies) {
      reuse.accept(bytes);
    }
  }
}
