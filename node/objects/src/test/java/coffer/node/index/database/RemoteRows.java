package coffer.node.index.database;

import static coffer.node.storage.MemoryCluster.OBJECTS;
import static coffer.node.storage.MemoryCluster.REGION;

import coffer.node.index.GroupBlobList;
import coffer.node.index.GroupRows;
import coffer.node.index.log.Doubts;
import coffer.node.index.log.LogPosition;
import coffer.node.index.record.Extent;
import coffer.node.index.record.Samples;
import coffer.node.index.row.CorruptRowException;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.peer.PeerHandler;
import coffer.node.peer.PeerPath;
import coffer.node.peer.Responder;
import coffer.node.peer.Responders;
import coffer.node.peer.partition.BlobList;
import coffer.node.peer.partition.DirectoryBlobList;
import coffer.node.peer.partition.MergedBlobList;
import coffer.node.peer.partition.remote.ListHandler;
import coffer.node.peer.partition.remote.Purpose;
import coffer.node.peer.partition.remote.RemoteBlobList;
import coffer.node.peer.partition.remote.ReplicaList;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.MemoryCluster;
import coffer.node.storage.MemoryCluster.Node;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * A group of a {@link MemoryCluster} that only some nodes hold. Its replicas have real rows, and
 * are as stale as they can be: each applies the log only when it passes a barrier.
 */
public final class RemoteRows implements AutoCloseable {
  /** The names of the questions that have reached a replica. */
  public final List<String> questions = new ArrayList<>();

  /** Gets the name of each question before it is answered. */
  public Consumer<String> beforeAnswer = _ -> {};

  private final MemoryCluster cluster;
  private final Path folder;
  private final List<RowChanges> log = new ArrayList<>();
  private final Map<Node, Replica> replicas = new HashMap<>();
  private final Random random = new Random(101);
  private int folders;

  /** A replica, with switches for its failures. */
  public final class Replica {
    /** Whether its barriers fail, as when it is far behind or has no leader. */
    public boolean stuck;

    /** Whether its barriers pass although it applies nothing, which would be a bug. */
    public boolean skipsBarriers;

    /** Whether its node has dropped it. */
    public boolean gone;

    public Doubts doubts = Doubts.NONE;

    /** What becomes of its answers on their way. */
    public UnaryOperator<byte[]> garbling = UnaryOperator.identity();

    private IndexRows rows = open();
    private List<Responder> responders = responders();

    private List<Responder> responders() {
      var list =
          new GroupBlobList(new GroupRows(OBJECTS, REGION, rows, () -> doubts), this::barrier);
      // Each look at the clock takes a second, so a step of a scan reads one page of rows.
      var nanos = new AtomicLong();
      return new ListHandler(
              name -> Optional.<ReplicaList>of(list).filter(_ -> name.equals(OBJECTS) && !gone),
              Runnable::run,
              Runnable::run,
              () -> nanos.addAndGet(1_000_000_000))
          .responders();
    }

    private CompletionStage<Void> barrier() {
      if (stuck) {
        return CompletableFuture.failedStage(new IllegalStateException("it does not catch up"));
      }
      for (int next = (int) applied(); next < log.size() && !skipsBarriers; next++) {
        rows.apply(new LogPosition(1, next + 1), log.get(next).encode());
      }
      return CompletableFuture.completedStage(null);
    }

    public long applied() {
      return Math.max(0, rows.applied().index());
    }

    /** Its list as its own node reads it. */
    public BlobList local() {
      return new GroupBlobList(new GroupRows(OBJECTS, REGION, rows, () -> doubts), this::barrier);
    }

    /** Begins or ends the replacement of its rows after damage. */
    public void refilling(boolean begins) {
      if (begins) {
        rows.health().onDamage(_ -> true);
        rows.health().found(new CorruptRowException("a damaged row"));
      } else {
        rows.health().whole();
      }
    }

    /** Restarts its node, which has flushed no row. */
    public void restart() {
      rows.close();
      rows = open();
      responders = responders();
    }

    private CompletionStage<PeerHandler.Answer> answer(PeerPath path, PeerHandler.Call call) {
      var question = path.text().substring("/list/".length());
      questions.add(question);
      beforeAnswer.accept(question);
      return Responders.handle(responders, call.caller(), path.text(), call.body())
          .thenApply(
              answer ->
                  answer instanceof PeerHandler.Answer.Whole(var body)
                      ? new PeerHandler.Answer.Whole(garbling.apply(body))
                      : answer);
    }
  }

  /** Puts the group on the first so many nodes. */
  public RemoteRows(MemoryCluster cluster, int holders, Path folder) {
    this.cluster = cluster;
    this.folder = folder;
    cluster.objectsOn = List.copyOf(cluster.nodes.subList(0, holders));
    for (var node : cluster.objectsOn) {
      var replica = new Replica();
      replicas.put(node, replica);
      for (var responder : replica.responders) {
        node.handlers.put(responder.path(), call -> replica.answer(responder.path(), call));
      }
    }
  }

  private IndexRows open() {
    return new IndexRows(folder.resolve("replica-" + folders++));
  }

  public Replica on(Node node) {
    return Objects.requireNonNull(replicas.get(node));
  }

  /** The list of a node that has only the region's and its zone's rows, which name no blob. */
  public BlobList listOf(Node node, Purpose purpose) {
    return new DirectoryBlobList(
        node,
        new MergedBlobList(List.of()),
        Set.of(REGION.id(), new Scope.Zone(node.member.zone()).id()),
        group -> new RemoteBlobList(group, purpose, node, cluster.network, cluster.time.clock()));
  }

  /** A new ID of a codable blob, or of one that stays a copy, in one partition. */
  public String id(int partition, boolean codable, Duration age) {
    long millis = cluster.time.clock().instant().minus(age).toEpochMilli();
    long high = (codable ? 3L : 1L) << 56 | millis << 8;
    long low = random.nextLong();
    while (Partitions.of(high, low) != partition) {
      low = random.nextLong();
    }
    return HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low);
  }

  /** Commits extents that refer to the blobs. */
  public void commit(List<String> blobIds, long length) {
    var changes = new RowChanges();
    for (var blobId : blobIds) {
      changes.put(
          RowKeys.extent(Samples.id(1), blobId, 1),
          ListedRows.extent(new Extent.Blob(blobId, length)));
    }
    log.add(changes);
  }

  /** Commits the deletion of the blob's object. */
  public void delete(String blobId) {
    log.add(
        ListedRows.garbage(
            new RowChanges().delete(RowKeys.extent(Samples.id(1), blobId, 1)), blobId));
  }

  @Override
  public void close() {
    replicas.values().forEach(replica -> replica.rows.close());
  }
}
