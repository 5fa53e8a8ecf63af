package coffer.rig.workload;

import coffer.rig.history.Condition;
import coffer.rig.history.Operation;
import coffer.rig.history.Outcome;
import coffer.rig.history.Subject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * What the owner of a bucket does after a recovery, so that the store can be healthy again: deletes
 * objects whose bytes are lost, and aborts uploads, whose parts may be.
 */
final class Salvage {
  /** An object is lost if it cannot be read for so long, while all nodes serve. */
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private static final Duration RETRY_PAUSE = Duration.ofMillis(500);

  private final Requests requests;
  private final S3Client s3;

  Salvage(Requests requests, S3Client s3) {
    this.requests = requests;
    this.s3 = s3;
  }

  /** Returns, for each object that was deleted, the HEAD that found it. */
  List<Operation> clear(TestBucket space) throws InterruptedException {
    var unreadable = new ArrayList<Operation>();
    for (var key : space.keys()) {
      var head = patiently(() -> requests.head(space, key));
      if (head.outcome() instanceof Outcome.Found && !isReadable(space, key)) {
        unreadable.add(head);
        patiently(() -> requests.delete(key, Condition.NONE));
      }
    }
    for (var upload : s3.listMultipartUploadsPaginator(b -> b.bucket(space.bucket())).uploads()) {
      s3.abortMultipartUpload(
          b -> b.bucket(space.bucket()).key(upload.key()).uploadId(upload.uploadId()));
    }
    return unreadable;
  }

  private boolean isReadable(TestBucket space, Subject key) throws InterruptedException {
    return Client.wasAnswered(patiently(() -> requests.get(space, key)));
  }

  private static Operation patiently(Supplier<Operation> call) throws InterruptedException {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    var operation = call.get();
    while (!Client.wasAnswered(operation) && System.nanoTime() < deadline) {
      Thread.sleep(RETRY_PAUSE);
      operation = call.get();
    }
    return operation;
  }
}
