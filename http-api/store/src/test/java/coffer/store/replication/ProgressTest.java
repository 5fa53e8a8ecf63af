package coffer.store.replication;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.ring.RowCodec;
import coffer.store.replication.Progress.Scan;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** What a rule remembers of a restore. */
final class ProgressTest {
  private static final RowCodec<Progress> CODEC = new RowCodec<>(Progress.class);
  private static final Progress NONE = Progress.none("outbox", "id");

  @Test
  void onlyAResyncMakesUpForARestore() {
    var scan = Scan.begin(1);
    var restored =
        NONE.afterRestore()
            .withRefusals(1, "key")
            .withCatchUp(scan)
            .withSearch(scan)
            .withResync(scan);

    assertTrue(CODEC.decode(CODEC.encode(restored)).restored());
    assertFalse(restored.withNewResync(Instant.EPOCH).restored());
  }

  @Test
  void rowWithoutTheFieldIsNotRestored() {
    var row = "\1{\"outbox\":\"outbox\",\"bucketId\":\"id\",\"failed\":0,\"lastRefusal\":\"\"}";

    assertEquals(NONE, CODEC.decode(row.getBytes(UTF_8)));
  }
}
