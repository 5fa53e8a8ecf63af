package coffer.store.job;

import coffer.kms.ring.KeyRing.Row;
import coffer.kms.ring.KeyRing.Write;
import coffer.kms.ring.RowCodec;
import coffer.kms.ring.Stored;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The stored jobs. Every change is a compare-and-set, so any node may make one. Blocks. Rows:
 *
 * <pre>
 * data/ACCOUNT/ID/results/END   {@link Pages} of the results that the report needs
 * data/ACCOUNT/ID/tasks/END     {@link Pages} of the tasks
 * ended/ACCOUNT/ID              a {@link Job} that has ended, and has no data any more
 * open/ACCOUNT/ID               any other {@link Job}
 * request/ACCOUNT/ID            the body of CreateJob
 * </pre>
 */
public final class Jobs {
  /** The most jobs of an account that have not ended. */
  public static final int OPEN_MAX = 100;

  /** The most ended jobs that an account keeps. */
  public static final int ENDED_MAX = 1000;

  /** The time for which a job is kept after its end, as on AWS. */
  public static final Duration KEPT = Duration.ofDays(90);

  /** The time for which a job waits for its confirmation. */
  public static final Duration SUSPENDED_MAX = Duration.ofDays(30);

  private static final String DATA = "data/";
  private static final String ENDED = "ended/";
  private static final String OPEN = "open/";
  private static final String REQUEST = "request/";
  private static final int PAGE = 256;
  private static final int CONFLICTS_MAX = 20;

  private final JobRows rows;
  private final RowCodec<Job> codec = new RowCodec<>(Job.class);

  public Jobs(JobRows rows) {
    this.rows = rows;
  }

  /** As {@link JobRows#revision}. */
  public long revision() {
    return rows.revision();
  }

  public Optional<Job> find(String account, String id) {
    return stored(account + "/" + id).map(Stored::value);
  }

  /** In the order in which a job moves, so that one that moves meanwhile is found. */
  private Optional<Stored<Job>> stored(String name) {
    return row(OPEN + name).or(() -> row(ENDED + name)).map(this::decoded);
  }

  /** The body of the job's CreateJob; empty if the job has just expired. */
  public Optional<byte[]> request(Job job) {
    return row(REQUEST + name(job)).map(Row::value);
  }

  /** The jobs of all accounts that have not been {@linkplain #archive archived}. */
  public List<Job> open() {
    return jobs(OPEN);
  }

  /** The jobs of an account that have not ended. */
  public List<Job> unfinished(String account) {
    return jobs(OPEN + account + "/").stream().filter(job -> !job.status().ended()).toList();
  }

  /** All jobs of an account, in no order. */
  public List<Job> of(String account) {
    var byId = new LinkedHashMap<String, Job>();
    for (var prefix : List.of(OPEN, ENDED)) {
      jobs(prefix + account + "/").forEach(job -> byId.put(job.id(), job));
    }
    return List.copyOf(byId.values());
  }

  /** Stores a new job; false if one has its id. */
  public boolean create(Job job, byte[] request) {
    return write(
        List.of(
            new Write(OPEN + name(job), 0, codec.encode(job)),
            new Write(REQUEST + name(job), 0, request)));
  }

  /** As {@link #change(Job, Function, List)}, without further writes. */
  public Optional<Job> change(Job job, Function<Job, Optional<Job>> change) {
    return change(job, change, List.of());
  }

  /**
   * Changes a job, together with its pages. Fails with BUSY if others keep changing it.
   *
   * @param change gets the job as it is now, perhaps several times; returns empty to leave it
   * @return the changed job; empty if it was left, or is gone
   */
  public Optional<Job> change(Job job, Function<Job, Optional<Job>> change, List<Write> pages) {
    for (int attempt = 0; attempt < CONFLICTS_MAX; attempt++) {
      var found = stored(name(job));
      var changed = found.map(Stored::value).flatMap(change);
      if (found.isEmpty() || changed.isEmpty()) {
        return Optional.empty();
      }
      if (pages.isEmpty() && changed.get() == found.get().value()) {
        return changed;
      }
      var writes = new ArrayList<>(pages);
      writes.add(
          new Write(found.get().rowId(), found.get().version(), codec.encode(changed.get())));
      if (write(writes)) {
        return changed;
      }
    }
    throw new StoreException(Failure.BUSY, "Other calls are changing this job. Try again.");
  }

