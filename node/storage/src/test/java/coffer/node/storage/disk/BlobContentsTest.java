package coffer.node.storage.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import coffer.node.storage.BlobId;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BlobContentsTest {
  private static final BlobId RUN = BlobId.parse("0101a1fd95309c9a4cc2be16158dbbb0");

  @TempDir private Path folder;

  private BlobContents stored(String disk, byte... bytes) {
    try (var store = ChunkStore.open(folder.resolve(disk), Clock.systemUTC())) {
      var blob = store.begin(RUN, OptionalLong.of(bytes.length), false);
      blob.append(bytes, bytes.length);
      blob.finish();
    }
    var found = new HashMap<String, BlobContents>();
    BlobContents.visit(folder.resolve(disk), found::put);
    return found.getOrDefault(RUN.hex(), new BlobContents(0, "", ""));
  }

  @Test
  void replicasWithSameBytesAreEqual() {
    var one = stored("one", (byte) 1, (byte) 2);
    assertEquals(1, one.chunks());
    assertEquals(one, stored("two", (byte) 1, (byte) 2));
    assertNotEquals(one, stored("three", (byte) 1, (byte) 3));
  }
}
