package coffer.node.object;

import coffer.kms.envelope.Segments;
import coffer.kms.envelope.StreamEncryptor;
import coffer.node.index.record.Extent;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.BlobStore;
import coffer.node.storage.BlobWriter;
import coffer.node.storage.CiphertextBuffers;
import coffer.stage.RequestScope;
import coffer.stage.Span;
import coffer.stage.Step;
import coffer.stage.Timeline;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.object.TransferPace;
import java.util.Arrays;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.SinkShape;
import org.apache.pekko.stream.stage.AbstractGraphStageWithMaterializedValue;
import org.apache.pekko.stream.stage.AbstractInHandler;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The sink that encrypts a stream as it arrives and stores the ciphertext. It buffers one segment
 * and one chunk, and a few further chunks are in flight to the store before it applies
 * back-pressure. A stream of any length thus needs about 3 MiB, up to 7 MiB while most memory is
 * free, or 1 MiB when memory is short, and allocates nothing before that is granted. Short streams
 * stay in memory and become {@link Extent.Inline}.
 *
 * <p>While its client is slow, it holds only the segment, and its {@link PartialChunk} is on a
 * drive. It reserves memory again for the moment in which it stores a complete chunk.
 *
 * <p>A segment is encrypted when the next byte arrives or the stream ends, since the last one is
 * marked as such; it is copied only if it does not arrive in one piece. When the stream fails or is
 * aborted, its blob is deleted.
 */
