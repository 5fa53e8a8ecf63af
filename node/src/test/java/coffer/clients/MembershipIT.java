package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.fixture.FreePorts;
import coffer.node.cluster.status.StatusPage;
import coffer.node.config.DataFolder;
import coffer.node.config.StartException;
import coffer.node.runtime.Folders;
import coffer.node.runtime.LockFile;
import coffer.node.storage.drive.DriveIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/** Three nodes with three drives each are moved and cloned, and lose their data folders. */
@StartsCluster
@Timeout(400)
final class MembershipIT {
  private static final String BUCKET = "kept";
  private static final byte[] LARGE = Bytes.of(1, 6 << 20);

  @TempDir private Path top;
  private final List<Machine> machines = new ArrayList<>();
  private Machine first;
  private Machine second;
  private Machine third;

  private final class Machine {
    final Path home;
    final String zone;
    int port = FreePorts.inARow(3);
    StartedServer node;

    Machine(String name, String zone) throws IOException {
      home = top.resolve(name);
      this.zone = zone;
      machines.add(this);
    }

    Path data() {
      return home.resolve("data");
    }

    void start(String... more) {
      var own =
          Stream.of(
              "--zone=" + zone,
              "--cluster-host=127.0.0.1",
              "--cluster-port=" + port,
              "--drive=" + home.resolve("disk2"),
              "--drive=" + home.resolve("disk3"));
      try {
        node =
            StartedServer.embeddedIn(
                data(), Stream.concat(own, Stream.of(more)).toArray(String[]::new));
      } catch (Exception failed) {
        throw failed instanceof StartException refused
            ? refused
            : new IllegalStateException(failed);
      }
    }

    void find(Machine other) {
      start("--join=127.0.0.1:" + other.port, cluster());
    }

    void join() {
      start("--join=127.0.0.1:" + first.port, cluster(), "--token=" + first.node.joinToken());
    }

    void stop() {
      if (node != null) {
        assertDoesNotThrow(node::stop);
        node = null;
      }
    }

    void loseDataFolder() throws IOException {
      stop();
      Files.move(data(), home.resolve("lost"));
    }
  }

  @AfterEach
  void stopAll() {
    together(machines.stream().<Runnable>map(machine -> machine::stop).toArray(Runnable[]::new));
  }

  @Test
  void inOneZone() throws Exception {
    form(JoinedNodes.ZONE, JoinedNodes.ZONE);
    loseHostFolder();
    moveAndClone();
    loseTwoDataFolders();
  }

  @Test
  @EnabledIfSystemProperty(named = "coffer.long", matches = "true")
  void inThreeZones() throws Exception {
    form("zone2-az1", "zone3-az1");
    moveAndClone();
    loseOneDataFolder();
    loseTwoDataFolders();
  }

  @Test
  @EnabledIfSystemProperty(named = "coffer.long", matches = "true")
  void withoutRecovery() throws Exception {
    form(JoinedNodes.ZONE, JoinedNodes.ZONE);
    loseOneDataFolder();
    mountADriveLate();
  }

  private void mountADriveLate() throws IOException {
    var drive = second.home.resolve("disk3");
    var id = DriveIdentity.in(drive).orElseThrow().id();
    second.loseDataFolder();
    Files.move(drive, top.resolve("unmounted"));
    second.join();
    awaitWhole();
    second.stop();
    Folders.delete(drive);
    Files.move(top.resolve("unmounted"), drive);
    second.start();
    awaitWhole();
    var folder = DataFolder.openUnlocked(second.data());
    assertEquals(
        new DriveIdentity(folder.clusterId(), folder.nodeId(), id),
        DriveIdentity.in(drive).orElseThrow());
  }

  private void form(String secondZone, String thirdZone) throws IOException {
    first = new Machine("first", JoinedNodes.ZONE);
    second = new Machine("second", secondZone);
    third = new Machine("third", thirdZone);
    first.start();
    HealthPages.await(this::keyShares, count -> count == 3);
    together(second::join, third::join);
    awaitWhole();
    HealthPages.await(this::keyShares, count -> count == 0);
    try (var s3 = first.node.s3()) {
      s3.createBucket(b -> b.bucket(BUCKET));
      s3.putObject(b -> b.bucket(BUCKET).key("large"), RequestBody.fromBytes(LARGE));
    }
    HealthPages.await(
        () -> Stream.of(first, second, third).map(each -> shards(each).size()).toList(),
        List.of(3, 3, 3)::equals);
  }

  private long keyShares() {
    return machines.stream()
        .flatMap(each -> Stream.of("data", "disk2", "disk3").map(each.home::resolve))
        .filter(drive -> Files.exists(drive.resolve("key-share")))
        .count();
  }

  private void loseHostFolder() throws IOException {
    third.stop();
    Folders.delete(third.data().resolve("root-key").toRealPath().getParent());
    var said = String.valueOf(assertThrows(IllegalStateException.class, third::start).getCause());
    assertTrue(said.contains("start this one once with --join"), said);
    third.join();
    awaitWhole();
    assertServes(third);
  }

