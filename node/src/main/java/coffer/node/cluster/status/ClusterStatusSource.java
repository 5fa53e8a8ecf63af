package coffer.node.cluster.status;

import coffer.node.cluster.status.NodeStatus.Group;
import coffer.node.index.IndexNode.Replica;
import coffer.node.index.log.LogPeer;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.PeerCalls;
import coffer.node.peer.PeerHandler;
import coffer.node.runtime.clock.ClockReading;
import coffer.node.storage.drive.DriveStatus;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * The collector of the cluster's status, which asks all nodes, and answers the same question for
 * this one.
 */
public final class ClusterStatusSource implements PeerHandler {
  /** The path of the question. */
  public static final String PATH = "/status";

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final Members members;
  private final PeerCalls calls;
  private final Supplier<List<Replica>> replicas;
  private final Supplier<Copies> copies;
  private final Supplier<ClockReading> clock;
  private final IntSupplier zoneMembers;
  private final BooleanSupplier sealLost;
  private final Supplier<List<DriveStatus>> drives;
  private volatile Supplier<Optional<Findings>> findings = Optional::empty;
  private volatile Supplier<Optional<LevelStatus>> level = Optional::empty;
  private volatile Supplier<Background> background = () -> Background.NONE;

  /**
   * The state of this node's blobs; see {@link NodeStatus}.
   *
   * @param compared whether all were compared with the index since the start
   * @param scrubbedAt in ms since 1970
   */
  public record Copies(
      long missing, long healed, long unmoved, boolean compared, long scrubbedAt) {}

  public ClusterStatusSource(
      Members members,
      PeerCalls calls,
      Supplier<List<Replica>> replicas,
      Supplier<Copies> copies,
      Supplier<ClockReading> clock,
      IntSupplier zoneMembers,
      BooleanSupplier sealLost,
      Supplier<List<DriveStatus>> drives) {
    this.members = members;
    this.calls = calls;
    this.replicas = replicas;
    this.copies = copies;
    this.clock = clock;
    this.zoneMembers = zoneMembers;
    this.sealLost = sealLost;
    this.drives = drives;
  }

  /** Adds to this node's reports what earlier versions do not have. */
  public void include(
      Supplier<Findings> found, Supplier<Background> work, Supplier<LevelStatus> known) {
    background = work;
    level = () -> Optional.of(known.get());
    findings = () -> Optional.of(found.get());
  }

  /** This node's report. Never blocks. */
  public NodeStatus own() {
    // First, so that a comparison is never reported with a newer layout than its own.
    var found = findings.get();
    var now = copies.get();
    var disks = drives.get();
    return new NodeStatus(
        members.self().nodeId(),
        now.missing(),
        now.healed(),
        now.unmoved(),
        now.compared(),
        now.scrubbedAt(),
        replicas.get().stream().map(this::group).toList(),
        clock.get(),
        zoneMembers.getAsInt(),
        sealLost.getAsBoolean(),
        DiskRoom.of(disks),
        found.orElse(null),
        background.get(),
        level.get().orElse(null),
        disks.stream().map(DriveReport::of).toList());
  }

  private Group group(Replica replica) {
    var log = replica.log();
    var now = log.members();
    var doubts = log.doubts();
    return new Group(
        replica.group(),
        log.leader().map(this::nodeId).orElse(""),
        replica.rows().applied().index(),
        now.voters().stream()
            .map(LogPeer::id)
            .map(id -> doubts.concern(id) ? id : nodeId(id))
            .toList(),
        now.listeners().stream().map(LogPeer::id).map(this::nodeId).toList(),
        doubts.diverged().stream().map(this::nodeId).sorted().toList(),
        doubts.rolledBack().stream().map(this::nodeId).sorted().toList());
  }

  private String nodeId(String raftPeer) {
    return members.byRaftPeer(raftPeer).map(Member::nodeId).orElse(raftPeer);
  }

  @Override
  public CompletionStage<Answer> handle(Call call) {
    return CompletableFuture.completedFuture(
        new Answer.Whole(StatusPage.json(own()).getBytes(StandardCharsets.UTF_8)));
  }

  /** Asks all nodes; completes with the reports by node id, of those that answered. */
  public CompletionStage<Map<String, NodeStatus>> reports() {
    Map<String, NodeStatus> reports = new ConcurrentHashMap<>();
    var self = members.self().nodeId();
    reports.put(self, own());
    var asked = new ArrayList<CompletableFuture<Boolean>>();
    for (var member : members.all()) {
      if (!member.nodeId().equals(self)) {
        asked.add(
            calls
                .call(member, PATH, new byte[0], TIMEOUT)
                .handle(
                    (answer, failure) -> {
                      if (failure == null) {
                        reports.put(member.nodeId(), StatusPage.parse(answer, NodeStatus.class));
                      }
                      return true;
                    })
                .toCompletableFuture());
      }
    }
    return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
        .handle((all, failure) -> reports);
  }
}
