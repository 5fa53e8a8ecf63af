package coffer.rig.event;

import coffer.lab.cluster.ClusterUnderTest;
import coffer.rig.check.Finding;
import coffer.rig.workload.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import software.amazon.awssdk.core.exception.SdkException;

/** The wait for the last deliveries after a run. No write wakes the senders meanwhile. */
record Settlement(ClusterUnderTest cluster, Targets targets, List<Write> writes) {
  private static final Duration POLL = Duration.ofSeconds(2);

  /** Returns the checks as soon as nothing is missing, or else when the time is over. */
  List<Finding> await(Duration patience) throws InterruptedException {
    long deadline = System.nanoTime() + patience.toNanos();
    try (var first = Connection.to(cluster, 0);
        var second = Connection.to(targets.site().store(), 0)) {
      while (true) {
        boolean late = System.nanoTime() - deadline > 0;
        try {
          var findings = check(first, second);
          if (late || findings.arrived().stream().allMatch(Finding::passes)) {
            return Stream.concat(findings.arrived().stream(), findings.others().stream()).toList();
          }
        } catch (SdkException unread) {
          // The second site may still be starting.
          if (late) {
            return List.of(Finding.of("both sites can be read", "no", List.of(unread.toString())));
          }
        }
        Thread.sleep(POLL);
      }
    }
  }

  /**
   * @param arrived the checks that further deliveries may still satisfy
   */
  private record Findings(List<Finding> arrived, List<Finding> others) {}

  private Findings check(Connection first, Connection second) {
    var replicas = new ArrayList<>(read(second, Targets.OF_QUEUE));
    replicas.addAll(read(second, Targets.OF_WEBHOOK));
    var ofQueue = read(first, Targets.OF_QUEUE);
    var ofWebhook = read(first, Targets.OF_WEBHOOK);
    var originals = Stream.concat(ofQueue.stream(), ofWebhook.stream()).toList();
    var queue = checks("queue", Targets.OF_QUEUE, ofQueue, targets.queue().inbox());
    var webhook = checks("webhook", Targets.OF_WEBHOOK, ofWebhook, targets.webhook().inbox());
    var unreadable = new ArrayList<>(targets.queue().inbox().unreadable());
    unreadable.addAll(targets.webhook().inbox().unreadable());
    return new Findings(
        List.of(
            queue.complete(),
            webhook.complete(),
            SiteChecks.identical(writes, originals, replicas)),
        List.of(
            queue.truthful(),
            webhook.truthful(),
            queue.sequenced(),
            webhook.sequenced(),
            webhook.inOrder(),
            Finding.of(
                "every message has AWS's format", unreadable.size() + " do not", unreadable)));
  }

  private static List<StoredVersion> read(Connection site, EventBuckets buckets) {
    return new BucketReader(site.s3(), buckets.versioned()).read();
  }

  private EventChecks checks(
      String receiver, EventBuckets buckets, List<StoredVersion> stored, Inbox inbox) {
    var own = writes.stream().filter(write -> buckets.has(write.subject().bucket())).toList();
    return new EventChecks(receiver, own, stored, inbox.deliveries());
  }
}
