package coffer.node.storage.write;

import coffer.node.peer.placement.Code;
import coffer.node.storage.BlobStore;
import coffer.node.storage.ShardSums;
import coffer.node.storage.SharedArray;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.erasure.CodingResources;
import coffer.node.storage.erasure.Stripes;
import coffer.node.storage.piece.PieceStep;
import coffer.node.storage.piece.PieceWriter;
import coffer.node.storage.piece.PlacedPiece;
import coffer.node.storage.quorum.QuorumWrite;
import coffer.node.storage.quorum.WriteEvent;
import coffer.node.storage.quorum.WriteState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/**
 * The striping of an erasure code. A chunk that is known to be a whole cell is sent at once, and
 * parity follows when its stripe is complete. Chunks of the next stripe are accepted as the cells
 * of this one are confirmed, so that the writer holds about k+m cells. They come by way of a {@link
 * StripeIntake}, which has the memory for them.
 *
 * <p>The encoder belongs to the tasks in the chain {@link #encoding}, which run on the coder's
 * threads. All other fields belong to the writer's serial executor.
 */
final class ShardStriping implements Striping {
  private static final int CHUNK = BlobStore.CHUNK_BYTES;

  private final QuorumWriter writer;
  private final Code code;
  private final OptionalLong storedBytes;
  private final Executor coder;
  private final StripeEncoder encoder;
  private final StripeIntake intake;

  /** The appends that the caller still waits for, in order. */
  private final Deque<Appended> waiting = new ArrayDeque<>();

  /** The chunks of the incomplete stripe. */
  private List<SharedArray> gathered = new ArrayList<>();

  /** The chunks of the first stripe, from its encoding until it is settled. */
  private List<SharedArray> first = List.of();

  private CompletableFuture<Void> encoding = CompletableFuture.completedFuture(null);
  private long appendedBytes;

  /** The bytes that have come through the intake. */
  private long bytes;

  private boolean ended;
  private boolean paused;
  private boolean stopped;

  private record Appended(int chunk, CompletableFuture<Void> accepted) {}

  /**
   * @param storedBytes the whole length, if known
   * @param local has the spool for a slow client
   */
  ShardStriping(
      QuorumWriter writer,
      Code code,
      OptionalLong storedBytes,
      LocalBlobs local,
      CodingResources resources) {
    this.writer = writer;
    this.code = code;
    this.storedBytes = storedBytes;
    coder = resources.coder();
    encoder = new StripeEncoder(writer.blobId(), code, resources.buffers());
    long cellBytes = Math.min(shardBytes(writer.blobId(), code, storedBytes).orElse(CHUNK), CHUNK);
    long needed = code.width() * cellBytes;
    intake =
        new StripeIntake(
            new IntakeReceiver(), code.data(), resources.writing(), needed, local, writer.serial);
  }

  /** The length of each shard, if that of the blob is known. */
  static OptionalLong shardBytes(String blobId, Code code, OptionalLong storedBytes) {
    return storedBytes.isPresent()
        ? OptionalLong.of(Stripes.of(blobId, code, storedBytes.getAsLong()).shardBytes())
        : OptionalLong.empty();
  }

  @Override
  public void append(SharedArray chunk, CompletableFuture<Void> accepted) {
    paused = false;
    appendedBytes += chunk.length;
    intake.add(chunk, appendedBytes >= storedBytes.orElse(Long.MAX_VALUE), accepted);
  }

  @Override
  public void end() {
    paused = false;
    intake.end();
  }

  @Override
  public void pause() {
    paused = true;
  }

  @Override
  public void poll() {
    if (waitsForClient()) {
      intake.foundIdle();
    }
  }

  private boolean waitsForClient() {
    var write = writer.progress();
    return write.state() instanceof WriteState.Open
        && !ended
        && waiting.isEmpty()
        && write.sent().stripes() == bytes / stripeBytes()
        && writer.isIdle();
  }

  /** What the intake passes its chunks to. */
  private final class IntakeReceiver implements StripeIntake.Coder {
    @Override
    public void take(SharedArray chunk, CompletableFuture<Void> accepted) {
      waiting.add(new Appended(Math.toIntExact(bytes / CHUNK), accepted));
      gather(chunk);
      advanced(writer.progress());
    }

    @Override
    public void end() {
      if (!ended) {
        if (storedBytes.isPresent() || bytes == 0) {
          throw new IllegalStateException("blob " + writer.blobId() + " lacks chunks");
        }
        ended = true;
        encode();
      }
    }

    @Override
    public List<SharedArray> suspend() {
      var chunks = gathered;
      gathered = new ArrayList<>();
      return chunks;
    }

    @Override
    public void resume(List<SharedArray> chunks) {
      gathered.addAll(chunks);
    }

    @Override
    public void fail(Throwable cause) {
      writer.fail(cause);
    }
  }

  private void gather(SharedArray chunk) {
    long most = Math.min(CHUNK, storedBytes.orElse(Long.MAX_VALUE) - bytes);
    boolean fits = storedBytes.isPresent() ? chunk.length == most : chunk.length <= most;
    if (ended || chunk.length <= 0 || !fits) {
      throw new IllegalArgumentException("not the next chunk of blob " + writer.blobId());
    }
    if (isSentEarly(bytes / stripeBytes())) {
      writer.sendAhead(gathered.size(), chunk);
    }
    gathered.add(chunk);
    bytes += chunk.length;
    ended = chunk.length < CHUNK || bytes == storedBytes.orElse(-1);
    if (ended || gathered.size() == code.data()) {
      encode();
    }
  }