final class StreamSink
    extends AbstractGraphStageWithMaterializedValue<
        SinkShape<ByteString>, CompletionStage<StreamSink.Written>> {
  /**
   * Ciphertext up to this size is stored in the index. With 64 KiB, PUTs of that size reached 0.6
   * times the throughput under load, and snapshots were four times as large.
   */
  static final int INLINE_BYTES_MAX = 16 * 1024;

  private static final int CHUNKS_IN_FLIGHT = 2;

  /** While most memory is free: enough to fill the round trip to another zone. */
  private static final int CHUNKS_IN_FLIGHT_MAX = 6;

  private static final byte[] NO_BYTES = {};

  /** The result of storing a stream. */
  record Written(long plainLength, Extent.Location location) {}

  private final Inlet<ByteString> in = Inlet.create("plaintext");
  private final SinkShape<ByteString> shape = SinkShape.of(in);
  private final StreamEncryptor encryptor;
  private final Segments segments;
  private final BlobStore blobs;
  private final Bucket bucket;
  private final OptionalLong announced;
  private final StreamBufferBudget memory;
  private final CiphertextBuffers buffers;
  private final TransferPace pace;
  private final @Nullable RequestScope timed = Timeline.scope();

  /**
   * @param encryptor a new one; this sink can be materialized once
   * @param bucket decides where and how the blob is stored
   * @param announced plaintext length; a longer stream fails with IncompleteBody
   * @param memory the budget for buffers, shared with other streams
   */
  StreamSink(
      StreamEncryptor encryptor,
      BlobStore blobs,
      Bucket bucket,
      OptionalLong announced,
      StreamBufferBudget memory,
      CiphertextBuffers buffers,
      TransferPace pace) {
    this.pace = pace;
    this.encryptor = encryptor;
    this.segments = encryptor.segments();
    this.blobs = blobs;
    this.bucket = bucket;
    this.announced = announced;
    this.memory = memory;
    this.buffers = buffers;
  }

  @Override
  public SinkShape<ByteString> shape() {
    return shape;
  }

  @Override
  public Pair<GraphStageLogic, CompletionStage<Written>> createLogicAndMaterializedValuePair(
      Attributes attributes) {
    var logic = new Logic();
    return Pair.create(logic, logic.written);
  }

  /** Starts a blob of the bucket. */
  static BlobWriter blob(BlobStore blobs, Bucket bucket, OptionalLong storedLength) {
    return bucket.configuration().keepsCopies()
        ? blobs.beginUncoded(Scope.of(bucket), storedLength)
        : blobs.begin(Scope.of(bucket), storedLength);
  }

  /**
   * Finishes a blob, or abandons it on failure. The store keeps the order and remembers failed
   * chunks, so that this one stage covers all of them.
   */
  static CompletionStage<Written> finished(BlobWriter writer, long plainLength, long storedLength) {
    return writer
        .finish()
        .whenComplete(
            (nothing, cause) -> {
              if (cause != null) {
                writer.abandon();
              }
            })
        .thenApply(
            nothing -> new Written(plainLength, new Extent.Blob(writer.blobId(), storedLength)));
  }

  private final class Logic extends GraphStageLogic {
    private final CompletableFuture<Written> written = new CompletableFuture<>();
    private final long lengthMax = announced.orElse(segments.plainLengthMax());
    private byte[] segment = NO_BYTES;
    private final AsyncCallback<Runnable> resume = createAsyncCallback(this::advanceAfter);
    private int segmentFill;
    private long plainLength;
    private final PartialChunk chunk = new PartialChunk(encryptor, buffers, storedLength());

    /** What has arrived, and waits until the chunk is back in memory. */
    private @Nullable ByteString received;

    private final AtomicInteger holders = new AtomicInteger(1);
    private long reserved;
    private long asked;
    private @Nullable CompletionStage<Void> granted;

    /** Whether the stage waits for memory or for the spool. */
    private boolean waiting;

    /** Whether it has one of the permits of {@link StreamBufferBudget#slowUploads}. */
    private boolean permitted;

    private int inFlight;
    private volatile boolean ended;
    private @Nullable BlobWriter writer;

    private Logic() {
      super(shape);
      setHandler(
          in,
          new AbstractInHandler() {
            @Override
            public void onPush() {
              advanceAfter(() -> received = grab(in));
            }

            @Override
            public void onUpstreamFinish() {
              advanceAfter(() -> {});
            }

            @Override
            public void onUpstreamFailure(Throwable cause) {
              fail(cause);
            }
          });
    }

    @Override
    public void preStart() {
      // The end of the stream may have to wait for memory and for the spool.
      setKeepGoing(true);
      pace.onSlow(() -> resume.invoke(() -> {}));
      reserve(memory::reserve, () -> segment = new byte[segments.plainBytes()]);
    }

    private void reserve(LongFunction<CompletionStage<Void>> queue, Runnable next) {
      asked = wanted();
      var reservation =
          Timeline.within(timed, () -> Span.begin(Step.QUEUE).watch(queue.apply(asked)));
      granted = reservation;
      await(
          reservation,
          () -> {
            granted = null;
            reserved = asked;
            next.run();
          });
    }

    private void await(CompletionStage<Void> stage, Runnable next) {
      waiting = true;
      stage.whenComplete(
          (_, cause) ->
              resume.invoke(
                  () -> {
                    waiting = false;
                    if (cause == null) {
                      next.run();
                    } else {
                      fail(cause);
                    }
                  }));
    }

    /** Handles an event, and then takes the steps that it has made possible. */
    private void advanceAfter(Runnable event) {
      try {
        event.run();
        if (!waiting && !ended && !written.isDone()) {
          advance();
        }
      } catch (RuntimeException cause) {
        fail(cause);
      }
    }

    private void advance() {
      var bytes = received;
      boolean fillsChunk = bytes != null && segmentFill + bytes.size() > chunk.plainBytesLeft();
      if (chunk.isInSpool() && (fillsChunk || isClosed(in) || !pace.isSlow())) {
        reserve(memory::reserveInProgress, () -> await(chunk.load(), () -> {}));
      } else if (bytes != null) {
        received = null;
        accept(bytes);
        if (chunk.isInSpool()) {
          await(chunk.spooled(), () -> {});
        } else {
          advance();
        }
      } else if (isClosed(in)) {
        end();
        completeStage();
      } else if (chunk.isInSpool() || mayKeepMemory()) {
        pullIfRoom();
      } else if (inFlight == 0) {
        moveToSpool();
      }
    }

    private boolean mayKeepMemory() {
      if (!pace.isSlow()) {
        returnPermit();
        return true;
      }
      permitted = permitted || memory.slowUploads().tryAcquire();
      return permitted;
    }

    private void returnPermit() {
      if (permitted) {
        permitted = false;
        memory.slowUploads().release();
      }
    }

    private void moveToSpool() {
      if (writer != null) {
        writer.pause();
      }
      await(
          chunk.moveTo(blobs.spool()),
          () -> {
            memory.release(reserved);
            reserved = 0;
          });
    }

    /** Covers every exit without success: the stream has not ended then. */
    @Override
    public void postStop() {
      releaseMemory();
      returnPermit();
      segment = NO_BYTES;
      received = null;
      chunk.discard();
      if (!ended) {
        written.completeExceptionally(new StoreException(Failure.INCOMPLETE_BODY));
        if (writer != null) {
          writer.abandon();
        }
      }
    }

    private void fail(Throwable cause) {
      written.completeExceptionally(cause);
      failStage(cause);
    }

    /** Also releases a reservation that is granted only after the end. */
    private void releaseMemory() {
      if (reserved > 0) {
        release();
      } else if (granted != null) {
        granted.thenAccept(nothing -> memory.release(asked));
      }
    }

    /**
     * The reservation is shared by the stream and its chunks in flight, and ends with the last of
     * them.
     */
    private void release() {
      if (holders.decrementAndGet() == 0) {
        memory.release(reserved);
      }
    }

    private void pullIfRoom() {
      if (inFlight < (memory.isMostlyFree() ? CHUNKS_IN_FLIGHT_MAX : CHUNKS_IN_FLIGHT)
          && !hasBeenPulled(in)
          && (chunk.isInSpool() || hasBuffer())) {
        pull(in);
      }
    }

    /** Whether there is memory for the chunk being filled, besides those in flight. */
    private boolean hasBuffer() {
      long more = wanted() - reserved;
      if (more <= 0) {
        return true;
      }
      if (memory.reserveNow(more)) {
        reserved += more;
        return true;
      }
      // Otherwise the next chunk takes the place of one in flight.
      return inFlight == 0;
    }

    private long wanted() {
      return segments.plainBytes()
          + Math.min(
              storedLength().orElse(Long.MAX_VALUE), (inFlight + 1L) * BlobStore.CHUNK_BYTES);
    }

    private void accept(ByteString bytes) {
      plainLength += bytes.size();
      if (plainLength > lengthMax) {
        throw new StoreException(Failure.INCOMPLETE_BODY);
      }
      var plain = bytes.toArrayUnsafe();
      int whole = segments.plainBytes();
      for (int at = 0; at < plain.length; ) {
        if (segmentFill == whole) {
          seal(segment, 0, whole, false);
        }
        int taken = Math.min(plain.length - at, whole - segmentFill);
        if (taken == whole && at + taken < plain.length) {
          seal(plain, at, whole, false);
        } else {
          System.arraycopy(plain, at, segment, segmentFill, taken);
          segmentFill += taken;
        }
        at += taken;
      }
    }

    private void seal(byte[] plain, int offset, int length, boolean last) {
      chunk.seal(plain, offset, length, last);
      segmentFill = 0;
      if (chunk.length() == BlobStore.CHUNK_BYTES) {
        store(storedLength());
      }
    }

    private OptionalLong storedLength() {
      return announced.isPresent()
          ? OptionalLong.of(segments.storedLength(announced.getAsLong()))
          : OptionalLong.empty();
    }

    private void store(OptionalLong storedLength) {
      var to =
          writer == null ? Timeline.within(timed, () -> blob(blobs, bucket, storedLength)) : writer;
      writer = to;
      inFlight++;
      var full = chunk.take();
      if (to.usesSums()) {
        chunk.sumNext();
      }
      holders.incrementAndGet();
      to.append(full)
          .whenComplete(
              (nothing, cause) -> {
                release();
                if (cause == null) {
                  // Nothing is pulled after the end.
                  if (!ended) {
                    resume.invoke(this::onStored);
                  }
                } else {
                  resume.invoke(() -> fail(cause));
                }
              });
    }

    private void onStored() {
      inFlight--;
      // A slow client keeps no more than the node has admitted it with.
      long spare = reserved - wanted();
      if (spare > 0) {
        reserved -= spare;
        memory.release(spare);
      }
    }

    private void end() {
      if (announced.isPresent() && plainLength != announced.getAsLong()) {
        throw new StoreException(Failure.INCOMPLETE_BODY);
      }
      seal(segment, 0, segmentFill, true);
      int chunkFill = chunk.length();
      if (writer == null && chunkFill <= INLINE_BYTES_MAX) {
        blobs.requireRoom(chunkFill);
        ended = true;
        var ciphertext = Arrays.copyOf(chunk.take().bytes, chunkFill);
        written.complete(new Written(plainLength, new Extent.Inline(ciphertext)));
        return;
      }
      if (chunkFill > 0) {
        // A blob that begins only now has a known length, announced or not.
        store(OptionalLong.of(chunk.storedLength()));
      }
      finish(Objects.requireNonNull(writer));
    }

    private void finish(BlobWriter writer) {
      ended = true;
      finished(writer, plainLength, chunk.storedLength())
          .whenComplete(
              (stored, cause) -> {
                if (cause == null) {
                  written.complete(stored);
                } else {
                  written.completeExceptionally(cause);
                }
              });
    }
  }
}
