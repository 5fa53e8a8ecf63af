package coffer.node.storage.quarantine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.partition.ListedBlob;
import coffer.node.peer.placement.Partitions;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.Invariant;
import coffer.node.storage.MemoryLocalBlobs;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.quarantine.Quarantine.State;
import coffer.worker.Workers;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class QuarantineTest {
  private static final Duration DAY = Duration.ofDays(1);

  @TempDir Path folder;

  private final MemoryLocalBlobs disk = new MemoryLocalBlobs(Clock.systemUTC());
  private final Set<String> rows = new HashSet<>();
  private volatile Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private boolean held;
  private boolean scarce;
  private boolean leftBehind = true;
  private final CountingBlobList index =
      new CountingBlobList(
          () -> rows.stream().map(id -> new ListedBlob(new Scope.Region(), id, 1, false)).toList());
  private KeptQuarantine kept;

  @BeforeEach
  void start() {
    kept =
        new KeptQuarantine(
            folder, diskWithRoom(), index, Optional.empty(), DAY, () -> now, new Workers());
  }

  @AfterEach
  void stop() {
    kept.close();
  }

  @Test
  void blobIsDeletedOnlyAfterThePeriod() {
    rows.addAll(write(3));
    var left = write(1);
    assertEquals(Set.of(), sweep());
    assertEquals(new State(1, false), state());
    assertEquals(Set.of(), sweepAfter(DAY.minusSeconds(1)));
    assertFalse(kept.quarantine().isDue());
    now = now.plusSeconds(1);
    assertTrue(kept.quarantine().isDue());
    assertEquals(left, sweep());
    assertEquals(rows, disk.blobs.keySet());
    assertEquals(new State(0, false), state());
    assertFalse(Files.exists(folder.resolve(QuarantineFile.NAME)));
  }

  @Test
  void afterARecoveryEvenOneBlobWaitsForTheOperator() throws IOException {
    rows.addAll(write(3));
    var orphan = write(1);
    stop();
    QuarantineFile.hold(folder);
    start();
    assertEquals(new State(0, false), state());
    sweep();
    stop();
    start();
    assertEquals(Set.of(), sweepAfter(DAY));
    assertEquals(new State(1, true), state());

    kept.quarantine().resume();
    assertEquals(orphan, sweepAfter(DAY));
  }

  @Test
  void blobThatWasNamedMeanwhileBeginsAnew() {
    var blob = write(1);
    sweep();
    rows.addAll(blob);
    sweepAfter(Duration.ofHours(23));
    rows.clear();
    assertEquals(Set.of(), sweepAfter(Duration.ofHours(2)));
    assertEquals(blob, sweepAfter(DAY));
  }

  @Test
  void rowsAreReadAgainBeforeTheDeletion() {
    var blob = write(1);
    sweep();
    index.beforeScan = () -> rows.addAll(blob);
    assertEquals(Set.of(), sweepAfter(DAY));
    assertEquals(blob, disk.blobs.keySet());
    assertEquals(0, state().blobs());
  }

  @Test
  void blobThatIsRestoredBehindTheScanStays() {
    var blob = write(1);
    sweep();
    index.afterScan = () -> rows.addAll(blob);
    assertEquals(Set.of(), sweepAfter(DAY));
    assertEquals(0, state().blobs());
  }

  @Test
  void rowsThatLagDeleteNothing() {
    var blob = write(1);
    sweep();
    index.beforeScan =
        () -> {
          throw new IllegalStateException("no leader");
        };
    assertThrows(IllegalStateException.class, () -> sweepAfter(DAY));
    assertEquals(blob, disk.blobs.keySet());
  }

  @Test
  void holdAndWriterKeepABlobEvenIfTheyBeginLast() {
    var blob = write(1);
    sweep();
    index.beforeScan = () -> held = true;
    assertEquals(Set.of(), sweepAfter(DAY));
    held = false;
    index.beforeScan = () -> disk.open.addAll(blob);
    assertEquals(Set.of(), sweep());
    assertEquals(blob, disk.blobs.keySet());
  }

  @Test
  void blobsOfARestoreInProgressPauseNothing() {
    write(200);
    held = true;
    sweep();
    assertEquals(new State(0, false), state());
  }

  @Test
  void scarceRoomShortensThePeriod() {
    var blob = write(1);
    sweep();
    scarce = true;
    assertEquals(Set.of(), sweepAfter(Quarantine.SCARCE_PERIOD.minusSeconds(1)));
    assertEquals(blob, sweepAfter(Duration.ofSeconds(1)));
  }

  @ParameterizedTest
  @ValueSource(ints = {-400, 400})
  void onlyRunningTimeCountsAcrossRestarts(int daysOfTheClock) {
    var blob = write(1);
    sweep();
    now = now.plus(Duration.ofHours(20));
    stop();
    now = now.plus(Duration.ofDays(daysOfTheClock));
    start();
    // In a cluster no blob counts as left behind right after a start.
    leftBehind = false;
    assertEquals(Set.of(), sweep());
    assertEquals(Set.of(), sweepAfter(Duration.ofHours(3)));
    assertEquals(blob, sweepAfter(Duration.ofHours(1)));
  }

  @Test
  void mountPointWithoutItsDiskGetsNoList(@TempDir Path away) throws IOException {
    write(1);
    sweep();
    Files.move(folder, away.resolve("disk"));
    Files.createDirectory(folder);
    now = now.plus(Duration.ofHours(1));
    stop();
    assertFalse(Files.exists(folder.resolve(QuarantineFile.NAME)));
  }

  @Test
  void everyDamageOfTheListIsNoticed() throws IOException {
    write(2);
    sweep();
    var file = folder.resolve(QuarantineFile.NAME);
    var whole = Files.readAllBytes(file);
    for (int at = 0; at < whole.length; at++) {
      var changed = whole.clone();
      changed[at] ^= 0x10;
      for (var damaged : List.of(changed, Arrays.copyOf(whole, at))) {
        Files.write(file, damaged);
        assertThrows(IOException.class, () -> QuarantineFile.read(folder));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void missingOrDamagedListBeginsAnew(boolean missing) throws IOException {
    var blob = write(1);
    sweep();
    now = now.plus(DAY);
    stop();
    var file = Files.writeString(folder.resolve(QuarantineFile.NAME), "damaged");
    if (missing) {
      Files.delete(file);
    }
    start();
    assertEquals(Set.of(), sweep());
    assertEquals(blob, sweepAfter(DAY));
  }

  @Test
  void listThatCannotBeWrittenStopsNoSweep() throws IOException {
    Files.createDirectories(folder.resolve(QuarantineFile.NAME + ".partial/in-the-way"));
    var blob = write(1);
    sweep();
    assertEquals(blob, sweepAfter(DAY));
  }

  @Test
  void pauseOutlastsFullDiskRestartAndNewWrites() {
    write(258);
    sweep();
    scarce = true;
    stop();
    start();
    assertEquals(new State(258, true), state());
    rows.addAll(write(5_000));
    assertEquals(Set.of(), sweepAfter(Duration.ofDays(30)));
    assertEquals(new State(258, true), state());
    assertFalse(kept.quarantine().isDue());
  }

  @Test
  void pauseAlsoKeepsBlobsThatWereDue() {
    rows.addAll(write(258));
    write(1);
    sweep();
    rows.clear();
    assertEquals(Set.of(), sweepAfter(DAY));
  }

  @Test
  void pauseEndsWhenRowsNameTheBlobsAgain() {
    var objects = write(258);
    var left = write(3);
    sweep();
    rows.addAll(objects);
    assertEquals(Set.of(), sweepAfter(Duration.ofDays(2)));
    assertEquals(new State(3, false), state());
    assertEquals(left, sweepAfter(DAY));
  }

  @Test
  void operatorResumesForTheseBlobsOnly() throws IOException {
    rows.addAll(write(200));
    var left = write(258);
    sweep();
    kept.quarantine().resume();
    stop();
    start();
    assertEquals(Set.of(), sweepAfter(DAY.minusSeconds(1)));
    assertEquals(left, sweepAfter(Duration.ofSeconds(1)));
    rows.clear();
    sweep();
    assertEquals(new State(200, true), state());
    assertTrue(QuarantineFile.read(folder).paused());
  }

  @Test
  void rowsHaveTheLastWordOverAWrongList() {
    var blob = write(1);
    rows.addAll(blob);
    index.overlooked.addAll(blob);
    sweep();
    assertEquals(1, state().blobs());
    assertEquals(Set.of(), sweepAfter(DAY));
  }

  @Test
  void blobsBeyondTheEntriesServeInGroupsAndKeepThePause() throws IOException {
    int count = QuarantineList.ENTRIES_MAX + 5_000;
    var left = write(count);
    sweep();
    stop();
    start();
    leftBehind = false;
    sweep();
    assertEquals(new State(count, true), state());
    var list = QuarantineFile.read(folder);
    assertEquals(QuarantineList.ENTRIES_MAX, list.entries().size());

    leftBehind = true;
    kept.quarantine().resume();
    assertEquals(Set.of(), sweepAfter(DAY.minusSeconds(1)));
    var late = oldBlobIn(list.groups().keySet().iterator().next());
    var spared = new HashSet<>(left);
    spared.removeIf(
        blob -> Partitions.of(blob) != Partitions.of(late) || list.entries().containsKey(blob));
    left.removeAll(spared);
    spared.add(late);
    assertEquals(left, sweepAfter(Duration.ofSeconds(1)), "its group begins anew");
    assertEquals(new State(spared.size(), false), state());
    assertEquals(Set.of(), sweepAfter(DAY.minusSeconds(1)));
    assertEquals(spared, sweepAfter(Duration.ofSeconds(1)));
    assertEquals(new State(0, false), state());
  }

  private String oldBlobIn(int partition) {
    var blob =
        LongStream.iterate(0, number -> number + 1)
            .mapToObj("01%030x"::formatted)
            .filter(id -> Partitions.of(id) == partition)
            .findFirst()
            .orElseThrow();
    disk.blobs.put(blob, List.of(new byte[1]));
    return blob;
  }

  @ParameterizedTest
  @CsvSource({
    "10, 10, false",
    "11, 20, true",
    "64, 200, false",
    "101, 1000, true",
    "5000, 100000, false",
    "20000, 1000000, true",
    "500000, 100000000, false",
    "1000000, 1000000000, true"
  })
  void plausibilityDependsOnTheSizeOfTheStore(long unreferenced, long among, boolean implausible) {
    assertEquals(implausible, QuarantineList.isImplausible(unreferenced, among));
  }

  private LocalBlobs diskWithRoom() {
    return (LocalBlobs)
        Proxy.newProxyInstance(
            LocalBlobs.class.getClassLoader(),
            new Class<?>[] {LocalBlobs.class},
            (proxy, method, arguments) ->
                method.getName().equals("isRoomScarce") ? scarce : method.invoke(disk, arguments));
  }

  private Set<String> write(int count) {
    var written = new HashSet<String>();
    while (written.size() < count) {
      written.add(disk.newBlobId(OptionalLong.of(1)));
    }
    written.forEach(blob -> disk.blobs.put(blob, List.of(new byte[1])));
    return written;
  }

  private Set<String> sweepAfter(Duration time) {
    now = now.plus(time);
    return sweep();
  }

  private Set<String> sweep() {
    var gone = new HashSet<>(disk.blobs.keySet());
    LeftBehind rule = (partition, unnamed) -> leftBehind ? Set.copyOf(unnamed) : Set.of();
    long deleted = kept.quarantine().sweep(rule, () -> held);
    gone.removeIf(disk.blobs::containsKey);
    assertEquals(gone.size(), deleted);
    return gone;
  }

  private State state() {
    return kept.quarantine().state();
  }

  @Test
  void deletionBeforeTheEndOfThePeriodIsAViolationThatStopsTheSweep() {
    var blob = write(1).iterator().next();
    var quarantine = kept.quarantine();
    assertThrows(IllegalStateException.class, () -> quarantine.requireServed(blob, Duration.ZERO));
    sweep();
    assertThrows(IllegalStateException.class, () -> quarantine.requireServed(blob, DAY));
    assertEquals(List.of(Invariant.QUARANTINE_IS_SERVED), disk.violations().invariants());
    now = now.plus(DAY);
    Sweep.inCluster(quarantine, Duration.ZERO, () -> false).run();
    assertEquals(Set.of(blob), disk.blobs.keySet());
  }
}
