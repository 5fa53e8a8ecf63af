package coffer.node.storage.quarantine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.peer.partition.Catalogue;
import coffer.node.peer.partition.ListedBlob;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.MemoryLocalBlobs;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.quarantine.Quarantine.State;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class SweepTest {
  private static final Duration GRACE = Duration.ofMinutes(10);
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration PERIOD = Quarantine.USUAL_PERIOD;

  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private final InstantSource time = () -> now;
  private final MemoryLocalBlobs disk = new MemoryLocalBlobs(time.withZone(ZoneOffset.UTC));
  private final Set<String> rows = new HashSet<>();
  private final CountingBlobList list = new CountingBlobList(this::listed);
  private final Quarantine quarantine = new Quarantine(local(), list, Optional.empty(), time);
  private boolean held;
  private boolean damaged;
  private boolean catalogueComplete = true;
  private Duration scanTakes = Duration.ZERO;
  private int scans;

  enum Node {
    STANDALONE,
    IN_CLUSTER
  }

  @ParameterizedTest
  @EnumSource
  void onlyUnreferencedBlobsAreDeletedAndOnlyAfterTheQuarantine(Node node) {
    var used = write();
    rows.add(used);
    write();
    var sweep = takeIn(start(node));
    runAfter(sweep, PERIOD.minus(GRACE.multipliedBy(2)));
    assertEquals(2, disk.blobs.size());
    runAfter(sweep, GRACE.multipliedBy(2));
    assertEquals(Set.of(used), disk.blobs.keySet());
  }

  @ParameterizedTest
  @EnumSource
  void blobThatIsBeingMovedIsLookedAtAgain(Node node) {
    disk.open.add(write());
    var sweep = takeIn(start(node));
    assertEquals(new State(0, false), quarantine.state());
    disk.open.clear();
    runAfter(sweep, Sweep.INTERVAL);
    takeIn(sweep);
    assertEquals(new State(1, false), quarantine.state());
  }

  @ParameterizedTest
  @EnumSource
  void backupPostponesTheSweep(Node node) {
    write();
    var sweep = takeIn(start(node));
    held = true;
    sweep.request();
    runAfter(sweep, PERIOD);
    assertEquals(1, disk.blobs.size());
    held = false;
    sweep.run();
    assertEquals(0, disk.blobs.size());
  }

  @ParameterizedTest
  @EnumSource
  void lookThatABackupCutShortIsRepeated(Node node) {
    write();
    var sweep = takeIn(start(node));
    list.beforeScan = () -> held = true;
    runAfter(sweep, PERIOD);
    list.beforeScan = () -> {};
    held = false;
    runAfter(sweep, SECOND);
    assertEquals(1, disk.blobs.size());
    runAfter(sweep, Sweep.RETRY);
    assertEquals(0, disk.blobs.size());
  }

  @ParameterizedTest
  @EnumSource
  void damagedIndexDeletesNothingAndIsNotReadInALoop(Node node) {
    write();
    var sweep = takeIn(start(node));
    damaged = true;
    scans = 0;
    assertThrows(IllegalStateException.class, () -> runAfter(sweep, PERIOD));
    runAfter(sweep, SECOND);
    assertEquals(1, scans);
    assertThrows(IllegalStateException.class, () -> runAfter(sweep, Sweep.RETRY));
    assertEquals(1, disk.blobs.size());
  }

  @ParameterizedTest
  @EnumSource
  void listOrCatalogueThatIsBeingBuiltDeletesNothing(Node node) {
    write();
    list.complete = false;
    var sweep = takeIn(start(node));
    list.complete = true;
    catalogueComplete = false;
    takeIn(sweep);
    assertEquals(0, scans);
    catalogueComplete = true;
    takeIn(sweep);
    assertEquals(new State(1, false), quarantine.state());
  }

  @ParameterizedTest
  @EnumSource
  void pausedSweepLooksAtOnceAfterAStart(Node node) {
    var blobs = write(30);
    takeIn(start(node));
    assertEquals(new State(30, true), quarantine.state());
    rows.addAll(blobs);
    start(node).run();
    assertEquals(new State(0, false), quarantine.state());
  }

  @ParameterizedTest
  @EnumSource
  void replacedRowsAreLookedAtAtOnce(Node node) {
    var blob = write();
    var sweep = takeIn(start(node));
    rows.add(blob);
    sweep.request();
    sweep.run();
    assertEquals(new State(0, false), quarantine.state());
  }

  @ParameterizedTest
  @EnumSource
  void looksTakeATenthOfTheTime(Node node) {
    write();
    var sweep = takeIn(start(node));
    scanTakes = Duration.ofHours(1);
    scans = 0;
    runAfter(sweep, Sweep.INTERVAL);
    runAfter(sweep, Duration.ofHours(9).minus(SECOND));
    assertEquals(1, scans);
    runAfter(sweep, SECOND);
    assertEquals(2, scans);
  }

  @ParameterizedTest
  @EnumSource
  void storeWithoutOrphansIsSweptByItsDigests(Node node) {
    rows.addAll(write(1_000));
    runAfter(start(node), GRACE);
    assertEquals(1, scans);
    assertEquals(0, list.entriesRead);
  }

  @Test
  void standaloneNodeKeepsWhatItBeganItselfAndStopsLooking() {
    write();
    var sweep = start(Node.STANDALONE);
    var fresh = write();
    runAfter(sweep, GRACE.minus(SECOND));
    assertEquals(0, scans);
    runAfter(sweep, SECOND);
    runAfter(sweep, PERIOD);
    assertEquals(Set.of(fresh), disk.blobs.keySet());
    scans = 0;
    runAfter(sweep, PERIOD);
    assertEquals(0, scans, "nothing is left to look for");
  }

  @Test
  void standaloneNodeLooksAgainWhenDrivesChangeEvenIfTheyGoOnChanging() {
    var sweep = takeIn(start(Node.STANDALONE));
    var before = write();
    for (int change = 0; change < 3; change++) {
      disk.serviceListeners.forEach(Runnable::run);
      assertEquals(new State(0, false), quarantine.state());
      runAfter(sweep, GRACE.dividedBy(2));
    }
    assertEquals(new State(1, false), quarantine.state());
    now = now.plus(SECOND);
    var after = write();
    runAfter(sweep, PERIOD);
    runAfter(sweep, PERIOD);
    assertEquals(Set.of(after), disk.blobs.keySet(), "without " + before);
  }

  @Test
  void writesSinceTheStartDoNotMakeALossLookSmall() {
    write(30);
    var sweep = start(Node.STANDALONE);
    rows.addAll(write(200));
    takeIn(sweep);
    assertEquals(new State(30, true), quarantine.state());
  }

  @Test
  void garbageCollectedSinceTheStartPausesNothing() {
    write(200);
    var sweep = start(Node.STANDALONE);
    disk.blobs.clear();
    takeIn(sweep);
    assertEquals(new State(0, false), quarantine.state());
  }

  @Test
  void nodeOfAClusterWaitsForTheAgeAndThenForAnotherGrace() {
    var sweep = start(Node.IN_CLUSTER);
    write();
    for (var pause : List.of(Duration.ZERO, GRACE.minus(SECOND), SECOND, GRACE.minus(SECOND))) {
      sweep.request();
      runAfter(sweep, pause);
      assertEquals(new State(0, false), quarantine.state());
    }
    runAfter(sweep, GRACE.plus(Sweep.RETRY));
    assertEquals(new State(1, false), quarantine.state());
  }

  @Test
  void longUploadToAClusterHasItsGraceAfterItEnds() {
    disk.open.add(write());
    var sweep = start(Node.IN_CLUSTER);
    runAfter(sweep, Duration.ofHours(5));
    disk.open.clear();
    runAfter(sweep, Sweep.INTERVAL);
    assertEquals(new State(0, false), quarantine.state());
    runAfter(sweep, GRACE.plus(Sweep.RETRY));
    assertEquals(new State(1, false), quarantine.state());
  }

  private Collection<ListedBlob> listed() {
    scans++;
    now = now.plus(scanTakes);
    if (damaged) {
      throw new IllegalStateException("a row is damaged");
    }
    return rows.stream().map(blob -> new ListedBlob(new Scope.Region(), blob, 1, false)).toList();
  }

  private LocalBlobs local() {
    return answering(
        LocalBlobs.class,
        disk,
        "catalogue",
        () -> answering(Catalogue.class, disk.catalogue(), "complete", () -> catalogueComplete));
  }

  private static <T> T answering(Class<T> type, T real, String name, Supplier<?> answer) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) ->
                method.getName().equals(name) ? answer.get() : method.invoke(real, arguments)));
  }

  private Sweep start(Node node) {
    disk.made.clear();
    return switch (node) {
      case STANDALONE -> Sweep.standalone(quarantine, GRACE, time, () -> held);
      case IN_CLUSTER -> Sweep.inCluster(quarantine, GRACE, () -> held);
    };
  }

  /** Lets so much time pass that either kind of node has quarantined what was left behind. */
  private Sweep takeIn(Sweep sweep) {
    runAfter(sweep, GRACE);
    runAfter(sweep, GRACE.plus(Sweep.RETRY));
    return sweep;
  }

  private void runAfter(Sweep sweep, Duration pause) {
    now = now.plus(pause);
    sweep.run();
  }

  private List<String> write(int count) {
    return Stream.generate(this::write).limit(count).toList();
  }

  private String write() {
    var blob = disk.newBlobId(OptionalLong.of(1));
    disk.blobs.put(blob, List.of(new byte[1]));
    return blob;
  }
}
