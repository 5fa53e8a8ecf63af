package coffer.node.backup;

import coffer.node.backup.NodeCall.Chunk;
import coffer.node.backup.place.BackupPlace;
import coffer.node.backup.place.PlaceFiles;
import coffer.node.blob.disk.ChunkLayout;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The copying of blobs that a place lacks, in calls for several chunks at a time. A blob that no
 * node has may be moving from one to another: all of these are tried again together at the end.
 */
final class BlobCopy implements AutoCloseable {
  private static final List<Duration> PAUSES =
      List.of(Duration.ofSeconds(1), Duration.ofSeconds(4));
  private static final long PROGRESS_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

  private final NodeConnection node;
  private final Pace pace;
  private final Consumer<String> progress;
  private final PackWriter packs;
  private final BlobIds known = new BlobIds();
  private final List<Chunk> wanted = new ArrayList<>();
  private List<Unread> unread = new ArrayList<>();
  private String group = "";
  private long wantedBytes;
  private long count;
  private long reportedAt = System.nanoTime();

  private record Unread(String group, String blob, long storedBytes) {}

  /**
   * @param files decides which copies in the place count
   */
  BlobCopy(
      NodeConnection node,
      BackupPlace place,
      PlaceFiles files,
      Pace pace,
      Consumer<String> progress)
      throws IOException {
    this.node = node;
    this.pace = pace;
    this.progress = progress;
    packs = new PackWriter(place);
    var damaged = new BlobIds();
    PackDirectory.forEachBlob(place, blob -> blob.addTo(blob.isSound(files) ? known : damaged))
        .forEach(directory -> progress.accept(directory + ": copying its blobs again"));
    long lost = damaged.without(known).size();
    if (lost > 0) {
      progress.accept(
          "%,d blobs are in packs that are missing or damaged: copying again those that are needed"
              .formatted(lost));
    }
  }

  /** Whether the place has the blob, or will have it. */
  boolean has(String blob) {
    return known.contains(blob);
  }

  /** Copies the blobs of a list, unless the place has them. */
  void add(String of, NodeFile list) throws IOException {
    for (long at = 0; at < list.length(); ) {
      int length = (int) Math.min(list.length() - at, NodeCall.DATA_BYTES_MAX / 24 * 24);
      BlobList.read(
          new ByteArrayInputStream(list.read(at, length)),
          (blob, storedBytes) -> {
            if (known.add(blob)) {
              add(of, blob, storedBytes);
            }
          });
      at += length;
    }
  }

  private void add(String of, String blob, long storedBytes) throws IOException {
    if (!group.equals(of)) {
      copy();
      group = of;
    }
    int chunks = ChunkLayout.chunksFor(storedBytes);
    for (int number = 0; number < chunks && !isUnread(blob); number++) {
      var chunk = new Chunk(blob, number, storedBytes);
      int bytes = ChunkReads.lengthOf(chunk) + Integer.BYTES;
      if (wantedBytes + bytes > NodeCall.DATA_BYTES_MAX) {
        copy();
      }
      wanted.add(chunk);
      wantedBytes += bytes;
    }
  }

  /** The chunks of a blob come one after the other, so only the last entry can be its own. */
  private boolean isUnread(String blob) {
    return !unread.isEmpty() && unread.getLast().blob.equals(blob);
  }

  private void copy() throws IOException {
    if (wanted.isEmpty()) {
      return;
    }
    var answer = ByteBuffer.wrap(node.call(new NodeCall.ReadChunks(group, List.copyOf(wanted))));
    for (var chunk : wanted) {
      int length = answer.getInt();
      if (!isUnread(chunk.blob())) {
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
      unread.add(new Unread(group, chunk.blob(), chunk.storedBytes()));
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
    if (System.nanoTime() - reportedAt > PROGRESS_INTERVAL_NS) {
      reportedAt = System.nanoTime();
      progress.accept(
          "%,d blobs, %,d MiB copied so far%s"
              .formatted(
                  count,
                  packs.bytes() >> 20,
                  unread.isEmpty() ? "" : "; %,d blobs cannot be read".formatted(unread.size())));
    }
  }

  /** Returns when all blobs that can be read are durable and listed. */
  void finish() throws IOException {
    endRound();
    for (var pause : PAUSES) {
      if (unread.isEmpty()) {
        return;
      }
      progress.accept(
          "%,d blobs cannot be read from any node: trying again".formatted(unread.size()));
      sleep(pause);
      var again = unread;
      unread = new ArrayList<>();
      for (var blob : again) {
        add(blob.group, blob.blob, blob.storedBytes);
      }
      endRound();
    }
  }

  /** Ends the directory: earlier releases cannot tell two attempts at a blob apart within one. */
  private void endRound() throws IOException {
    copy();
    packs.finish();
  }

  private static void sleep(Duration pause) throws IOException {
    try {
      Thread.sleep(pause);
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", stopping);
    }
  }

  /** Whether a later listing of the place has all packs that were written. */
  boolean isStoredIn(PlaceFiles later) {
    return packs.isStoredIn(later);
  }

  long count() {
    return count;
  }

  long bytes() {
    return packs.bytes();
  }

  /** The blobs that no node has. */
  List<String> missing() {
    return unread.stream().map(Unread::blob).toList();
  }

  @Override
  public void close() {
    packs.close();
  }
}
