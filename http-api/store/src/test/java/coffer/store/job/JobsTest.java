package coffer.store.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The stored jobs, their lists and their limits. */
final class JobsTest {
  private static final String ACCOUNT = "000000000000";
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  private final MemoryJobRows rows = new MemoryJobRows();
  private final Jobs jobs = new Jobs(rows);

  private static Job job(String id) {
    return new Job(
        ACCOUNT,
        id,
        "S3PutObjectCopy",
        "",
        1,
        2,
        Map.of("a", "b"),
        Job.State.NEW,
        Job.Progress.NONE);
  }

  private Job stored(Job job) {
    assertTrue(jobs.create(job, new byte[] {1}));
    return job;
  }

  private static List<Task> tasks(int from, int to) {
    return IntStream.range(from, to)
        .mapToObj(
            at -> new Task("b", "ключ\0😀" + at, Optional.of("null").filter(_ -> at % 2 == 0)))
        .toList();
  }

  @Test
  void listIsReadFromAnyPlaceAndNeverWithAGap() {
    var job = stored(job("a"));
    var pages = jobs.tasks(job);
    jobs.change(job, Optional::of, pages.append(0, tasks(0, 20)));
    jobs.change(job, Optional::of, pages.append(20, tasks(20, 30)));
    jobs.change(job, Optional::of, pages.append(40, tasks(40, 50)));
    for (int from : new int[] {0, 19, 20, 29, 30}) {
      var read = new ArrayList<Task>();
      pages.read(from, 30).forEachRemaining(read::add);
      assertEquals(tasks(from, 30), read);
    }
    assertThrows(JobException.class, () -> pages.read(0, 50).forEachRemaining(_ -> {}));
  }

  @Test
  void jobIsFoundByItsWholeIdUntilItExpires() {
    var job = stored(job("ab").in(JobStatus.Complete, NOW));
    var open = stored(job("open"));
    assertEquals(Optional.empty(), jobs.find(ACCOUNT, "a"));
    jobs.archive(job);
    assertFalse(jobs.create(job, new byte[] {2}));
    jobs.expire(NOW.plus(Jobs.KEPT));
    assertEquals(Optional.of(job), jobs.find(ACCOUNT, "ab"));
    jobs.expire(NOW.plus(Jobs.KEPT).plusSeconds(1));
    assertEquals(List.of(open), jobs.of(ACCOUNT));
    assertEquals(2, rows.ids().size());
  }

  @Test
  void jobThatIsNeverConfirmedFails() {
    stored(job("a").in(JobStatus.Suspended, NOW));
    jobs.expire(NOW.plus(Jobs.SUSPENDED_MAX));
    assertEquals(1, jobs.unfinished(ACCOUNT).size());
    jobs.expire(NOW.plus(Jobs.SUSPENDED_MAX).plusSeconds(1));
    assertEquals(JobStatus.Failed, jobs.find(ACCOUNT, "a").orElseThrow().status());
  }

  @Test
  void oldestEndedJobMakesRoom() {
    for (int at = 0; at <= Jobs.ENDED_MAX; at++) {
      jobs.archive(stored(job("j" + at).in(JobStatus.Cancelled, NOW.plusSeconds(at))));
    }
    assertEquals(Jobs.ENDED_MAX, jobs.of(ACCOUNT).size());
    assertEquals(Optional.empty(), jobs.find(ACCOUNT, "j0"));
  }
}
