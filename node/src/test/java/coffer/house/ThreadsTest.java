package coffer.house;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Background work is a {@code Worker}. These are the other uses of threads, by their reason. */
final class ThreadsTest {
  private static final Pattern THREAD =
      Pattern.compile(
          "\\bThread(\\.|::)(ofPlatform|ofVirtual|startVirtualThread|new)|new Thread\\(|extends"
              + " Thread\\b|Executors\\s*\\.new|new (\\w*ThreadPoolExecutor|ForkJoinPool)\\(");
  private static final Pattern SCHEDULER =
      Pattern.compile(
          "Scheduled(Executor|ThreadPool)|new Timer\\(|(schedule|startTimer)(With|At)Fixed");

  /** They end with their process, and there is no node that could list them. */
  private static final Pattern COMMANDS = Pattern.compile("/coffer/node/(cli|importer)/");

  private static final Map<String, String> SCHEDULERS =
      Map.of(
          "an actor's timer, since only the actor may touch its state",
          "kms/actor/KmsActor bucket/StandaloneBuckets group/IndexGroupActor",
          "the timeout of one connection, on its event loop",
          "peer/PeerChannel",
          "the flushes of a mirror's log, in order with its writes",
          "standalone/LogMirror");

  private static final Map<String, String> THREADS =
      Map.of(
          "the workers themselves",
          "worker/Worker",
          "a pool that computes for requests",
          "DigestThreads DocumentThreads CalculationThreads CodingResources",
          "a pool or queue for the I/O of requests",
          """
          SerialExecutor StalledTaskWatcher FileThreads JournalMover DelayedFsync LogMirror VotedTerm
          DriveThread LogQueue ReplicatedOutboxes AuditShelf HttpPeerCalls OutboundClient\
          """,
          "the proof that virtual threads still run",
          "CarrierWatch",
          "a socket's server",
          "AdminSocket BackupService PeerChannel IncomingStream LabControl",
          "a blocking answer to one request or call",
          """
          AdminApi JobCalls SqsEndpoint PeerRoute Webhooks SiteTrial BlobRead Feeds TraceRoutes
          JoinServer RecoveryHandler IndexNode OwnShare MemberReport GroupHistories MembershipChanges
          Rewrapping ReencryptObject VacantPartitions ListHandler GroupBlobLists\
          """,
          "the parts of one run or transfer, side by side",
          """
          JobRunner batch/Execution batch/Transfers replication/Lane VersionUpload Healing
          ScrubbedBlobs Rebalancer Discovery GroupHistory RowSource PackWriter\
          """,
          "one long step that its caller must not wait for, and begins again if it is needed",
          """
          SnapshotInstall StandaloneSnapshots checkpoint/Sender HomeWatch StoredCatalogue
          ChunkStore FailedElection\
          """,
          "a start or a stop that may hang",
          "StartupFutures NodeSupervisor AbandonedParts Adoption OpenDrive PeerAddresses"
              + " PlaceLock SlowStopLog OutsideSeal SealProgram");

  @Test
  void onlyListedClassesStartThreads() throws IOException {
    assertEquals(List.of(), differences(Checkout.OWN, THREAD, THREADS));
  }

  @Test
  void onlyListedClassesRepeatTasks() throws IOException {
    assertEquals(List.of(), differences(Checkout.OWN, SCHEDULER, SCHEDULERS));
  }

  @Test
  void newUsesAndOutdatedEntriesAreFound(@TempDir Path folder) throws IOException {
    var checkout =
        new Checkout(folder)
            .with("node/src/main/java/coffer/node/Loop.java", "Thread.ofVirtual().start(loop)")
            .with("node/src/main/java/coffer/node/Tick.java", "pool.scheduleAtFixedRate(tick)");
    assertEquals(
        List.of("Loop.java should use a Worker", "Pool need not be listed"),
        differences(checkout, THREAD, Map.of("a pool", "Pool")));
    assertEquals(
        List.of("Tick.java should use a Worker"), differences(checkout, SCHEDULER, Map.of()));
  }

  private static List<String> differences(Checkout checkout, Pattern use, Map<String, String> list)
      throws IOException {
    var allowed = list.values().stream().flatMap(Pattern.compile("\\s+")::splitAsStream).toList();
    var unused = new TreeSet<>(allowed);
    var wrong = new ArrayList<String>();
    for (var file : checkout.productSources()) {
      if (!COMMANDS.matcher(file.toString()).find() && use.matcher(Files.readString(file)).find()) {
        allowed.stream()
            .filter(name -> file.endsWith(name + ".java"))
            .findFirst()
            .ifPresentOrElse(
                unused::remove, () -> wrong.add(file.getFileName() + " should use a Worker"));
      }
    }
    unused.forEach(name -> wrong.add(name + " need not be listed"));
    return wrong;
  }
}
