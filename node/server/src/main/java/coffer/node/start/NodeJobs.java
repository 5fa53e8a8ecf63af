package coffer.node.start;

import coffer.http.Gateway;
import coffer.http.batch.JobRunner;
import coffer.node.peer.placement.Scope;
import coffer.node.runtime.pace.Work;
import coffer.store.job.Jobs;
import java.time.Duration;
import org.apache.pekko.stream.Materializer;

/** The start of the work on batch jobs, which the region's leader does. */
final class NodeJobs {
  private static final Duration EXPIRY_INTERVAL = Duration.ofHours(1);

  private NodeJobs() {}

  static void start(OpenedStore store, Telemetry telemetry, Jobs jobs, Gateway gateway) {
    var index = store.index();
    var runner =
        new JobRunner(
            jobs,
            gateway.forJobs(),
            Materializer.matFromSystem(store.system()),
            store.pacing().throttle(Work.JOB)::take,
            () -> index.index().leads(new Scope.Region().id()),
            telemetry.crashes(),
            store.time().dates());
    runner.register(telemetry.metrics());
    store.stops().add("jobs", runner);
    var tasks = store.run().workers("review of jobs");
    var review = tasks.add("review of jobs", runner::review).retrying(JobRunner.REVIEW_INTERVAL);
    index.events().onJobs(() -> review.wakeIn(JobRunner.REVIEW_INTERVAL));
    review.wakeIn(JobRunner.REVIEW_INTERVAL);
    tasks.every(
        EXPIRY_INTERVAL, "expiry of jobs", () -> store.time().agreed().ifPresent(runner::expire));
  }
}
