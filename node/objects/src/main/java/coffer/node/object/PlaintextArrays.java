package coffer.node.object;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The arrays into which one download decrypts. It fills them again once its socket has sent them,
 * since clearing and collecting a new array costs a fifth as much as the cipher. They never pass to
 * another download. Calls must not overlap, but any thread may run a receipt.
 */
final class PlaintextArrays {
  private final Queue<byte[]> spare = new ConcurrentLinkedQueue<>();
  private final List<byte[]> filled = new ArrayList<>();

  /** Returns an array of that length, which may have earlier bytes of the download. */
  byte[] take(int length) {
    var used = spare.poll();
    var array = used != null && used.length == length ? used : new byte[length];
    filled.add(array);
    return array;
  }

  /** Returns the receipt that frees the arrays that were taken since the last call. */
  Runnable receipt() {
    var sent = List.copyOf(filled);
    filled.clear();
    return () -> spare.addAll(sent);
  }
}
