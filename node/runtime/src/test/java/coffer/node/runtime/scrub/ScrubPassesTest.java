package coffer.node.runtime.scrub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.runtime.Folders;
import coffer.node.runtime.pace.PaceLimits;
import coffer.node.runtime.pace.Pacing;
import coffer.node.runtime.pace.Rates;
import coffer.node.runtime.pace.Throttle;
import coffer.node.runtime.pace.Work;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Passes over items whose reading takes simulated time. */
final class ScrubPassesTest {
  private static final long TB = 1_000_000_000_000L;
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration PAUSE = Duration.ofMinutes(10);

  @TempDir Path folder;

  // Without an answer of its peers, the allowed rate stays the floor.
  private final Pacing pacing = new Pacing(PaceLimits.USUAL, () -> 0, CompletableFuture::new);
  private final TreeSet<String> names = new TreeSet<>();
  private final List<String> read = new ArrayList<>();
  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private long nanos;
  private long itemBytes = 1000;
  private Duration itemTime = Duration.ofSeconds(1);
  private String busy = "";
  private boolean listable = true;

  private final class Stored implements Scrubbed {
    @Override
    public Optional<Size> size() {
      return Optional.of(new Size(names.size(), names.size() * itemBytes)).filter(size -> listable);
    }

    @Override
    public List<Item> next(Optional<String> after) {
      return names.tailSet(after.orElse(""), false).stream()
          .limit(10)
          .<Item>map(Named::new)
          .toList();
    }
  }

  /** A name such as {@code z2026-01-02T00:00:00Z} has the time of writing. */
  private final class Named implements Scrubbed.Item {
    private final String name;

    Named(String name) {
      this.name = name;
    }

    @Override
    public String name() {
      return name;
    }

    @Override
    public long bytes() {
      return itemBytes;
    }

    @Override
    public Instant written() {
      return name.startsWith("z") ? Instant.parse(name.substring(1)) : Instant.EPOCH;
    }

    @Override
    public void verify(Throttle throttle) {
      if (name.equals(busy)) {
        throw new IllegalStateException("busy");
      }
      read.add(name);
      run(itemTime);
    }
  }

  ScrubPassesTest() {
    IntStream.range(100, 200).forEach(number -> names.add("n" + number));
  }

  private ScrubPasses started() {
    var setup = new Scrubber.Setup("things", Optional.of(folder), Duration.ZERO, PAUSE);
    return new ScrubPasses(setup, new Stored(), pacing, () -> now, () -> nanos);
  }

  private void run(Duration time) {
    now = now.plus(time);
    nanos += time.toNanos();
  }

  private static void steps(ScrubPasses passes, int count) throws InterruptedException {
    for (int step = 0; step < count; step++) {
      passes.step();
    }
  }

  private ScrubPasses afterAPass() throws InterruptedException {
    var passes = started();
    steps(passes, 11);
    assertEquals(List.copyOf(names), read);
    read.clear();
    return passes;
  }

  @Test
  void killRepeatsSecondsAndAStopNothing() throws InterruptedException {
    var begun = now;
    itemTime = Duration.ofMillis(700);
    steps(started(), 5);
    var second = started();
    steps(second, 2);
    assertEquals("n145", read.get(50), "saved every 10 seconds");
    assertEquals(65, second.progress().pass().orElseThrow().percent());
    second.save();
    var third = started();
    steps(third, 5);
    assertEquals(105, read.size());
    assertEquals(new ScrubProgress(Optional.empty(), false, Optional.of(begun)), third.progress());
    assertEquals(Optional.of(begun), started().progress().last());
  }

  @Test
  void mountPointWithoutItsDiskGetsNoPosition(@TempDir Path away) throws Exception {
    var passes = started();
    Files.move(folder, away.resolve("disk"));
    Files.createDirectory(folder);
    steps(passes, 11);
    passes.save();
    assertEquals(List.of(), Folders.list(folder));
  }