  /** Whether the chunks of a stripe are known to be its cells before it is complete. */
  private boolean isSentEarly(long stripe) {
    return (stripe + 1) * stripeBytes() <= storedBytes.orElse(0);
  }

  private long stripeBytes() {
    return (long) code.data() * CHUNK;
  }

  /** Has the gathered chunks encoded, if there are any, and sent; with the end if they are last. */
  private void encode() {
    var chunks = gathered;
    gathered = new ArrayList<>();
    intake.stripeTaken();
    if (!chunks.isEmpty() && bytes <= stripeBytes()) {
      first = chunks.stream().map(SharedArray::share).toList();
    }
    long soFar = bytes;
    boolean last = ended;
    withEncoder(
        () -> {
          var cells = chunks.isEmpty() ? List.<SharedArray>of() : encoder.encode(chunks, soFar);
          var end = last ? Optional.of(encoder.sums(soFar)) : Optional.<ShardSums>empty();
          writer.serial.execute(() -> send(cells, end));
        });
  }

  private void withEncoder(Runnable work) {
    encoding = encoding.thenRunAsync(work, coder);
    encoding.whenComplete(
        (_, failed) -> {
          if (failed != null) {
            writer.serial.execute(() -> writer.fail(failed));
          }
        });
  }

  /**
   * @param cells one for each shard, or none if there is only the end
   */
  private void send(List<SharedArray> cells, Optional<ShardSums> end) {
    int stripe = writer.progress().sent().stripes();
    int firstUnsent = isSentEarly(stripe) ? code.data() : 0;
    writer.send(
        shard -> {
          boolean hasCell = !cells.isEmpty() && shard >= firstUnsent;
          var cell = hasCell ? Optional.of(cells.get(shard)) : Optional.<SharedArray>empty();
          return new PieceStep(cell, end.isPresent(), end);
        },
        new WriteEvent.Sent(cells.isEmpty() ? stripe : stripe + 1, end.isPresent()));
    cells.forEach(SharedArray::release);
  }

  @Override
  public void advanced(QuorumWrite write) {
    if (write.settled() > 0 || write.state() instanceof WriteState.Durable) {
      first.forEach(SharedArray::release);
      first = List.of();
    }
    switch (write.state()) {
      case WriteState.Open _ -> {
        while (!waiting.isEmpty() && hasRoomAfter(waiting.element().chunk, write)) {
          waiting.remove().accepted.complete(null);
        }
        if (paused && waitsForClient()) {
          intake.rest();
        }
      }
      case WriteState.Durable _ -> {
        intake.release();
        while (!waiting.isEmpty()) {
          waiting.remove().accepted.complete(null);
        }
      }
      case WriteState.Broken broken -> stop(broken);
    }
  }

  /** Depends only on earlier stripes, since the caller may wait before it completes this one. */
  private boolean hasRoomAfter(int chunk, QuorumWrite write) {
    int stripe = chunk / code.data();
    int gathering = chunk % code.data() + 1;
    if (write.settled() >= stripe) {
      return true;
    }
    // Until the first stripe is settled, a restart has only its chunks.
    return stripe > 1
        && write.settled() == stripe - 1
        && write.sent().stripes() >= stripe
        && gathering < code.data()
        && gathering + write.unconfirmed(stripe - 1) <= code.width();
  }

  /** Unless the blob has failed, its memory stays reserved for reading the remains back. */
  private void stop(WriteState.Broken state) {
    if (!stopped) {
      stopped = true;
      intake.stop(state.error());
    }
    if (state instanceof WriteState.Failed) {
      intake.release();
    }
    while (!waiting.isEmpty()) {
      waiting.remove().accepted.completeExceptionally(state.error());
    }
  }

  @Override
  public CompletionStage<BlobRemains> remains(Map<PlacedPiece, PieceWriter> flushed) {
    var remains = new CompletableFuture<BlobRemains>();
    intake.unspool(unsent -> remains.complete(remains(flushed, unsent)));
    return remains;
  }

  /**
   * @param unsent the chunks that follow the gathered ones, and went straight to the spool
   */
  private BlobRemains remains(Map<PlacedPiece, PieceWriter> flushed, List<SharedArray> unsent) {
    var rest =
        Stream.concat((first.isEmpty() ? gathered : first).stream(), unsent.stream())
            .map(SharedArray::exact)
            .toList();
    if (writer.progress().state() instanceof WriteState.Lost) {
      return _ -> CompletableFuture.completedFuture(rest);
    }
    var stripes = Stripes.of(writer.blobId(), code, bytes - (long) gathered.size() * CHUNK);
    if (!ended) {
      var early = isSentEarly(bytes / stripeBytes()) ? gathered : List.<SharedArray>of();
      withEncoder(
          () -> {
            encoder.addUnencoded(early);
            var end = Optional.of(encoder.sums(stripes.blobBytes()));
            writer.serial.execute(() -> send(List.of(), end));
          });
    }
    return new ShardRemains(stripes, flushed, rest, coder);
  }
}
