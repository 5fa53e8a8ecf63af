package coffer.node.object;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import coffer.store.Failure;
import java.util.Map;
import java.util.OptionalLong;
import coffer.store.StoreException;
import org.junit.jupiter.api.Test;
import coffer.node.bucket.SampleBucket;
import java.util.List;

final class RedundancyTagTest {
  private static final String TAG = "coffer:redundancy";

  private final MemoryBlobStore blobs = new MemoryBlobStore();

  @Test
  void onlyATaggedBucketKeepsCopies() {
    StreamSink.blob(blobs, SampleBucket.BUCKET, OptionalLong.empty());
    assertEquals(List.of(), blobs.events);
    var tagged = SampleBucket.BUCKET.withTags(Map.of(TAG, "copies"));
    StreamSink.blob(blobs, tagged, OptionalLong.empty());
    assertEquals(List.of("uncoded"), blobs.events);
  }

  @Test
  void valueWithoutMeaningIsRefused() {
    var refused =
        assertThrows(StoreException.class, () -> SampleBucket.BUCKET.withTags(Map.of(TAG, "copy")));
    assertEquals(Failure.INVALID_TAG, refused.failure());
  }
}