  /** Each gets the address of the next, and the third stays down at first. */
  private void moveAndClone() throws Exception {
    var members = members();
    stopAll();
    var clone = new Machine("clone", third.zone);
    assertEquals(
        0,
        new ProcessBuilder("cp", "-a", third.home.toString(), clone.home.toString())
            .start()
            .waitFor());
    int vacated = first.port;
    first.port = second.port;
    second.port = third.port;
    third.port = vacated;
    together(first::start, () -> second.find(first));
    assertServes(second);
    assertEquals(members, members());
    third.find(second);
    awaitWhole();

    assertRefused("already running at 127.0.0.1:" + third.port, () -> clone.find(first));
    Folders.delete(clone.data());
    assertRefused("which is running at", clone::join);
    assertEquals(members, members());
    assertServes(third);
  }

  private void loseOneDataFolder() throws IOException {
    var shards = shards(third);
    third.loseDataFolder();
    third.port = FreePorts.inARow(3);
    third.join();
    awaitRebuilt(third, shards, 1);
    var predecessor = new Machine("predecessor", third.zone);
    Files.createDirectory(predecessor.home);
    Files.move(third.home.resolve("lost"), predecessor.data());
    assertRefused("fenced", predecessor::start);
  }

  private void loseTwoDataFolders() throws IOException {
    var ofSecond = shards(second);
    var ofThird = shards(third);
    third.loseDataFolder();
    assertRefusedJoinsChangeNothing();
    second.loseDataFolder();
    // Its old data folder turns up, so it has no shard to rebuild.
    Files.move(
        second.home.resolve("lost/chunks"), Files.createDirectory(second.data()).resolve("chunks"));
    BlobDamage.flip(BlobDamage.files(third.home.resolve("disk2")).getFirst(), 500_000);
    var said = Coffer.run("recover", "--data", first.data().toString(), "--wait", "1s", "--yes");
    assertTrue(said.endsWith("exit 0"), said);
    together(second::join, third::join);
    awaitRebuilt(second, ofSecond, 0);
    awaitRebuilt(third, ofThird, 2);
    assertServes(first);
  }

  private void assertRefusedJoinsChangeNothing() throws IOException {
    var members = members();
    var drive = third.home.resolve("disk2");
    var owner = DriveIdentity.in(drive);
    try (var _ = new ServerSocket(third.port + 1, 1, InetAddress.getLoopbackAddress())) {
      assertRefused("cannot listen", third::join);
    }
    try (var _ = LockFile.tryLock(third.home.resolve("disk3/lock")).orElseThrow()) {
      assertRefused("still in use", third::join);
    }
    assertRefused("has not finished joining", third::start);
    assertEquals(members, members());
    assertEquals(owner, DriveIdentity.in(drive));
  }

  /** Nothing reads the object meanwhile, so only the verification finds a damaged shard. */
  private void awaitRebuilt(Machine successor, List<Path> shards, long rebuilt) {
    var pages = new HealthPages(successor.node.endpoint());
    Supplier<Long> healed = () -> pages.metric("coffer_runs_healed_total").orElseThrow();
    HealthPages.await(healed, count -> count >= rebuilt);
    awaitWhole();
    HealthPages.await(() -> shards(successor), shards::equals);
    assertEquals(rebuilt, healed.get());
  }

  private static List<Path> shards(Machine machine) {
    try {
      return Stream.of("data", "disk2", "disk3")
          .flatMap(drive -> BlobDamage.files(machine.home.resolve(drive)).stream())
          .map(Path::getFileName)
          .sorted()
          .toList();
    } catch (UncheckedIOException renamedMeanwhile) {
      return List.of();
    }
  }

  private String cluster() {
    return "--cluster-id=" + DataFolder.clusterIdOf(first.data());
  }

  private List<String> members() {
    return StatusPage.ask(first.node.endpoint()).nodes().stream()
        .map(node -> node.id())
        .sorted()
        .toList();
  }

  private void awaitWhole() {
    JoinedNodes.await(
        first.node,
        status ->
            status.healthy()
                && status.nodes().size() == 3
                && status.groups().stream().filter(group -> group.voters().size() == 3).count()
                    == (first.zone.equals(third.zone) ? 2 : 1)
                && status.layout().behind().isEmpty()
                && status.layout().scopes().stream().anyMatch(scope -> "5+4".equals(scope.code())));
  }

  private static void assertServes(Machine machine) {
    try (var s3 = machine.node.s3()) {
      s3.putObject(b -> b.bucket(BUCKET).key("small"), RequestBody.fromString("written"));
      assertArrayEquals(
          LARGE, s3.getObjectAsBytes(b -> b.bucket(BUCKET).key("large")).asByteArray());
    }
  }

  private static void assertRefused(String reason, Runnable start) {
    var message = assertThrows(StartException.class, start::run).getMessage();
    assertTrue(message.contains(reason), message);
  }

  private static void together(Runnable... steps) {
    CompletableFuture.allOf(
            Stream.of(steps)
                .map(step -> CompletableFuture.runAsync(step, Thread.ofPlatform()::start))
                .toArray(CompletableFuture<?>[]::new))
        .join();
  }
}
