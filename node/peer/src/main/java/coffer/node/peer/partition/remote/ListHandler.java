package coffer.node.peer.partition.remote;

import coffer.node.peer.PeerHandler;
import coffer.node.peer.partition.Horizon;
import coffer.stage.Reason;
import coffer.stage.StageFailure;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * This node's answers to the {@link RemoteBlobList}s of others. It keeps nothing for a caller.
 * Whatever it cannot answer for certain, it refuses.
 */
public final class ListHandler implements PeerHandler {
  /** The prefix of the calls; the name of the question follows. */
  public static final String PATH = "/list/";

  static final String BARRIER = "barrier";
  static final String DIGESTS = "digests";
  static final String CUT = "cut";
  static final String PAGE = "page";
  static final String FIND = "find";
  static final String SCAN = "scan";

  /** How long one call scans rows. The scans of several nodes take turns. */
  static final Duration SCAN_STEP = Duration.ofSeconds(1);

  /** The most calls that wait for a reader, and for the scanner. */
  static final int WAITING_MAX = 128;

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

  /** The beginning of each question; a barrier has no ticket yet, and sends 0. */
  record Head(String group, Purpose purpose, long ticket) {
    void writeTo(DataOutput out) throws IOException {
      out.writeUTF(group);
      out.writeBoolean(purpose == Purpose.SWEEP);
      out.writeLong(ticket);
    }

    static Head readFrom(DataInput in) throws IOException {
      return new Head(
          in.readUTF(), in.readBoolean() ? Purpose.SWEEP : Purpose.REPAIR, in.readLong());
    }
  }

  /** The reads that answer a question. Blocks. */
  private interface Query {
    void answer(ReplicaList replica, DataOutput out) throws IOException;
  }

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
            new ArrayBlockingQueue<>(WAITING_MAX),
            Thread.ofPlatform().daemon().name("coffer-list-answer").factory());
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  @Override
  public CompletionStage<Answer> handle(Call call) {
    var name = call.path();
    try {
      var head = ListCodec.decodeBeginning(call.body(), Head::readFrom);
      var replica = replicas.apply(head.group());
      if (replica.isEmpty()) {
        return refused(404, "it has no replica of the group, or no layout for its blobs");
      }
      if (!name.equals(BARRIER) && head.ticket() != ticket) {
        return refused(409, "it has restarted since its barrier");
      }
      Supplier<Answer> answer = () -> answer(call, replica.get(), head.purpose());
      var answered =
          name.equals(BARRIER)
              ? replica.get().barrier().thenApply(_ -> answer.get())
              : CompletableFuture.supplyAsync(answer, name.equals(SCAN) ? scanner : readers);
      return answered.exceptionally(ListHandler::refusal);
    } catch (IllegalArgumentException malformed) {
      return CompletableFuture.completedStage(refusal(malformed));
    } catch (RejectedExecutionException busy) {
      return refused(429, "too many calls wait for its list");
    }
  }

  private static Answer refusal(Throwable failure) {
    boolean malformed = StageFailure.cause(failure) instanceof IllegalArgumentException;
    return new Answer.Refused(malformed ? 400 : 503, Reason.of(failure));
  }

  private Answer answer(Call call, ReplicaList replica, Purpose purpose) {
    // The IDs of a scan take several times the memory of their bytes, so they wait as bytes.
    var query = ListCodec.decode(call.body(), in -> query(call.path(), in));
    var body = ListCodec.encode(out -> query.answer(replica, out));
    // This comes last, so that it includes what was found out during the reads.
    return purpose == Purpose.SWEEP && replica.isDoubted()
        ? new Answer.Refused(409, "a replica has another history, or has lost entries")
        : new Answer.Whole(body);
  }

  private Query query(String name, DataInput in) throws IOException {
    var _ = Head.readFrom(in);
    return switch (name) {
      case BARRIER -> (_, out) -> out.writeLong(ticket);
      case DIGESTS -> (replica, out) -> ListCodec.writeDigests(out, replica.splitDigests());
      case CUT -> {
        int partition = ListCodec.readPartition(in);
        var horizon = new Horizon(in.readLong());
        yield (replica, out) -> ListCodec.writeCut(out, replica.cut(partition, horizon));
      }
      case PAGE -> {
        int partition = ListCodec.readPartition(in);
        var after = ListCodec.readIds(in, 1).stream().findFirst();
        int limit = ListCodec.readNumber(in, ListCodec.ENTRIES_MAX);
        yield (replica, out) -> ListCodec.writeEntries(out, replica.page(partition, after, limit));
      }
      case FIND -> {
        var blobIds = ListCodec.readIds(in, ListCodec.ENTRIES_MAX);
        yield (replica, out) ->
            ListCodec.writeEntries(
                out, blobIds.stream().flatMap(id -> replica.find(id).stream()).toList());
      }
      case SCAN -> {
        var from = ListCodec.readPosition(in);
        var sought = ListCodec.readIds(in, ListCodec.SOUGHT_MAX);
        yield (replica, out) ->
            ListCodec.writeScanned(out, scan(replica, from, new HashSet<>(sought)));
      }
      default -> throw new IllegalArgumentException("no such question");
    };
  }

  /** Returns those of the sought blobs that the rows of one step name. */
  private ReplicaList.Scanned scan(ReplicaList replica, byte[] from, Set<String> sought) {
    long begun = nanoTime.getAsLong();
    var named = new ArrayList<String>();
    var next = Optional.of(from);
    do {
      var step = replica.scan(next.orElseThrow());
      for (var blobId : step.blobIds()) {
        if (sought.remove(blobId)) {
          named.add(blobId);
        }
      }
      next = step.next();
    } while (next.isPresent() && nanoTime.getAsLong() - begun < SCAN_STEP.toNanos());
    return new ReplicaList.Scanned(named, next);
  }

  private static CompletionStage<Answer> refused(int status, String why) {
    return CompletableFuture.completedStage(new Answer.Refused(status, why));
  }
}
