package coffer.http.batch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.batch.request.JobRequest;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.fakes.InMemoryJobObjects;
import coffer.store.job.Job;
import coffer.store.job.JobException;
import coffer.store.job.JobObjects;
import coffer.store.job.JobStatus;
import coffer.store.job.Jobs;
import coffer.store.job.MemoryJobRows;
import coffer.store.job.Task;
import coffer.store.job.TaskResult;
import coffer.worker.CrashCounts;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The runner with rows in memory, and with roles whose tasks only count. */
final class JobRunnerTest {
  private static final String ACCOUNT = "000000000000";

  private final MemoryJobRows rows = new MemoryJobRows();
  private final Jobs jobs = new Jobs(rows);
  private final Map<String, FakeRole> roles = new ConcurrentHashMap<>();
  private final List<JobRunner> runners = new ArrayList<>();
  private final AtomicLong nanos = new AtomicLong();
  private final AtomicLong paced = new AtomicLong();
  private volatile boolean leads = true;
  @TempDir Path crashes;

  /** The key of a task is its number. */
  private static final class FakeRole implements Role {
    final InMemoryJobObjects objects = new InMemoryJobObjects();
    final AtomicInteger started = new AtomicInteger();
    final CountDownLatch released = new CountDownLatch(1);
    volatile IntPredicate fails = _ -> false;
    volatile IntPredicate hangs = _ -> false;
    volatile int admittedMax = Integer.MAX_VALUE;
    volatile int assumedMax = Integer.MAX_VALUE;
    volatile boolean unavailable;
    final AtomicInteger crashes = new AtomicInteger();
    volatile boolean crashesInPreparation;

    /** The number of started tasks at which the node ends. */
    volatile IntPredicate crashesAt = _ -> false;

    /** Ends the step's thread as the end of the process would: nothing more is stored. */
    private void crash() {
      Thread.currentThread().setUncaughtExceptionHandler((_, _) -> crashes.incrementAndGet());
      throw new OutOfMemoryError("as if");
    }

    @Override
    public void requireDestinations() {
      if (crashesInPreparation) {
        crash();
      }
      if (unavailable) {
        throw new S3Exception(S3Error.ServiceUnavailable);
      }
    }

    @Override
    public void requireSource(String bucket) {}

    @Override
    public JobObjects objects() {
      return objects;
    }

    @Override
    public Optional<Callable<TaskResult>> admit(Task task) {
      if (crashesAt.test(started.get())) {
        crash();
      }
      if (started.get() >= assumedMax) {
        throw new JobException("AccessDenied", "no role");
      }
      if (started.get() >= admittedMax) {
        return Optional.empty();
      }
      started.incrementAndGet();
      return Optional.of(() -> run(task, Integer.parseInt(task.key())));
    }

    private TaskResult run(Task task, int number) throws InterruptedException {
      if (hangs.test(number)) {
        released.await();
      }
      return fails.test(number)
          ? new TaskResult(task, 404, "NoSuchKey", "absent")
          : new TaskResult(task, 200, "", "Successful");
    }
  }

  @AfterEach
  void stop() {
    roles.values().forEach(role -> role.released.countDown());
    runners.forEach(JobRunner::close);
  }

  private void startRunner() {
    var shared = new JobResources(jobs, _ -> paced.incrementAndGet(), InstantSource.system());
    startRunner(shared);
  }

  private void startRunner(JobResources shared) {
    var counts = new CrashCounts(crashes, () -> Instant.now().plusNanos(nanos.get()));
    runners.add(new JobRunner(shared, (job, _, _) -> role(job), () -> leads, counts, nanos::get));
  }

  private int counted() {
    return Objects.requireNonNull(crashes.toFile().list()).length;
  }

  private FakeRole role(Job job) {
    return Objects.requireNonNull(roles.get(job.id()));
  }

  private Job create(int tasks) {
    return create(ACCOUNT, 1, tasks);
  }

  private Job create(String account, int priority, int tasks) {
    var rows = IntStream.range(0, tasks).mapToObj(key -> "data," + key + "\n");
    return create(account, priority, rows.collect(joining()));
  }

  private Job create(String account, int priority, String csv) {
    var role = new FakeRole();
    var body =
        """
        <CreateJobRequest><Operation><S3DeleteObjectTagging/></Operation>
        <Report><Enabled>true</Enabled><Bucket>arn:aws:s3:::files</Bucket></Report>
        <Manifest><Spec><Format>S3BatchOperations_CSV_20180820</Format></Spec>
        <Location><ObjectArn>arn:aws:s3:::files/list</ObjectArn><ETag>%s</ETag></Location></Manifest>
        <ClientRequestToken>%d</ClientRequestToken><Priority>%d</Priority>
        <RoleArn>arn:aws:iam::000000000000:role/batch</RoleArn></CreateJobRequest>
        """
            .formatted(
                role.objects.put("list", csv.getBytes(UTF_8)).etag(), roles.size(), priority);
    var request = JobRequest.read(body.getBytes(UTF_8));
    var job = request.job(account, Instant.now());
    roles.put(job.id(), role);
    assertTrue(jobs.create(job, request.bytes()));
    return job;
  }

