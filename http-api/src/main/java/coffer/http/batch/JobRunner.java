package coffer.http.batch;

import coffer.http.batch.Schedule.Due;
import coffer.http.batch.Schedule.Step;
import coffer.http.batch.request.JobRequest;
import coffer.http.error.S3Errors;
import coffer.metrics.Metrics;
import coffer.stage.Backoff;
import coffer.stage.Reason;
import coffer.store.job.Job;
import coffer.store.job.JobStatus;
import coffer.store.job.Jobs;
import coffer.worker.CrashCounts;
import coffer.worker.CrashCounts.Attempt;
import coffer.worker.DeferredException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.stream.Materializer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The work on the jobs of all accounts, on the node that leads. Each step of a job has a thread,
 * and where more are due than may be taken at once, they take turns. Nothing that it remembers
 * matters after a crash or an election. A job fails if {@link CrashCounts} suspends its step.
 */
public final class JobRunner implements AutoCloseable {
  /** The time between two calls of {@link #review} while there are jobs. */
  public static final Duration REVIEW_INTERVAL = Duration.ofMillis(200);

  /** How soon an idle node notices that it has come to lead. */
  private static final Duration IDLE_INTERVAL = Duration.ofSeconds(3);

  private static final Logger LOG = LoggerFactory.getLogger(JobRunner.class);

  /** The most steps at a time. Each may hold a window of tasks, or the files of a report. */
  static final int STEPS_MAX = 4;

  /** The most steps of one account, so that its many jobs leave room for those of others. */
  private static final int ACCOUNT_STEPS_MAX = 2;

  /** So many steps give up their places while they wait for their last tasks, which may be slow. */
  private static final int DRAINING_MAX = 28;

  /** The time that a step gets while others wait. */
  static final Duration TURN = Duration.ofSeconds(10);

  /** A manifest or report is given up after so many failures in a row, about a quarter hour. */
  static final int FAILURES_MAX = 35;

  static final Job.Cause GIVEN_UP =
      new Job.Cause(
          "InternalError",
          ("The job was given up: %d times in a row, its node ended abruptly before it made"
                  + " progress. The job may be the cause; ask the operator before you repeat it.")
              .formatted(CrashCounts.CRASHES_MAX));

  private static final Backoff RETRY = new Backoff(REVIEW_INTERVAL, Duration.ofSeconds(30));
  private static final Duration CLOSE_TIME = Duration.ofSeconds(5);
  private static final Duration DEFERRAL = Duration.ofSeconds(1);

  private final JobResources shared;
  private final CrashCounts crashes;
  private final Roles roles;
  private final BooleanSupplier leads;
  private final LongSupplier nanoTime;
  private final Map<String, Turn> turns = new HashMap<>();
  private volatile List<Job> open = List.of();
  private long revision = -1;
  private volatile boolean closed;

  /** The source of each job's role. */
  interface Roles {
    Role of(Job job, JobRequest request, Stop stop);
  }

  /** The last step that was begun for a job. */
  private final class Turn {
    final Due due;
    final Stop stop = new Stop();
    final long begunAt = nanoTime.getAsLong();
    final Thread thread;
    volatile int failures;
    volatile long nextAt = begunAt;

    /** Whether the log says that the job waits because of crashes. */
    volatile boolean deferred;

    /**
     * @param before the last turn of the same step
     */
    Turn(Due due, @Nullable Turn before) {
      this.due = due;
      if (before != null) {
        this.failures = before.failures;
        this.deferred = before.deferred;
      }
      this.thread = Thread.ofVirtual().name("coffer-job").unstarted(() -> take(this));
    }

    String account() {
      return due.job().account();
    }

    boolean isDraining() {
      return due.step() == Step.RUN && stop.isAsked();
    }
  }

  /**
   * @param leads whether this node is to work on the jobs now
   */
  public JobRunner(
      Jobs jobs,
      JobGateway gateway,
      Materializer streams,
      Pace pace,
      BooleanSupplier leads,
      CrashCounts crashes,
      InstantSource clock) {
    this(
        new JobResources(jobs, pace, clock),
        AssumedRole.of(gateway, new Transfers(streams, pace)),
        leads,
        crashes,
        System::nanoTime);
  }