  @Test
  void smallStoreIsReadAfterEachPauseAndEachStart() throws InterruptedException {
    var passes = afterAPass();
    run(PAUSE.minusSeconds(1));
    assertEquals(Duration.ofSeconds(1), passes.step());
    run(Duration.ofSeconds(1));
    steps(passes, 11);
    assertEquals(100, read.size());
    steps(started(), 11);
    assertEquals(200, read.size());
  }

  @Test
  void largeStoreRestsForHalfThePeriodAlsoOverRestarts() throws InterruptedException {
    itemBytes = TB;
    afterAPass();
    run(DAY.multipliedBy(14));
    started().step();
    assertEquals(List.of(), read);
    run(DAY);
    started().step();
    assertEquals(10, read.size());
  }

  @Test
  void slowPassHurriesThenIsBehindUntilItEnds() throws InterruptedException {
    itemBytes = TB;
    itemTime = Duration.ofHours(8);
    var passes = started();
    passes.step();
    assertEquals(100e12 / (27 * DAY.toSeconds()), (double) pacing.speed(Work.SCRUB).allowed(), 1e6);
    steps(passes, 7);
    assertTrue(pacing.speed(Work.SCRUB).allowed() > 90 << 20);
    assertFalse(passes.progress().behind());
    passes.step();
    assertTrue(passes.progress().behind());
    var restarted = started();
    restarted.step();
    assertTrue(restarted.progress().behind());
    assertEquals(PaceLimits.USUAL.scrub().cap(), pacing.speed(Work.SCRUB).allowed());
    restarted.step();
    assertFalse(restarted.progress().behind());
    assertEquals(PaceLimits.USUAL.scrub().floor(), pacing.speed(Work.SCRUB).allowed());
  }

  @Test
  void capThatCannotKeepThePeriodShowsAtOnce() throws InterruptedException {
    itemBytes = TB;
    var passes = afterAPass();
    assertFalse(passes.progress().behind());
    var usual = PaceLimits.USUAL;
    pacing.limit(new PaceLimits(usual.repair(), new Rates(1 << 20, 8 << 20), usual.scrubPeriod()));
    assertTrue(passes.progress().behind());
    passes.step();
    assertEquals(10, read.size(), "and ends the rest");
  }

  @Test
  void timeWithoutRunningDoesNotCount() throws InterruptedException {
    itemBytes = TB;
    assertFalse(started().progress().behind());
    afterAPass().save();
    now = now.plus(DAY.multipliedBy(200));
    var passes = started();
    passes.step();
    assertEquals(10, read.size());
    assertFalse(passes.progress().behind());
  }

  @Test
  void storeThatCannotBeListedIsNotCalledScrubbed() throws InterruptedException {
    listable = false;
    var passes = started();
    steps(passes, 3);
    run(DAY.multipliedBy(31));
    assertEquals(new ScrubProgress(Optional.empty(), true, Optional.empty()), passes.progress());
  }

  @Test
  void newItemsWaitForTheNextPassUnlessTheirClockWasWrong() throws InterruptedException {
    var passes = started();
    passes.step();
    var future = "z" + now.plus(DAY);
    names.addAll(List.of("z" + now, future));
    steps(passes, 11);
    assertEquals(List.of("n199", future), read.subList(99, read.size()));
    assertTrue(passes.progress().last().isPresent());
  }

  @Test
  void failureIsTriedAgainButNotForEver() throws InterruptedException {
    busy = "n103";
    var passes = started();
    steps(passes, 5);
    assertEquals(3, read.size());
    busy = "n104";
    steps(passes, 45);
    assertEquals(names.stream().filter(name -> !name.equals(busy)).toList(), read);
  }

  @Test
  void damagedPositionBeginsAnew() throws Exception {
    steps(started(), 5);
    var file = folder.resolve("scrub-things");
    var text = Files.readString(file);
    assertTrue(text.startsWith("1 50000 0 0 0 0 1767225600000 50000 1688400 n149\n# check="), text);
    Files.writeString(file, text.replace("n149", "n148"));
    read.clear();
    afterAPass();
  }
}
