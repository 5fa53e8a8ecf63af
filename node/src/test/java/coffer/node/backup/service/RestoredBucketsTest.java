package coffer.node.backup.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import coffer.node.index.record.Samples;
import coffer.store.bucket.Bucket;
import coffer.store.event.EventDocuments;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RestoredBucketsTest {
  private static final Bucket SAVED =
      Samples.bucket("photos", 1)
          .withDocument(EventDocuments.NOTIFICATION, Optional.of("<NotificationConfiguration/>"))
          .withDocument(EventDocuments.REPLICATION, Optional.of("<ReplicationConfiguration/>"));

  private static Bucket restoredAs(String name) {
    var from = new NodeCall.From("region", false);
    return RestoredBuckets.made(
        SAVED, new NodeCall.OpenBucket(from, "photos", name, null, 0, true));
  }

  @Test
  void onlyTheBucketOfTheSameNameNotifiesAndReplicates() {
    assertEquals(SAVED.configuration(), restoredAs("photos").configuration());
    assertFalse(EventDocuments.any(restoredAs("recovered")));
  }
}