  private Job now(Job job) {
    return jobs.find(job.account(), job.id()).orElseThrow();
  }

  /** Each review is a second later, by the runners' clock. */
  private void until(BooleanSupplier reached) {
    long end = System.nanoTime() + Duration.ofMinutes(2).toNanos();
    while (!reached.getAsBoolean()) {
      assertTrue(System.nanoTime() < end, () -> jobs.open().toString());
      nanos.addAndGet(Duration.ofSeconds(1).toNanos());
      runners.forEach(JobRunner::review);
      LockSupport.parkNanos(Duration.ofMillis(2).toNanos());
    }
  }

  private Job ended(Job job) {
    until(() -> rows.ids().contains("ended/" + job.account() + "/" + job.id()));
    return now(job);
  }

  private void assertEnd(Job job, JobStatus status, long succeeded, long failed) {
    var last = ended(job);
    assertEquals(
        List.of(status, succeeded, failed),
        List.of(last.status(), last.progress().succeeded(), last.progress().failed()));
    var reported =
        role(job).objects.files.entrySet().stream()
            .filter(file -> file.getKey().endsWith(".csv"))
            .flatMap(file -> new String(file.getValue(), UTF_8).lines())
            .map(row -> Integer.valueOf(row.split(",", -1)[1].replace("\"", "")))
            .sorted()
            .toList();
    assertEquals(IntStream.range(0, (int) (succeeded + failed)).boxed().toList(), reported);
    assertFalse(rows.ids().stream().anyMatch(id -> id.matches("data/.*" + job.id() + ".*")));
  }

  @Test
  void formerLeaderRunsTasksButCannotCountThem() {
    var job = create(3000);
    role(job).fails = number -> number % 3 == 0;
    role(job).hangs = number -> number == 1700;
    startRunner();
    until(() -> role(job).started.get() == 3000);
    startRunner();
    until(() -> role(job).started.get() > 3500);
    role(job).released.countDown();
    assertEnd(job, JobStatus.Complete, 2000, 1000);
  }

  @Test
  void writesThatFailOrLoseTheirAnswerCountNothingTwice() {
    var job = create(4000);
    role(job).fails = number -> number % 4 == 0;
    rows.failEvery(3);
    startRunner();
    assertEnd(job, JobStatus.Complete, 3000, 1000);
    assertTrue(role(job).started.get() > 4000);
  }

  @Test
  void nodeThatNoLongerLeadsStartsNoTask() {
    var job = create(100);
    role(job).admittedMax = 10;
    startRunner();
    until(() -> role(job).started.get() == 10);
    leads = false;
    runners.getFirst().review();
    role(job).admittedMax = 100;
    until(() -> now(job).progress().done() >= 10);
    LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
    assertTrue(role(job).started.get() <= 11, "one task may have been about to start");
    leads = true;
    assertEnd(job, JobStatus.Complete, 100, 0);
  }

  @Test
  void slowTaskLetsOnlyAWindowOfOthersStart() {
    var job = create(Execution.WINDOW + 500);
    role(job).hangs = number -> number == 0;
    startRunner();
    until(() -> role(job).started.get() >= Execution.WINDOW);
    LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
    assertEquals(Execution.WINDOW, role(job).started.get());
    role(job).released.countDown();
    assertEnd(job, JobStatus.Complete, Execution.WINDOW + 500, 0);
    assertTrue(paced.get() > Execution.WINDOW + 500);
  }

  @Test
  void cancellationCountsAndReportsWhatHasRun() {
    var job = create(100);
    role(job).admittedMax = 20;
    role(job).hangs = number -> number >= 10;
    startRunner();
    until(() -> role(job).started.get() == 20);
    var asked = jobs.change(job, now -> now.requested(JobStatus.Cancelled, "", Instant.now()));
    assertEquals(JobStatus.Cancelling, asked.orElseThrow().status());
    runners.getFirst().review();
    role(job).released.countDown();
    assertEnd(job, JobStatus.Cancelled, 20, 0);
  }

  @Test
  void higherPriorityGoesFirst() {
    var low = create(100);
    role(low).admittedMax = 10;
    startRunner();
    until(() -> role(low).started.get() == 10);
    var high = create(ACCOUNT, 2, 100);
    role(high).admittedMax = 50;
    until(() -> now(low).status() == JobStatus.Paused && role(high).started.get() == 50);
    role(low).admittedMax = 100;
    jobs.change(low, now -> Optional.of(now.withPriority(3)));
    assertEnd(low, JobStatus.Complete, 100, 0);
    role(high).admittedMax = 100;
    assertEnd(high, JobStatus.Complete, 100, 0);
  }

  @Test
  void endlessJobsOfOtherAccountsDoNotKeepOneWaiting() {
    var endless =
        IntStream.rangeClosed(1, JobRunner.STEPS_MAX)
            .mapToObj(number -> create("%012d".formatted(number), 9, 2))
            .toList();
    endless.forEach(job -> role(job).admittedMax = 1);
    startRunner();
    until(() -> endless.stream().allMatch(job -> role(job).started.get() == 1));
    assertEnd(create(5), JobStatus.Complete, 5, 0);
  }

