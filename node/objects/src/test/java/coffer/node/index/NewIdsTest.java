package coffer.node.index;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.storage.BlobId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The ids of blobs that are restored into a bucket. */
final class NewIdsTest {
  private static List<String> firstBytes(boolean copies) {
    var ids = new NewIds(1_800_000_000_000L, "salt", copies);
    return Stream.of("01", "02", "03", "04")
        .map(lane -> BlobId.parse(ids.blob(lane + "7".repeat(30))).hex().substring(0, 2))
        .toList();
  }

  @Test
  void noneIsCodedInABucketThatKeepsCopies() {
    assertEquals(List.of("01", "02", "03", "04"), firstBytes(false));
    assertEquals(List.of("01", "04", "04", "04"), firstBytes(true));
  }
}
