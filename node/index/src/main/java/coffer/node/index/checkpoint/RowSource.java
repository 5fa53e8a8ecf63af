package coffer.node.index.checkpoint;

import coffer.node.index.log.CatchUp;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerException;
import coffer.stage.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.Serial;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;

/** Another node's {@link Sender}, as a receiver calls it. Blocks. */
record RowSource(Member member, String group, PeerCalls calls) {

  private static final int OFFER_BYTES_MAX = 32 << 20;
  private static final String STOPPING = "the node is stopping";

  /** Thrown for a node whose rows could not be verified here. */
  static final class SendsNoFiles extends IOException {
    @Serial private static final long serialVersionUID = 1L;

    SendsNoFiles(String node) {
      super("node " + node + " sends no checkpoint files");
    }
  }

  String node() {
    return member.nodeId();
  }

  Offer offer(long after, List<String> keys) throws IOException {
    var bytes = ask(new Request.Checkpoint(after, keys), in -> in.readNBytes(OFFER_BYTES_MAX));
    if (bytes.length == 0) {
      throw new SendsNoFiles(node());
    }
    return Offer.decode(bytes);
  }

  /** Returns whether they reach to the last one that the node knew to be committed. */
  boolean entries(long after, CatchUp.Entries into) throws IOException {
    return ask(new Request.Entries(after), in -> EntryStream.read(in, into));
  }

  /** Returns whether this replica has caught up; see {@link Request.Renewal}. */
  boolean renew(long committed) throws IOException {
    return Arrays.equals(
        ask(new Request.Renewal(committed), in -> in.readNBytes(2)), new byte[] {1});
  }

  void doubt() throws IOException {
    ask(new Request.Doubt(), InputStream::read);
  }

  /** A reader of an answer. */
  @FunctionalInterface
  interface Reader<R> {
    R read(InputStream answer) throws IOException;
  }

  /** Reads on a virtual thread, since only there does an interrupt end the wait for a socket. */
  <R> R ask(Request request, Reader<R> reader) throws IOException {
    requireRunning();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var reading =
          threads.submit(
              () -> {
                try (var answer = open(request)) {
                  return reader.read(answer);
                }
              });
      try {
        return reading.get();
      } catch (InterruptedException stopping) {
        // Closing the executor passes it on.
        Thread.currentThread().interrupt();
        throw new InterruptedIOException(STOPPING);
      } catch (ExecutionException failed) {
        switch (failed.getCause()) {
          case IOException known -> throw known;
          case RuntimeException known -> throw known;
          case null, default -> throw new IllegalStateException(failed);
        }
      }
    }
  }

  private InputStream open(Request request) throws IOException {
    try {
      return Request.ROUTE.open(calls, member, new Request.ForGroup(request, group));
    } catch (PeerException failed) {
      throw new IOException("node " + node() + ": " + Reason.of(failed), failed);
    }
  }

  /** Ends the work of a thread that was interrupted, which RocksDB does not notice. */
  static void requireRunning() throws InterruptedIOException {
    if (Thread.currentThread().isInterrupted()) {
      throw new InterruptedIOException(STOPPING);
    }
  }
}
