package coffer.simulation.client;

import coffer.simulation.cluster.Violation;
import coffer.store.object.Body;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * The body of one write. Its bytes begin with its number and size, so a reader can check them.
 *
 * @param announced whether the client says how long it is
 * @param pauses what the client waits for before each of the last eighths of the body
 */
record Content(int value, int size, boolean announced, List<CompletableFuture<Void>> pauses)
    implements Body {

  private static final int HEAD_BYTES = 2 * Integer.BYTES;

  private static final byte[] NOISE = new byte[28 << 20];

  static {
    new SplittableRandom(0).nextBytes(NOISE);
  }

  /**
   * Chooses among the sizes that are stored in the index, as copies, and as small or large shards.
   */
  static Content random(int value, RandomGenerator random) {
    int percentile = random.nextInt(100);
    int least =
        percentile < 20
            ? HEAD_BYTES
            : percentile < 55
                ? 17 << 10
                : percentile < 96 ? 128 << 10 : percentile < 98 ? 1 << 20 : 2 << 20;
    int millis = random.nextInt(6) == 0 ? random.nextInt(10_000) : 0;
    var pause =
        new CompletableFuture<Void>().completeOnTimeout(null, millis, TimeUnit.MILLISECONDS);
    return new Content(
        value, least + random.nextInt(least / 2), random.nextInt(4) > 0, List.of(pause));
  }

  /** Returns the number of the write that these bytes come from. */
  static int valueOf(byte[] bytes) {
    var head = ByteBuffer.wrap(Arrays.copyOf(bytes, HEAD_BYTES));
    int value = head.getInt();
    if (head.getInt() != bytes.length || !Arrays.equals(bytes, bytesOf(value, bytes.length))) {
      throw new Violation(
          "a read returns the bytes of a write", List.of(bytes.length + " other bytes"));
    }
    return value;
  }

  static byte[] bytesOf(int value, int size) {
    return ByteBuffer.allocate(size)
        .putInt(value)
        .putInt(size)
        .put(NOISE, value & 0xffff, size - HEAD_BYTES)
        .array();
  }

  @Override
  public OptionalLong length() {
    return announced ? OptionalLong.of(size) : OptionalLong.empty();
  }

  @Override
  public Source<ByteString, NotUsed> bytes() {
    var all = ByteString.fromArrayUnsafe(bytesOf(value, size));
    int sent = size - pauses.size() * (size / 8);
    var body = Source.single(all.take(sent));
    for (var pause : pauses) {
      var part = all.slice(sent, sent + size / 8);
      body = body.concat(Source.completionStage(inThisProcess(pause).thenApply(_ -> part)));
      sent += part.size();
    }
    return body;
  }

  /** The node's code must not go on in the thread of the client. */
  private static CompletionStage<Void> inThisProcess(CompletableFuture<Void> pause) {
    return CompletableFuture.runAsync(pause::join, Thread::startVirtualThread);
  }

  @Override
  public CompletionStage<Body.Digests> digests() {
    return CompletableFuture.completedStage(
        new Body.Digests(size, Optional.empty(), Optional.empty()));
  }
}
