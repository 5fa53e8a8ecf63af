package coffer.node.backup;

import coffer.node.backup.format.BlobIds;
import coffer.node.backup.format.PackDirectory;
import coffer.node.backup.format.PackWriter;
import coffer.node.backup.place.PlaceFiles;
import coffer.node.backup.place.UnreachablePlaceException;
import coffer.node.backup.service.ChunkReads;
import coffer.node.backup.service.NodeCall;
import coffer.node.backup.service.NodeCall.Chunk;
import coffer.node.runtime.Count;
import coffer.node.runtime.pace.Heartbeat;
import coffer.node.runtime.scratch.Scratch;
import coffer.node.storage.disk.ChunkLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The copying of blobs that a place lacks, in the order of their ids, which is that of a node's
 * disk, and in calls for several chunks at a time. A blob that no node has may be moving from one
 * to another: all of these are tried again together at the end.
 */
final class BlobCopy implements AutoCloseable {
  private static final List<Duration> PAUSES =
      List.of(Duration.ofSeconds(1), Duration.ofSeconds(4));

  private final NodeConnection node;
  private final Pace pace;
  private final Consumer<String> progress;
  private final Heartbeat heartbeat;
  private final PackWriter packs;
  private final Scratch scratch;

  /** The blobs that the place has. */
  private final BlobIds known;

  private final List<Chunk> wanted = new ArrayList<>();

  /** By group: the blobs to copy in the next round; after the last, those that no node has. */
  private Map<String, BlobIds> lacking = new LinkedHashMap<>();

  private String lastUnread = "";
  private String group = "";
  private long wantedBytes;
  private long count;

  /**
   * @param files decides which copies in the place count, and learns of the new ones
   */
  BlobCopy(NodeConnection node, PlaceFiles files, Pace pace, Consumer<String> progress)
      throws IOException {
    this.node = node;
    this.pace = pace;
    this.progress = progress;
    heartbeat = new Heartbeat(progress);
    scratch = files.scratch();
    known = new BlobIds(scratch);
    var damaged = new BlobIds(scratch);
    PackDirectory.forEachBlob(
        files,
        directory -> progress.accept(directory + ": copying its blobs again"),
        blob -> (blob.isSound(files) ? known : damaged).add(blob.id()));
    long lost = damaged.without(known).size();
    if (lost > 0) {
      progress.accept(
          "missing or damaged packs held %s: copying those that are still needed again"
              .formatted(Count.of(lost, "blob")));
    }
    packs = new PackWriter(files.place(), files::add);
  }

  /** Whether the place had the blob at the beginning. */
  boolean has(String blob) {
    return known.contains(blob);
  }

  /** Notes a blob for {@link #finish}, unless the place has it. */
  void want(String of, String blob, long storedBytes) {
    if (!known.contains(blob)) {
      lacking(of).add(blob, storedBytes);
    }
  }

  private BlobIds lacking(String of) {
    return lacking.computeIfAbsent(of, name -> new BlobIds(scratch));
  }

  private void add(String blob, long storedBytes) throws IOException {
    int chunks = ChunkLayout.chunksFor(storedBytes);
    for (int number = 0; number < chunks && !blob.equals(lastUnread); number++) {
      var chunk = new Chunk(blob, number, storedBytes);
      int bytes = ChunkReads.lengthOf(chunk) + Integer.BYTES;
      if (wantedBytes + bytes > NodeCall.DATA_BYTES_MAX || wanted.size() == NodeCall.CHUNKS_MAX) {
        copy();
      }
      wanted.add(chunk);
      wantedBytes += bytes;
    }
  }

  private void copy() throws IOException {
    if (wanted.isEmpty()) {
      return;
    }
    var answer = ByteBuffer.wrap(node.call(new NodeCall.ReadChunks(group, List.copyOf(wanted))));
    for (var chunk : wanted) {
      int length = answer.getInt();
      if (!chunk.blob().equals(lastUnread)) {
        keep(chunk, answer, length);
      }
      answer.position(answer.position() + Math.max(0, length));
    }
    wanted.clear();
    wantedBytes = 0;
    pace.take(answer.limit());
    tell();
  }

  private void keep(Chunk chunk, ByteBuffer answer, int length) throws IOException {
    if (length < 0) {
      lastUnread = chunk.blob();
      lacking(group).add(chunk.blob(), chunk.storedBytes());
      return;
    }
    packs.add(
        chunk.blob(),
        chunk.storedBytes(),
        chunk.number(),
        answer.array(),
        answer.position(),
        length);
    if (chunk.number() + 1 == ChunkLayout.chunksFor(chunk.storedBytes())) {
      count++;
    }
  }

  private void tell() {
    heartbeat.offer(
        () ->
            "%s, %,d MiB copied so far%s"
                .formatted(
                    Count.of(count, "blob"),
                    packs.bytes() >> 20,
                    unread() == 0
                        ? ""
                        : "; %s cannot be read".formatted(Count.of(unread(), "blob"))));
  }

  /** Copies the blobs; returns when all that can be read are durable and listed. */
  void finish() throws IOException {
    copyLacking();
    for (var pause : PAUSES) {
      if (unread() == 0) {
        return;
      }
      progress.accept(Count.of(unread(), "blob") + " cannot be read from any node: retrying");
      sleep(pause);
      copyLacking();
    }
  }

  /** Ends the directory: earlier releases cannot tell two attempts at a blob apart within one. */
  private void copyLacking() throws IOException {
    var round = lacking;
    lacking = new LinkedHashMap<>();
    lastUnread = "";
    try {
      for (var blobs : round.entrySet()) {
        group = blobs.getKey();
        blobs.getValue().forEach(this::add);
        copy();
      }
    } catch (IOException failed) {
      keepCopied(failed);
      throw failed;
    }
    packs.finish();
  }

  /** When the node stops, the place can still take what has come so far. */
  private void keepCopied(IOException failed) {
    try {
      if (!(failed instanceof UnreachablePlaceException)) {
        packs.finish();
      }
    } catch (IOException too) {
      failed.addSuppressed(too);
    }
  }

  private long unread() {
    return lacking.values().stream().mapToLong(BlobIds::size).sum();
  }

  private static void sleep(Duration pause) throws IOException {
    try {
      Thread.sleep(pause);
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", stopping);
    }
  }

  long count() {
    return count;
  }

  long bytes() {
    return packs.bytes();
  }

  /** The blobs that no node has. */
  BlobIds missing() throws IOException {
    var all = new BlobIds(scratch);
    for (var blobs : lacking.values()) {
      blobs.forEach(all::add);
    }
    return all;
  }

  @Override
  public void close() {
    packs.close();
  }
}
