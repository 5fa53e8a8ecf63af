package coffer.node.index.checkpoint;

import coffer.node.index.database.IndexRows;
import coffer.node.index.database.RowCache;
import coffer.node.index.log.LogPosition;
import coffer.node.index.log.raft.KeptLog;
import coffer.node.index.log.raft.SegmentFolder;
import coffer.node.index.row.RowChanges;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerNode;
import coffer.node.peer.PeerPath;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** A node's rows, log files and sender without Raft, and the link by which others reach it. */
final class TestNode implements PeerCalls, AutoCloseable {
  static final int ENTRY_BYTES = 256 << 10;
  static final int NEAR_ENTRIES = 4;

  private static final String GROUP = "zone/z";

  final Path folder;
  final SegmentFolder log;

  /** The keys and the budget take effect at the next {@link #restart}. */
  RowKeyring keys = SomeRows.keys(1);

  long keptLogBytes = Long.MAX_VALUE;
  long freeBytes = 1L << 40;
  Instant now = Instant.parse("2026-01-01T00:00:00Z");

  /** Bytes of answers so far, and after how many the link is down. */
  long sent;

  long breaksAt = Long.MAX_VALUE;
  boolean sendsNoFiles;
  Consumer<Request> beforeAnswer = request -> {};

  IndexRows rows;
  Sender sender;
  Receiver receiver;

  private final RowCache cache = new RowCache(1 << 20);
  private final Random random = new Random(1);
  private KeptLog kept;
  private List<TestNode> others = List.of();

  TestNode(Path folder) throws IOException {
    this.folder = folder;
    log = new SegmentFolder(folder.resolve("raft"), GROUP);
    open();
  }

  void knows(TestNode... nodes) {
    others = List.of(nodes);
  }

  private void open() {
    rows = new IndexRows(folder.resolve("index"), cache, keys.strictGuard());
    var replica =
        new Replica(GROUP, rows, keys, () -> rows.applied(), NEAR_ENTRIES, () -> freeBytes);
    kept = new KeptLog(folder.resolve("raft"), GROUP, keptLogBytes);
    sender = new Sender(replica, kept, () -> now);
    receiver = new Receiver(replica, leader -> sources(), () -> now);
  }

  private List<RowSource> sources() {
    return others.stream()
        .map(other -> new RowSource(PeerNode.member(other.name(), 1), GROUP, other))
        .toList();
  }

  private String name() {
    return folder.getFileName().toString();
  }

  void restart() {
    rows.close();
    open();
  }

  /** Writes entries, and purges all but the last. Nodes write the same ones. */
  void write(int entries) throws IOException {
    for (int left = entries; left > 0; left--) {
      write(SomeRows.changes(random, ENTRY_BYTES >> 12, 1 << 12));
    }
    long purged = rows.persist().index() - 1;
    kept.beforePurge(purged);
    log.purge(purged);
  }

  void write(RowChanges changes) throws IOException {
    var at = new LogPosition(1, rows.applied().index() + 1);
    log.append(at, changes.encode());
    rows.apply(at, changes.encode());
  }

  /** Catches up with the first node that it knows, or another. */
  boolean catchUp() throws IOException {
    return receiver.catchUp("", others.getLast().rows.applied().index() - 1, rows::apply);
  }

  @Override
  public InputStream open(Member to, String path, byte[] body, Duration timeout)
      throws IOException {

    if (sent >= breaksAt) {
      throw new PeerException.Unreached("down");
    }
    int from = PeerPath.CHECKPOINT.text().length();
    var request = Request.decode(path.substring(from, path.indexOf('/', from))).orElseThrow();
    beforeAnswer.accept(request);
    if (sendsNoFiles && request instanceof Request.Checkpoint) {
      // The offer of a node whose rows the caller could not verify is empty.
      return InputStream.nullInputStream();
    }
    var answer = new ByteArrayOutputStream();
    sender.answer("caller", request, answer);
    var arrived =
        Arrays.copyOf(answer.toByteArray(), (int) Math.min(answer.size(), breaksAt - sent));
    sent += arrived.length;
    return new ByteArrayInputStream(arrived);
  }

  @Override
  public CompletionStage<byte[]> call(Member to, String path, byte[] body, Duration timeout) {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean reachable(Member member) {
    return sent < breaksAt;
  }

  @Override
  public void close() {
    rows.close();
    cache.close();
  }
}
