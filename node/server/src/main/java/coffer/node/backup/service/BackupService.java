package coffer.node.backup.service;

import coffer.audit.AuditHolder;
import coffer.kms.rootkey.RootKey;
import coffer.node.config.NodeConfiguration;
import coffer.node.index.IndexNode;
import coffer.node.peer.FolderSocket;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerPath;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.Responder;
import coffer.node.peer.route.BodyCodec;
import coffer.node.peer.route.PeerRoute;
import coffer.node.storage.BlobStore;
import coffer.node.storage.disk.LocalBlobs;
import coffer.stage.Reason;
import coffer.stage.StageFailure;
import coffer.store.StoreException;
import coffer.store.identity.ConfiguredIdentities.Credentials;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's side of backups and restores: answers {@link NodeCall}s of commands at the {@link
 * FolderSocket}, and of other nodes.
 *
 * <p>On the socket a call is its length (u32) and its bytes; the answer is a status (u8: 0 done, 1
 * refused), the length (u32), and the answer or the reason in UTF-8.
 */
public final class BackupService implements AutoCloseable {
  /** The request is an encoded {@link NodeCall}, which a node may pass on as it has arrived. */
  static final PeerRoute<byte[], byte[]> CALL =
      new PeerRoute<>(PeerPath.BACKUP, BodyCodec.BYTES, BodyCodec.BYTES, Duration.ofSeconds(60));

  public static final int DONE = 0;
  static final int REFUSED = 1;
  static final int CALL_BYTES_MAX = 8 << 20;

  private static final Logger LOG = LoggerFactory.getLogger(BackupService.class);

  private static final Duration MAINTENANCE = Duration.ofMinutes(1);

  /** Connections and calls of other nodes that are served at once. */
  private static final int THREADS_MAX = 16;

  private final Path data;
  private final BackupCalls calls;

  /** Empty on a file system without sockets, where only other nodes can ask. */
  private final Optional<ServerSocketChannel> socket;

  private final Set<SocketChannel> connections = ConcurrentHashMap.newKeySet();
  private final ExecutorService threads =
      new ThreadPoolExecutor(
          0,
          THREADS_MAX,
          10,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          Thread.ofPlatform().daemon().name("coffer-backup-", 0).factory());

  /**
   * The parts of the node that backups use.
   *
   * @param mirrored whether another drive of a standalone node has a mirror of its index
   * @param credentials the root credentials, if Coffer made them
   * @param others the other nodes; empty for a standalone node
   * @param auditLogs their holders by name
   */
  public record Dependencies(
      Path data,
      String cluster,
      String id,
      NodeConfiguration settings,
      Supplier<List<String>> servedFolders,
      IndexNode index,
      BlobStore blobs,
      LocalBlobs disk,
      BooleanSupplier mirrored,
      RootKey rootKey,
      Optional<Credentials> credentials,
      Optional<Others> others,
      Supplier<Map<String, AuditHolder>> auditLogs) {
    String zone() {
      return settings.zone();
    }
  }

  /** The other nodes of the cluster. */
  public record Others(Members members, PeerCalls calls) {}

  private BackupService(Dependencies dependencies, GarbageHold hold, FolderSocket.Binder sockets) {
    data = dependencies.data();
    calls = new BackupCalls(dependencies, hold);
    socket = listen(data, sockets);
  }

  private static Optional<ServerSocketChannel> listen(Path data, FolderSocket.Binder sockets) {
    try {
      return Optional.of(sockets.listen(FolderSocket.BACKUP, data));
    } catch (IOException | UnsupportedOperationException failed) {
      LOG.warn(
          "coffer backup cannot reach this node: no socket in {}: {}", data, Reason.of(failed));
      return Optional.empty();
    }
  }

  /**
   * Starts answering.
   *
   * @param hold consulted before garbage is deleted
   */
  public static BackupService start(
      Dependencies dependencies, GarbageHold hold, FolderSocket.Binder sockets) {
    var service = new BackupService(dependencies, hold, sockets);
    service.socket.ifPresent(
        bound ->
            Thread.ofPlatform().daemon().name("coffer-backup").start(() -> service.accept(bound)));
    return service;
  }

  private void accept(ServerSocketChannel bound) {
    while (bound.isOpen()) {
      try {
        var connection = bound.accept();
        connections.add(connection);
        try {
          threads.execute(() -> serve(connection));
        } catch (RejectedExecutionException busy) {
          connections.remove(connection);
          connection.close();
        }
      } catch (IOException closed) {
        LOG.debug("no further backups: {}", Reason.of(closed));
      }
    }
  }

  /** Stop the worker before this service: after a restart the folder is that of the next. */
  public Worker startCleanup(Workers workers) {
    return workers.every(MAINTENANCE, "deleting abandoned files of backups", calls::dropAbandoned);
  }

  private void serve(SocketChannel connection) {
    try (connection;
        var restored = calls.restoredBlobs();
        var in = new DataInputStream(Channels.newInputStream(connection));
        var out = new DataOutputStream(Channels.newOutputStream(connection))) {
      var reads = calls.chunkReads();
      while (true) {
        int length = in.readInt();
        if (length < 0 || length > CALL_BYTES_MAX) {
          throw new IOException("a call of " + length + " bytes");
        }
        answer(in.readNBytes(length), restored, reads, out);
      }
    } catch (EOFException ended) {
      LOG.debug("a backup's connection ended");
    } catch (IOException broken) {
      LOG.debug("a backup's connection broke: {}", Reason.of(broken));
    } finally {
      connections.remove(connection);
    }
  }

  private void answer(byte[] call, RestoredBlobs restored, ChunkReads reads, DataOutputStream out)
      throws IOException {
    int status = DONE;
    byte[] answer;
    try {
      answer = calls.execute(call, restored, reads, false);
    } catch (IOException | RuntimeException failed) {
      status = REFUSED;
      answer = reason(failed).getBytes(StandardCharsets.UTF_8);
    }
    var head = ByteBuffer.allocate(5).put((byte) status).putInt(answer.length);
    out.write(head.array());
    out.write(answer);
  }

  private static String reason(Exception failed) {
    return switch (StageFailure.cause(failed)) {
      case StoreException _, IOException _ -> Reason.of(failed);
      default -> {
        LOG.error("a call of a backup failed", failed);
        yield "an internal error occurred on the node: see its log";
      }
    };
  }

  /** The answers to other nodes. */
  public Responder responder() {
    return CALL.answerOn(threads, (_, call) -> answerNode(call));
  }

  private byte[] answerNode(byte[] call) {
    try (var restored = calls.restoredBlobs()) {
      return calls.execute(call, restored, calls.chunkReads(), true);
    } catch (IOException | PeerException failed) {
      LOG.warn("a call of a backup failed: {}", Reason.of(failed));
      throw PeerRefusal.CONFLICT.because(reason(failed));
    }
  }

  @Override
  public void close() throws IOException {
    if (socket.isPresent()) {
      socket.get().close();
      FolderSocket.BACKUP.delete(data);
    }
    for (var connection : connections) {
      connection.close();
    }
    threads.shutdownNow();
  }
}
