package coffer.node.cluster.health;

import coffer.node.cluster.census.Census;
import coffer.node.cluster.census.CensusTaker;
import coffer.node.cluster.census.OwnCopies;
import coffer.node.cluster.census.OwnShare;
import coffer.node.cluster.check.NodePace;
import coffer.node.cluster.check.Question;
import coffer.node.cluster.check.StoreCheck;
import coffer.node.cluster.status.Background;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.DiskRoom;
import coffer.node.cluster.status.LevelStatus;
import coffer.node.cluster.status.NodeStatus;
import coffer.node.cluster.status.NodeStatus.Group;
import coffer.node.cluster.status.StatusPage;
import coffer.node.config.NodeSettings;
import coffer.node.index.IndexNode;
import coffer.node.peer.Member;
import coffer.node.peer.Members;
import coffer.node.peer.placement.Scope;
import coffer.node.runtime.clock.NodeClock;
import coffer.node.runtime.pace.Pacing;
import coffer.node.storage.SuspectChunks;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.quarantine.Quarantine;
import coffer.node.storage.repair.LocalCopies;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * The health of a standalone node, in the terms of a cluster of one. It counts its blobs at the
 * start, every hour and when a read fails, and scrubs them at most every day.
 */
public final class StandaloneHealth implements NodeHealth {
  private static final String ID = "self";
  private static final Duration RECOUNT = Duration.ofHours(1);
  private static final Duration SCRUB_PAUSE =
      Duration.ofMillis(Long.getLong("coffer.scrub.pause.ms", Duration.ofDays(1).toMillis()));

  /** The status waits for a count this many times, so that it is known for a small store. */
  private static final int WAITS_MAX = 100;

  private static final Executor AFTER_A_WAIT =
      CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS);

  private final String store;
  private final NodeSettings settings;
  private final IndexNode index;
  private final NodeClock time;
  private final Alone members;
  private final LocalCopies copies;
  private final LocalHealth local;
  private final StoreCheck check;
  private final BackgroundWork work;
  private final OwnPace pace;

  private record Alone(Member self) implements Members {
    @Override
    public List<Member> all() {
      return List.of(self);
    }
  }

  /**
   * Starts watching, in the background.
   *
   * @param store its id
   */
  public StandaloneHealth(
      String store,
      NodeSettings settings,
      IndexNode index,
      LocalBlobs disk,
      Quarantine quarantine,
      Pacing pacing,
      NodeClock time) {
    this.store = store;
    this.settings = settings;
    this.index = index;
    this.time = time;
    members = new Alone(new Member(ID, settings.zone(), "", 0, "", Member.State.ACTIVE, ""));
    copies = new LocalCopies(disk, Optional.of(settings.data()));
    var own = new OwnCopies(disk, copies, new OwnShare(index, members));
    local = new LocalHealth(settings, index, own, own, members, quarantine, RECOUNT);
    check = new StoreCheck(local.groups(), own, members, Optional.empty());
    work =
        new BackgroundWork(
            new BackgroundWork.Parts(
                settings, index, local.groups(), disk, copies, pacing, time.dates()));
    pace = new OwnPace(pacing);
    start();
  }

  private void start() {
    copies.reportTo(
        new LocalCopies.Listener() {
          @Override
          public void damaged(String blobId) {
            recount();
          }

          @Override
          public void absent(Scope scope, String blobId) {
            recount();
          }
        });
    copies.start();
    var duty = new CensusTaker.Duty(members.all(), Census.Basis.of(members.all(), id -> true));
    for (var taker : local.takers()) {
      taker.assign(Optional.of(duty));
      taker.start();
    }
    work.start(SCRUB_PAUSE);
  }

  private void recount() {
    local.takers().forEach(CensusTaker::doubt);
  }

  @Override
  public CompletionStage<ClusterStatus> status() {
    return counted(WAITS_MAX);
  }

  private CompletionStage<ClusterStatus> counted(int waits) {
    boolean doubts = copies.hasDoubts();
    var own = own();
    return waits == 0 || (own.compared() && !doubts)
        ? CompletableFuture.completedStage(status(own))
        : CompletableFuture.supplyAsync(() -> waits - 1, AFTER_A_WAIT).thenCompose(this::counted);
  }

  private ClusterStatus status(NodeStatus own) {
    return ClusterStatus.of(store, members.all(), Map.of(ID, own));
  }

  private NodeStatus own() {
    var findings = local.findings();
    return new NodeStatus(
        ID,
        findings.censuses().stream().mapToLong(Census::incomplete).sum(),
        0,
        0,
        findings.censuses().size() == local.groups().size(),
        work.scrubbed().map(Instant::toEpochMilli).orElse(0L),
        index.replicas().stream().map(StandaloneHealth::group).toList(),
        time.reading(),
        null,
        settings.rootKey().isLost(),
        DiskRoom.of(settings.data()),
        findings,
        background(),
        LevelStatus.of(index.level().levels()),
        null);
  }

  private static Group group(IndexNode.Replica replica) {
    return new Group(
        replica.group(),
        replica.log().leadership().leader() ? ID : "",
        replica.rows().applied().index(),
        List.of(ID),
        List.of());
  }

  @Override
  public Optional<ClusterStatus> recent() {
    return Optional.of(status(own()));
  }

  @Override
  public boolean ready() {
    return true;
  }

  @Override
  public long missingCopies() {
    return own().missingRuns();
  }

  @Override
  public long damagedCopies() {
    return copies.found();
  }

  @Override
  public Background background() {
    return work.report(Optional.empty());
  }

  @Override
  public CompletionStage<NodePace.All> pace(Question.Pace asked) {
    var answer = pace.answer(StatusPage.place(members.self()), asked);
    return CompletableFuture.completedStage(new NodePace.All(List.of(answer)));
  }

  @Override
  public SuspectChunks suspects() {
    return local.suspects();
  }

  @Override
  public StoreCheck check() {
    return check;
  }

  @Override
  public void close() {
    work.close();
    local.close();
    copies.close();
  }
}
