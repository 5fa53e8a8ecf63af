package coffer.node.object.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.peer.partition.ListedBlob;
import coffer.node.peer.placement.Scope;
import coffer.node.storage.MemoryLocalBlobs;
import coffer.node.storage.quarantine.CountingBlobList;
import coffer.node.storage.quarantine.Quarantine;
import coffer.node.storage.quarantine.Quarantine.State;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class StandaloneSweepTest {
  private static final Duration DELAY = Duration.ofMinutes(10);

  private final MemoryLocalBlobs disk = new MemoryLocalBlobs(Clock.systemUTC());
  private final Set<String> rows = new HashSet<>();
  private Instant now = Instant.EPOCH;
  private boolean held;
  private final CountingBlobList list = new CountingBlobList(this::listed);
  private final Quarantine quarantine = new Quarantine(disk, list, () -> now);
  private boolean damaged;
  private int scans;

  @Test
  void onlyUnreferencedBlobsFromBeforeStartAreDeleted() {
    var used = write();
    rows.add(used);
    write();
    var sweep = start();
    var fresh = write();
    runAfter(sweep, DELAY.minusSeconds(1));
    assertEquals(0, scans);
    runAfter(sweep, Duration.ofSeconds(1));
    assertEquals(3, disk.blobs.size());
    runAfter(sweep, Quarantine.USUAL_PERIOD);
    assertEquals(Set.of(used, fresh), disk.blobs.keySet());
    scans = 0;
    runAfter(sweep, Quarantine.USUAL_PERIOD);
    assertEquals(0, scans, "nothing is left to look for");
  }

  @Test
  void blobThatIsBeingMovedIsLookedAtAgain() {
    disk.open.add(write());
    var sweep = start();
    runAfter(sweep, DELAY);
    disk.open.clear();
    runAfter(sweep, DELAY);
    assertEquals(new State(1, false), quarantine.state());
  }

  @Test
  void backupPostponesTheSweep() {
    write();
    var sweep = start();
    runAfter(sweep, DELAY);
    held = true;
    runAfter(sweep, Quarantine.USUAL_PERIOD);
    assertEquals(1, disk.blobs.size());
    held = false;
    sweep.run();
    assertEquals(0, disk.blobs.size());
  }

  @Test
  void garbageCollectedSinceTheStartPausesNothing() {
    for (int number = 0; number < 200; number++) {
      write();
    }
    var sweep = start();
    disk.blobs.clear();
    runAfter(sweep, DELAY);
    assertEquals(new State(0, false), quarantine.state());
  }

  @Test
  void damagedIndexDeletesNothingAndIsNotReadInALoop() {
    write();
    var sweep = start();
    runAfter(sweep, DELAY);
    damaged = true;
    assertThrows(IllegalStateException.class, () -> runAfter(sweep, Quarantine.USUAL_PERIOD));
    runAfter(sweep, Duration.ofSeconds(2));
    assertEquals(2, scans);
    assertEquals(1, disk.blobs.size());
  }

  @Test
  void listThatIsBeingBuiltDeletesNothing() {
    write();
    list.complete = false;
    var sweep = start();
    runAfter(sweep, DELAY);
    runAfter(sweep, Quarantine.USUAL_PERIOD);
    assertEquals(new State(0, false), quarantine.state());
    list.complete = true;
    sweep.run();
    assertEquals(new State(1, false), quarantine.state());
  }

  @Test
  void storeWithoutOrphansIsSweptByItsDigests() {
    for (int number = 0; number < 1_000; number++) {
      rows.add(write());
    }
    runAfter(start(), DELAY);
    assertEquals(1, scans);
    assertEquals(0, list.entriesRead);
  }

  private Collection<ListedBlob> listed() {
    scans++;
    if (damaged) {
      throw new IllegalStateException("a row is damaged");
    }
    return rows.stream().map(blob -> new ListedBlob(new Scope.Region(), blob, 1, false)).toList();
  }

  private StandaloneSweep start() {
    disk.made.clear();
    return new StandaloneSweep(
        disk,
        quarantine,
        () -> held,
        DELAY,
        Clock.systemUTC(),
        () -> Duration.between(Instant.EPOCH, now).toNanos());
  }

  private void runAfter(StandaloneSweep sweep, Duration time) {
    now = now.plus(time);
    sweep.run();
  }

  private String write() {
    var blob = disk.newBlobId(OptionalLong.of(1), true);
    disk.blobs.put(blob, List.of(new byte[1]));
    return blob;
  }
}
