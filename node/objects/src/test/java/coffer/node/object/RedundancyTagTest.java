package coffer.node.object;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.index.SampleBucket;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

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
