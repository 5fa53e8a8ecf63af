package coffer.node.start;

import coffer.http.Gateway;
import coffer.http.batch.JobRunner;
import coffer.metrics.Metrics;
import coffer.node.peer.placement.Scope;
import coffer.node.runtime.pace.Pacing;
import coffer.node.runtime.pace.Work;
import coffer.store.job.Jobs;
import coffer.worker.CrashCounts;
import java.time.Duration;
import java.util.function.BiConsumer;
import org.apache.pekko.stream.Materializer;

/** The start of the work on batch jobs, which the region's leader does. */
final class NodeJobs {
  private static final Duration EXPIRY_INTERVAL = Duration.ofHours(1);

  private NodeJobs() {}

  /**
   * @param stopWith registers started services, to be stopped in reverse order
   */
  static void start(
      NodeComponents base,
      Jobs jobs,
      Gateway gateway,
      Pacing pacing,
      CrashCounts crashes,
      Metrics metrics,
      BiConsumer<String, AutoCloseable> stopWith) {
    var index = base.index();
    var runner =
        new JobRunner(
            jobs,
            gateway.forJobs(),
            Materializer.matFromSystem(base.system()),
            pacing.throttle(Work.JOB)::take,
            () -> index.index().leads(new Scope.Region().id()),
            crashes,
            base.time().dates());
    runner.register(metrics);
    stopWith.accept("jobs", runner);
    var tasks = base.workers().group();
    var review = tasks.add("review of jobs", runner::review).retrying(JobRunner.REVIEW_INTERVAL);
    index.events().onJobs(() -> review.wakeIn(JobRunner.REVIEW_INTERVAL));
    review.wakeIn(JobRunner.REVIEW_INTERVAL);
    tasks.every(
        EXPIRY_INTERVAL, "expiry of jobs", () -> base.time().agreed().ifPresent(runner::expire));
    stopWith.accept("review of jobs", tasks);
  }
}
