package coffer.node.importer;

import coffer.node.config.StartException;
import coffer.node.importer.side.Listings;
import coffer.node.importer.side.SideFailure;
import coffer.node.importer.side.Workers;
import coffer.stage.Reason;
import java.util.function.BiConsumer;

/**
 * Keeps a bucket that cannot be read from ending the run. What would meet all buckets does end it.
 *
 * @param findings is given the subject and the reason
 */
record BucketFailures(Workers workers, BiConsumer<String, String> findings) {
  void guard(String bucket, Runnable work) {
    var subject = "bucket " + bucket;
    try {
      try {
        work.run();
      } catch (SideFailure | Listings.Unreadable failed) {
        if (failed instanceof SideFailure refusal && !isOfOneBucket(refusal)) {
          throw refusal;
        }
        workers.await();
        findings.accept(subject, Reason.of(failed));
      }
    } catch (SideFailure | Listings.Unreadable failed) {
      throw new StartException(subject + ": " + failed.getMessage());
    }
  }

  private static boolean isOfOneBucket(SideFailure failed) {
    return failed.status() == 404 || !failed.isGeneral() && !failed.remote().isPassing();
  }
}