  JobRunner(
      JobResources shared,
      Roles roles,
      BooleanSupplier leads,
      CrashCounts crashes,
      LongSupplier nanoTime) {
    this.shared = shared;
    this.crashes = crashes;
    this.roles = roles;
    this.leads = leads;
    this.nanoTime = nanoTime;
  }

  /**
   * Begins the steps that are due, and stops those that no longer are. Blocks.
   *
   * @return the pause before the next review, unless a job changes
   */
  public Duration review() {
    boolean leading = leads.getAsBoolean();
    long now = shared.jobs().revision();
    if (!leading) {
      open = List.of();
      revision = -1;
    } else if (now != revision) {
      open = shared.jobs().open();
      revision = now;
    }
    var due = Schedule.of(open);
    assign(due);
    return due.isEmpty() ? IDLE_INTERVAL : REVIEW_INTERVAL;
  }

  private synchronized void assign(List<Due> due) {
    if (closed) {
      return;
    }
    var byId = due.stream().collect(Collectors.toMap(one -> one.job().id(), one -> one));
    turns
        .entrySet()
        .removeIf(of -> !of.getValue().thread.isAlive() && !byId.containsKey(of.getKey()));
    long now = nanoTime.getAsLong();
    var running = turns.values().stream().filter(turn -> turn.thread.isAlive()).toList();
    var mustYield = beginSteps(inOrderOfTurns(due, now), running);
    for (var turn : running) {
      var wanted = byId.get(turn.due.job().id());
      if (wanted != null && wanted.job().status() == JobStatus.Cancelling) {
        if (turn.due.step() == Step.RUN) {
          turn.stop.cancel();
        }
      } else if (wanted == null
          || wanted.step() != turn.due.step()
          || (mustYield.contains(turn.account()) && now - turn.begunAt >= TURN.toNanos())) {
        turn.stop.ask();
      }
    }
  }

  /** The steps that may begin: first by how long their account has waited, then their job. */
  private List<Due> inOrderOfTurns(List<Due> due, long now) {
    var waited =
        turns.values().stream()
            .collect(Collectors.toMap(Turn::account, turn -> now - turn.begunAt, Math::min));
    return due.stream()
        .filter(one -> mayBegin(one, now))
        .sorted(
            Comparator.comparingLong(
                    (Due one) -> waited.getOrDefault(one.job().account(), Long.MAX_VALUE))
                .thenComparingLong(one -> sinceLastTurn(one, now))
                .reversed())
        .toList();
  }

  /**
   * Begins the steps for which there is room, and returns the accounts that keep the rest waiting.
   */
  private Set<String> beginSteps(List<Due> waiting, List<Turn> running) {
    var accounts = new ArrayList<>(running.stream().map(Turn::account).toList());
    long draining = running.stream().filter(Turn::isDraining).limit(DRAINING_MAX).count();
    var mustYield = new HashSet<String>();
    for (var due : waiting) {
      var account = due.job().account();
      if (Collections.frequency(accounts, account) >= ACCOUNT_STEPS_MAX) {
        mustYield.add(account);
      } else if (accounts.size() - draining >= STEPS_MAX) {
        mustYield.addAll(accounts);
      } else {
        begin(due);
        accounts.add(account);
      }
    }
    return mustYield;
  }

  private boolean mayBegin(Due due, long now) {
    var last = turns.get(due.job().id());
    return last == null
        || (!last.thread.isAlive() && (last.due.step() != due.step() || now - last.nextAt >= 0));
  }

  private long sinceLastTurn(Due due, long now) {
    var last = turns.get(due.job().id());
    return last == null ? Long.MAX_VALUE : now - last.begunAt;
  }

  private void begin(Due due) {
    var last = turns.get(due.job().id());
    var turn = new Turn(due, last != null && last.due.step() == due.step() ? last : null);
    turns.put(due.job().id(), turn);
    turn.thread.start();
  }

