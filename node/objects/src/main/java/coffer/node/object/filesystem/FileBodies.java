package coffer.node.object.filesystem;

import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.object.Body;
import coffer.store.object.Body.Digests;
import coffer.store.object.Plaintext;
import coffer.store.object.TransferPace;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** The transfer of bytes between clients and files. */
final class FileBodies {
  private static final int PIECE_BYTES = 256 * 1024;

  private final FileThreads threads;
  private final Materializer materializer;

  FileBodies(FileThreads threads, Materializer materializer) {
    this.threads = threads;
    this.materializer = materializer;
  }

  /** Writes a body to a new file and forces it to the disk. The file is deleted if that fails. */
  CompletionStage<Digests> write(Body body, Path file) {
    return threads
        .run(() -> FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE))
        .thenCompose(channel -> write(body, channel))
        .exceptionallyCompose(
            failure ->
                threads
                    .run(() -> Files.deleteIfExists(file))
                    .thenCompose(deleted -> CompletableFuture.failedFuture(failure)));
  }

  private CompletionStage<Digests> write(Body body, FileChannel channel) {
    return bytes(body)
        .mapAsync(1, piece -> threads.run(() -> write(channel, piece)))
        .runWith(Sink.ignore(), materializer)
        .thenCompose(done -> body.digests())
        .thenCompose(
            digests ->
                threads.run(
                    () -> {
                      channel.force(true);
                      return digests;
                    }))
        .whenComplete((digests, failure) -> closed(channel));
  }

  private static Source<ByteString, NotUsed> bytes(Body body) {
    return body.whole().map(Source::single).orElseGet(body::bytes);
  }

  private static Done write(FileChannel channel, ByteString piece) throws IOException {
    var bytes = piece.asByteBuffer();
    while (bytes.hasRemaining()) {
      channel.write(bytes);
    }
    return Done.getInstance();
  }

  /** Bytes that were forced to the disk before do not depend on it. */
  private static void closed(FileChannel channel) {
    try {
      channel.close();
    } catch (IOException ignored) {
      // Nothing more can be done about it.
    }
  }

  /** Opens a file that must still be the one that was found. */
  interface Opening {
    FileChannel open() throws IOException;
  }

  /** Reads a range: at once if it is small, otherwise while the client receives it. */
  CompletionStage<Plaintext> read(Opening opening, long from, long length, TransferPace pace) {
    if (length <= Math.min(PIECE_BYTES, pace.pieceBytes())) {
      return threads.run(
          () -> {
            try (var channel = opening.open()) {
              return new Plaintext.Whole(piece(channel, from, (int) length));
            }
          });
    }
    var range =
        Source.unfoldResourceAsync(
            () -> threads.run(() -> new Reading(opening.open(), from, from + length)),
            reading -> threads.run(() -> reading.next(Math.min(PIECE_BYTES, pace.pieceBytes()))),
            reading -> threads.run(reading::close));
    return CompletableFuture.completedStage(
        new Plaintext.Streamed(range.mapMaterializedValue(used -> NotUsed.getInstance())));
  }

  private static ByteString piece(FileChannel channel, long from, int length) throws IOException {
    var bytes = ByteBuffer.allocate(length);
    while (bytes.hasRemaining()) {
      if (channel.read(bytes, from + bytes.position()) < 0) {
        throw new StoreException(Failure.UNAVAILABLE, "The file became shorter while it was read.");
      }
    }
    return ByteString.fromArrayUnsafe(bytes.array());
  }

  /** A file that is being sent. */
  private static final class Reading {
    private final FileChannel channel;
    private final long end;
    private long at;

    Reading(FileChannel channel, long from, long end) {
      this.channel = channel;
      this.at = from;
      this.end = end;
    }

    Optional<ByteString> next(int bytesMax) throws IOException {
      if (at == end) {
        return Optional.empty();
      }
      var piece = piece(channel, at, (int) Math.min(bytesMax, end - at));
      at += piece.size();
      return Optional.of(piece);
    }

    Done close() throws IOException {
      channel.close();
      return Done.getInstance();
    }
  }
}
