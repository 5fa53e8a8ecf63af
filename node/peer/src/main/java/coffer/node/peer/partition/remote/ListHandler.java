package coffer.node.peer.partition.remote;

import coffer.node.peer.PeerRefusal;
import coffer.node.peer.Responder;
import coffer.node.peer.partition.remote.ListCodec.CutEntries;
import coffer.node.peer.partition.remote.ListCodec.Entry;
import coffer.node.peer.partition.remote.ListRoutes.Request;
import coffer.node.peer.route.PeerRoute;
import coffer.stage.Reason;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * This node's answers to the {@link RemoteBlobList}s of others. It keeps nothing for a caller.
 * Whatever it cannot answer for certain, it refuses.
 */
public final class ListHandler {

  private static final int READERS = 4;

  private final Function<String, Optional<ReplicaList>> replicas;
  private final Executor readers;
  private final Executor scanner;
  private final LongSupplier nanoTime;

  /**
   * The answer to a barrier, which each later question must repeat. Rows never go back while a node
   * runs. After a restart they may be older, and the ticket is another one.
   */
  private final long ticket = new SecureRandom().nextLong();

  /**
   * Has no threads while nobody asks, and needs no closing.
   *
   * @param replicas finds this node's replica of a group, if it can be served; it must not block
   */
  public ListHandler(Function<String, Optional<ReplicaList>> replicas) {
    this(replicas, pool(READERS), pool(1), System::nanoTime);
  }

  /**
   * @param scanner runs the steps of scans, so that these never hold up the {@code readers}
   */
  public ListHandler(
      Function<String, Optional<ReplicaList>> replicas,
      Executor readers,
      Executor scanner,
      LongSupplier nanoTime) {
    this.replicas = replicas;
    this.readers = readers;
    this.scanner = scanner;
    this.nanoTime = nanoTime;
  }

  private static Executor pool(int threads) {
    var pool =
        new ThreadPoolExecutor(
            threads,
            threads,
            5,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(ListRoutes.WAITING_MAX),
            Thread.ofPlatform().daemon().name("coffer-list-answer").factory());
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  public List<Responder> responders() {
    return Stream.of(
            ListRoutes.BARRIER.answerLater((_, request) -> barrier(request)),
            reading(ListRoutes.DIGESTS, readers, (replica, _) -> replica.splitDigests()),
            reading(ListRoutes.CUT, readers, ListHandler::cut),
            reading(ListRoutes.PAGE, readers, ListHandler::page),
            reading(ListRoutes.FIND, readers, ListHandler::find),
            reading(ListRoutes.SCAN, scanner, this::scan))
        .map(
            responder ->
                responder.refusingFailures(
                    failure -> PeerRefusal.UNAVAILABLE.because(Reason.of(failure))))
        .toList();
  }

  private CompletionStage<Long> barrier(Request<?> request) {
    var replica = replica(request);
    return replica.barrier().thenApply(_ -> unlessDoubted(replica, request, ticket));
  }

  private <Q, A> Responder reading(
      PeerRoute<Request<Q>, A> route, Executor threads, BiFunction<ReplicaList, Q, A> read) {
    return route.answerOn(
        threads,
        (_, request) -> {
          var replica = replica(request);
          if (request.ticket() != ticket) {
            throw PeerRefusal.CONFLICT.because("it has restarted since its barrier");
          }
          return unlessDoubted(replica, request, read.apply(replica, request.question()));
        });
  }

  private ReplicaList replica(Request<?> request) {
    return replicas
        .apply(request.group())
        .orElseThrow(
            () ->
                PeerRefusal.NOT_FOUND.because(
                    "it has no replica of the group, or no layout for its blobs"));
  }

  /** This comes after the reads, so that it includes what was found out during them. */
  private static <A> A unlessDoubted(ReplicaList replica, Request<?> request, A reply) {
    if (request.purpose() == Purpose.SWEEP && replica.isDoubted()) {
      throw PeerRefusal.CONFLICT.because("a replica has another history, or has lost entries");
    }
    return reply;
  }

  private static Optional<CutEntries> cut(ReplicaList replica, ListRoutes.CutAt at) {
    return replica
        .cut(at.partition(), at.horizon())
        .map(cut -> new CutEntries(cut.older(), Entry.of(cut.newest())));
  }

  private static List<Entry> page(ReplicaList replica, ListRoutes.Page page) {
    return Entry.of(replica.page(page.partition(), page.after(), page.limit()));
  }

  private static List<Entry> find(ReplicaList replica, List<String> blobIds) {
    return Entry.of(blobIds.stream().flatMap(id -> replica.find(id).stream()).toList());
  }

  /** Returns those of the sought blobs that the rows of one step name. */
  private ReplicaList.Scanned scan(ReplicaList replica, ListRoutes.Scan asked) {
    var sought = new HashSet<>(asked.sought());
    long begun = nanoTime.getAsLong();
    var named = new ArrayList<String>();
    var next = Optional.of(asked.from());
    do {
      var step = replica.scan(next.orElseThrow());
      for (var blobId : step.blobIds()) {
        if (sought.remove(blobId)) {
          named.add(blobId);
        }
      }
      next = step.next();
    } while (next.isPresent() && nanoTime.getAsLong() - begun < ListRoutes.SCAN_STEP.toNanos());
    return new ReplicaList.Scanned(named, next);
  }
}