  private void take(Turn turn) {
    var job = turn.due.job();
    var step = turn.due.step();
    try {
      var request = shared.jobs().request(job).map(JobRequest::read);
      if (request.isPresent()) {
        var role = roles.of(job, request.get(), turn.stop);
        attempt(turn, new JobSteps(shared, request.get(), role, turn.stop));
      }
      turn.failures = 0;
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException failed) {
      long now = nanoTime.getAsLong();
      int failures = now - turn.begunAt > 2 * RETRY.longest().toNanos() ? 1 : turn.failures + 1;
      turn.failures = failures;
      turn.nextAt = now + RETRY.pause(failures).toNanos();
      if (failures == 1 && !closed) {
        LOG.warn(
            "step {} of job {} failed and will be retried: {}", step, job.id(), Reason.of(failed));
      }
    }
  }

  /** An error of the JVM leaves the attempt open, as the end of the process does. */
  private void attempt(Turn turn, JobSteps steps) throws InterruptedException {
    var due = turn.due;
    if (!due.step().readsInput()) {
      take(turn, steps);
      return;
    }
    Attempt attempt;
    try {
      attempt = crashes.begin(place(due), "job " + due.job().id());
    } catch (DeferredException deferred) {
      defer(turn, steps, deferred);
      return;
    }
    try {
      take(turn, steps);
    } catch (RuntimeException | InterruptedException failed) {
      end(attempt);
      throw failed;
    }
    end(attempt);
  }

  /** Any progress of the job, also on another node, begins a new count. */
  private String place(Due due) {
    var job = shared.jobs().find(due.job().account(), due.job().id()).orElse(due.job());
    var at = job.progress();
    return "%s/%s/%d/%d/%d"
        .formatted(job.id(), due.step(), at.total(), at.done(), Objects.hashCode(at.position()));
  }

  private void defer(Turn turn, JobSteps steps, DeferredException deferred) {
    if (deferred.isSuspended()) {
      LOG.warn("job {} is given up, since it may have ended this node", turn.due.job().id());
      steps.fail(turn.due.step(), turn.due.job(), GIVEN_UP);
      return;
    }
    if (!turn.deferred) {
      LOG.warn("{}", Reason.of(deferred));
    }
    turn.deferred = true;
    turn.nextAt = nanoTime.getAsLong() + DEFERRAL.toNanos();
  }

  private static void end(Attempt attempt) {
    attempt.progressed();
    attempt.close();
  }

  private static void take(Turn turn, JobSteps steps) throws InterruptedException {
    var due = turn.due;
    try {
      steps.take(due.step(), due.job());
    } catch (RuntimeException failed) {
      if (turn.failures < FAILURES_MAX || !(due.step() == Step.PREPARE || due.step() == Step.END)) {
        throw failed;
      }
      var error = S3Errors.forClient(failed);
      steps.fail(due.step(), due.job(), Job.Cause.of(AssumedRole.failure("The job", error)));
    }
  }

  /** As {@link Jobs#expire}, if this node leads. Blocks. */
  public void expire(Instant now) {
    if (leads.getAsBoolean()) {
      shared.jobs().expire(now);
    }
  }

  public void register(Metrics metrics) {
    metrics.gauge(
        "coffer_jobs",
        "Batch jobs that have not ended; 0 on nodes other than the region's leader.",
        "status",
        this::byStatus);
    metrics.counter(
        "coffer_job_tasks_total",
        "Tasks of batch jobs that this node has run and counted.",
        "outcome",
        shared.counts()::byOutcome);
  }

  private Map<String, Long> byStatus() {
    var jobs = open;
    return Stream.of(JobStatus.values())
        .filter(status -> !status.ended())
        .collect(
            Collectors.toMap(
                JobStatus::name,
                status -> jobs.stream().filter(job -> job.status() == status).count()));
  }

  /** Gives running tasks a moment to be counted, so that they need not be repeated. Blocks. */
  @Override
  public void close() {
    List<Turn> last;
    synchronized (this) {
      closed = true;
      last = List.copyOf(turns.values());
    }
    last.forEach(turn -> turn.stop.ask());
    long end = System.nanoTime() + CLOSE_TIME.toNanos();
    try {
      for (var turn : last) {
        turn.thread.join(Duration.ofNanos(Math.max(0, end - System.nanoTime())));
      }
    } catch (InterruptedException hurried) {
      Thread.currentThread().interrupt();
    }
    last.forEach(turn -> turn.thread.interrupt());
  }
}
