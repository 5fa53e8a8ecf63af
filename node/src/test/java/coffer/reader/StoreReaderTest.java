package coffer.reader;

import static coffer.reader.Primitives.concat;
import static coffer.reader.Primitives.utf8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StoreReaderTest {

  /** A store's files are mostly random bytes, so any of these can precede the name of a key. */
  @Test
  void bytesThatOnlyResembleASealedKeyAreSkipped(@TempDir Path folder) throws IOException {
    var file = new ByteArrayOutputStream();
    for (int blobBytes : new int[] {96, 109, 127}) {
      for (int high : new int[] {0, 1, 2, 0x7f, 0x80, 0xff}) {
        for (int low = 0; low < 256; low++) {
          var start = new byte[] {0, 0, 0, (byte) blobBytes, 1, (byte) high, (byte) low};
          file.writeBytes(concat(start, utf8("arn:aws:kms:" + "-".repeat(120))));
        }
      }
    }
    var rows = Files.write(folder.resolve("rows"), file.toByteArray());
    var reader = new StoreReader(Files.write(folder.resolve("root-key"), new byte[33]));

    assertEquals(Map.of(), reader.read(List.of(rows)).files());
  }
}