  public Pages<Task> tasks(Job job) {
    return Pages.ofTasks(rows, DATA + name(job) + "/tasks/");
  }

  public Pages<TaskResult> results(Job job) {
    return Pages.ofResults(rows, DATA + name(job) + "/results/");
  }

  /**
   * Deletes the pages of a job that has ended, and files it with the account's other ended jobs, of
   * which the oldest make room. If others change the job meanwhile, it stays open.
   */
  public void archive(Job job) {
    if (!forEachPage(DATA + name(job) + "/", page -> write(deletions(page)))) {
      return;
    }
    row(OPEN + name(job))
        .ifPresent(
            row ->
                write(
                    List.of(
                        new Write(row.id(), row.version(), null),
                        new Write(ENDED + name(job), 0, row.value()))));
    makeRoom(job.account());
  }

  private void makeRoom(String account) {
    var kept = new ArrayList<Row>();
    forEachPage(ENDED + account + "/", kept::addAll);
    if (kept.size() <= ENDED_MAX) {
      return;
    }
    kept.stream()
        .map(row -> codec.decode(row.value()))
        .sorted(Comparator.comparingLong((Job ended) -> ended.state().endedMillis()).reversed())
        .skip(ENDED_MAX)
        .forEach(this::delete);
  }

  /** Fails the jobs that nobody has confirmed, and deletes those that ended long ago. */
  public void expire(Instant now) {
    var unconfirmed = new Job.Cause("ConfirmationTimeout", "The job was not confirmed in time.");
    long since = now.minus(SUSPENDED_MAX).toEpochMilli();
    Predicate<Job> forgotten =
        job -> job.status() == JobStatus.Suspended && job.state().suspendedMillis() < since;
    for (var job : open().stream().filter(forgotten).toList()) {
      change(
          job,
          stored ->
              Optional.of(stored)
                  .filter(forgotten)
                  .map(one -> one.failed(JobStatus.Failed, unconfirmed, now)));
    }
    long before = now.minus(KEPT).toEpochMilli();
    forEachJob(
        ENDED,
        job -> {
          if (job.state().endedMillis() < before) {
            delete(job);
          }
        });
  }

  private void delete(Job job) {
    var found = new ArrayList<Row>();
    row(ENDED + name(job)).ifPresent(found::add);
    if (!found.isEmpty()) {
      row(REQUEST + name(job)).ifPresent(found::add);
      write(deletions(found));
    }
  }

  private static List<Write> deletions(List<Row> page) {
    return page.stream().map(row -> new Write(row.id(), row.version(), null)).toList();
  }

  private List<Job> jobs(String prefix) {
    var jobs = new ArrayList<Job>();
    forEachJob(prefix, jobs::add);
    return jobs;
  }

  private void forEachJob(String prefix, Consumer<Job> use) {
    forEachPage(
        prefix,
        page -> {
          page.forEach(row -> use.accept(codec.decode(row.value())));
          return true;
        });
  }

  /** Goes on while {@code use} returns true; returns whether it came to the end. */
  private boolean forEachPage(String prefix, Predicate<List<Row>> use) {
    for (var page = list(prefix, "", PAGE);
        !page.isEmpty();
        page = list(prefix, page.getLast().id(), PAGE)) {
      if (!use.test(page)) {
        return false;
      }
    }
    return true;
  }

  private Optional<Row> row(String id) {
    return list(id, "", 1).stream().filter(row -> row.id().equals(id)).findFirst();
  }

  private List<Row> list(String prefix, String after, int limit) {
    return rows.list(prefix, after, limit).toCompletableFuture().join();
  }

  private boolean write(List<Write> writes) {
    return rows.write(writes).toCompletableFuture().join();
  }

  private Stored<Job> decoded(Row row) {
    return new Stored<>(row.id(), row.version(), codec.decode(row.value()));
  }

  private static String name(Job job) {
    return job.account() + "/" + job.id();
  }
}