  @Test
  void tasksThatHangInOtherAccountsDoNotKeepOneWaiting() {
    startRunner();
    for (int account = 1; account <= JobRunner.STEPS_MAX + 2; account++) {
      var slow = role(create("%012d".formatted(account), 9, 100));
      slow.hangs = _ -> true;
      int expected = account == 1 ? JobResources.WORKERS : 1;
      until(() -> slow.started.get() >= expected);
    }
    assertEnd(create(50), JobStatus.Complete, 50, 0);
  }

  @Test
  void storedTasksOfAnAccountAreLimitedByTheirSize() {
    var first = create(1000);
    role(first).admittedMax = 0;
    var shared =
        new JobResources(
            jobs, _ -> {}, InstantSource.system(), new FairShare(4), new TaskCounts(), 3000);
    startRunner(shared);
    until(() -> now(first).status() == JobStatus.Active);
    assertEquals("TooManyTasks", ended(create(1000)).state().failures().getFirst().code());
    assertEnd(create("111111111111", 1, 1000), JobStatus.Complete, 1000, 0);
    role(first).admittedMax = 1000;
    ended(first);
    assertEnd(create(1000), JobStatus.Complete, 1000, 0);
  }

  @Test
  void jobFailsOnceMostOfAThousandTasksHave() {
    var few = create(999);
    var half = create(2000);
    var most = create(10_000);
    role(few).fails = _ -> true;
    role(half).fails = number -> number % 2 == 1;
    role(most).fails = _ -> true;
    startRunner();
    assertEnd(few, JobStatus.Complete, 0, 999);
    assertEnd(half, JobStatus.Complete, 1000, 1000);
    assertEquals("TaskFailureThresholdExceeded", ended(most).state().failures().getFirst().code());
    assertEnd(most, JobStatus.Failed, 0, role(most).started.get());
    assertTrue(role(most).started.get() < 1500 + Execution.WINDOW);
  }

  @Test
  void roleThatIsLostEndsTheJobWithExactCounts() {
    var job = create(1000);
    role(job).assumedMax = 700;
    startRunner();
    assertEnd(job, JobStatus.Failed, 700, 0);
    assertEquals(List.of(new Job.Cause("AccessDenied", "no role")), now(job).state().failures());
  }

  @Test
  void manifestThatStaysUnavailableFailsTheJobInTheEnd() {
    var job = create(1);
    role(job).unavailable = true;
    startRunner();
    assertEquals("ServiceUnavailable", ended(job).state().failures().getFirst().code());
    assertTrue(nanos.get() > Duration.ofMinutes(10).toNanos());
  }

  /** Runs until the condition holds, with a new runner after each crash of the job. */
  private void restartingUntil(Job job, BooleanSupplier reached) {
    while (!reached.getAsBoolean()) {
      int crashes = role(job).crashes.get();
      runners.clear();
      startRunner();
      until(() -> role(job).crashes.get() > crashes || reached.getAsBoolean());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void jobThatEndsItsNodeIsGivenUp(boolean inPreparation) {
    var job = create(1);
    role(job).crashesInPreparation = inPreparation;
    role(job).crashesAt = _ -> true;
    restartingUntil(job, () -> now(job).status().ended() || role(job).crashes.get() > 20);
    assertEquals(JobStatus.Failed, now(job).status());
    assertEquals(List.of(JobRunner.GIVEN_UP), now(job).state().failures());
    until(() -> role(job).crashes.get() >= CrashCounts.CRASHES_MAX);
    assertEquals(CrashCounts.CRASHES_MAX, role(job).crashes.get());
  }

  @Test
  void jobThatMakesProgressOutlastsAnyNumberOfCrashes() {
    var job = create(20_000);
    var doneAtCrash = new AtomicLong();
    role(job).crashesAt =
        _ -> {
          long done = now(job).progress().done();
          return role(job).crashes.get() < 8 && doneAtCrash.getAndSet(done) < done;
        };
    restartingUntil(job, () -> now(job).status().ended());
    assertEquals(8, role(job).crashes.get());
    assertEnd(job, JobStatus.Complete, 20_000, 0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void restartsAndElectionsAreNoCrashesEvenWithoutProgress(boolean restart) {
    var job = create(1);
    role(job).admittedMax = 0;
    startRunner();
    for (int round = 0; round < 2 * CrashCounts.CRASHES_MAX; round++) {
      leads = true;
      until(() -> now(job).status() == JobStatus.Active && counted() > 0);
      leads = false;
      if (restart) {
        runners.removeFirst().close();
        startRunner();
      }
      until(() -> counted() == 0);
    }
    leads = true;
    role(job).admittedMax = 1;
    assertEnd(job, JobStatus.Complete, 1, 0);
  }

  @Test
  void emptyRowsAreLimited() {
    var job = create(ACCOUNT, 1, "data,0\n" + "\n".repeat(2_000_001));
    startRunner();
    var reason = ended(job).state().failures().getFirst().reason();
    assertTrue(reason.contains("2 million empty rows"), reason);
  }
}
