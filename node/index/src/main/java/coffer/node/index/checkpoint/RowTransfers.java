package coffer.node.index.checkpoint;

import coffer.node.index.database.IndexRows;
import coffer.node.index.database.RowScrubber;
import coffer.node.index.database.SnapshotHandler;
import coffer.node.index.log.CatchUp;
import coffer.node.index.log.LogGate;
import coffer.node.index.log.LogGroup;
import coffer.node.index.log.LogPosition;
import coffer.node.index.log.ReplicatedLogs;
import coffer.node.index.log.VoterTerms;
import coffer.node.index.log.raft.KeptLog;
import coffer.node.index.log.raft.RatisSettings;
import coffer.node.peer.Member;
import coffer.node.peer.PeerCaller;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerException;
import coffer.node.peer.PeerHandler.BodyWriter;
import coffer.node.peer.PeerRefusal;
import coffer.node.peer.Responder;
import coffer.stage.Reason;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The transfers of a node's rows to and from other nodes, for all its groups, and its answers to
 * theirs. With nodes that send or take no checkpoint files, rows travel as one stream, which cannot
 * be resumed.
 */
public final class RowTransfers implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RowTransfers.class);

  private static final Duration UPKEEP_PAUSE = Duration.ofSeconds(10);

  /** Half of what a purge leaves, since writes go on. */
  private static final long NEAR_ENTRIES = RatisSettings.PRESERVED_ENTRIES / 2;

  /** The other nodes that may have a replica of a group. */
  @FunctionalInterface
  public interface Holders {
    /**
     * @param leader the Raft peer id of the one to put first
     */
    List<Member> of(String group, Optional<String> leader);
  }

  private record Group(IndexRows rows, KeptLog kept, Sender sender, Receiver receiver)
      implements CatchUp {
    @Override
    public void beforePurge(long index) {
      kept.beforePurge(index);
    }

    @Override
    public boolean run(String leader, long needed, Entries into) throws IOException {
      return receiver.catchUp(leader, needed, into);
    }
  }

  private final PeerCalls calls;
  private final Holders holders;
  private final SnapshotHandler streams;
  private final Map<String, Group> groups = new LinkedHashMap<>();
  private volatile Optional<Worker> upkeep = Optional.empty();
  private volatile @Nullable ReplicatedLogs logs;

  /**
   * @param rows by group
   * @param keys by group
   * @param raft the folder of the logs
   * @param keptLogBytes limit of the log that is kept for other nodes, in each group
   */
  public RowTransfers(
      Map<String, IndexRows> rows,
      Function<String, RowKeyring> keys,
      Path raft,
      long keptLogBytes,
      PeerCalls calls,
      Holders holders) {
    this.calls = calls;
    this.holders = holders;
    streams = new SnapshotHandler(rows);
    var clock = InstantSource.system();
    rows.forEach(
        (group, of) -> {
          var disk = of.directory().toFile();
          var replica =
              new Replica(
                  group,
                  of,
                  keys.apply(group),
                  () -> committed(group),
                  NEAR_ENTRIES,
                  disk::getUsableSpace);
          var kept = new KeptLog(raft, group, keptLogBytes);
          var receiver = new Receiver(replica, leader -> sources(group, leader), clock);
          groups.put(group, new Group(of, kept, new Sender(replica, kept, clock), receiver));
        });
  }

  private LogPosition committed(String group) {
    var open = logs;
    return open == null ? LogPosition.NONE : open.replicatedLog(group).committed();
  }

  private List<RowSource> sources(String group, Optional<String> leader) {
    return holders.of(group, leader).stream()
        .map(node -> new RowSource(node, group, calls))
        .toList();
  }

  private Group group(String name) {
    return Objects.requireNonNull(groups.get(name), name);
  }

  /** The settings of a group's log, whose replica catches up through this. */
  public LogGroup logGroup(String group, boolean founder, VoterTerms terms) {
    return new LogGroup(
        group(group).rows, founder, this::streamOfLeader, terms, group(group), LogGate.OPEN);
  }

  /** Call once, when the logs of {@link #logGroup} are open. */
  public void start(ReplicatedLogs opened, Workers workers) {
    logs = opened;
    upkeep =
        Optional.of(
            workers.every(
                UPKEEP_PAUSE,
                "upkeep of index transfers",
                () -> groups.forEach(RowTransfers::upkeep)));
  }

  /** From any other node where the leader is unknown, or does not answer. */
  private InputStream streamOfLeader(String group, String leader) throws IOException {
    var failure = new IOException("no node to fetch a snapshot from for " + group);
    for (var node : holders.of(group, Optional.of(leader))) {
      try {
        return stream(group, node);
      } catch (IOException | PeerException e) {
        failure.addSuppressed(e);
      }
    }
    throw failure;
  }

  private InputStream stream(String group, Member from) throws IOException {
    return SnapshotHandler.ROUTE.open(calls, from, group);
  }

  /** Where the replacement of a group's damaged rows comes from. */
  public RowScrubber.Sources replacements(String group) {
    return new RowScrubber.Sources() {
      @Override
      public boolean replaceByFiles(Optional<String> leader) throws IOException {
        return group(group).receiver.replace(leader);
      }

      @Override
      public List<Member> of(Optional<String> leader) {
        return holders.of(group, leader);
      }

      @Override
      public InputStream open(Member source) throws IOException {
        return stream(group, source);
      }
    };
  }

  /** The groups that take their rows from another node now. Never blocks. */
  public List<Installation> installations() {
    return groups.values().stream().flatMap(of -> of.receiver.installation().stream()).toList();
  }

  public List<Responder> responders() {
    return List.of(streams.responder(), Request.ROUTE.answerNow(this::answer));
  }

  private BodyWriter answer(PeerCaller caller, Request.ForGroup asked) {
    var group = groups.get(asked.group());
    if (group == null) {
      // A caller of release 0.5.0 would take NOT_FOUND for a node that can only send a stream.
      throw PeerRefusal.MALFORMED.because("no such group here");
    }
    if (asked.request() instanceof Request.Checkpoint wanted
        && (group.rows.health().damaged() || group.rows.applied().index() <= wanted.after())) {
      throw PeerRefusal.UNAVAILABLE.because(
          "the rows here are damaged, or not ahead of the caller's");
    }
    return body -> send(group.sender, caller.node(), asked.request(), body);
  }

  private static void send(Sender sender, String node, Request request, OutputStream body)
      throws IOException {
    try {
      sender.answer(node, request, body);
    } catch (IOException | RuntimeException failed) {
      LOG.warn("cannot send index rows to node {}: {}", node, Reason.of(failed));
      throw failed;
    }
  }

  private static void upkeep(String name, Group group) {
    Worker.survive(group.sender::sweep);
    try {
      group.receiver.renew();
    } catch (IOException | RuntimeException failed) {
      LOG.debug("{}: cannot reach the source of the rows: {}", name, Reason.of(failed));
    }
  }

  /** Stops the upkeep; transfers end with the threads that run them. Blocks. */
  @Override
  public void close() {
    upkeep.ifPresent(Worker::close);
    upkeep.ifPresent(worker -> worker.awaitEnd(Worker.IDLE));
  }
}
