package coffer.node.importer.hidden;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class InspectArchiveTest {
  private static List<byte[]> descriptions(byte[] answer) throws IOException {
    var files = new HashMap<String, byte[]>();
    InspectArchive.forEachFile(new ByteArrayInputStream(answer), files::put);
    files.keySet().removeIf(name -> !name.endsWith(XlMeta.FILE));
    return List.copyOf(files.values());
  }

  @Test
  void versionsAreReadFromAWholeFileOnly() throws IOException {
    var file = descriptions(RecordedArchive.bytes()).getFirst();
    assertEquals(
        Optional.of(
            List.of(new XlMeta.Entry("null", Instant.parse("2024-01-01T00:00:00Z"), false))),
        XlMeta.versions(file));
    for (int length = 0; length < 100; length++) {
      assertEquals(Optional.empty(), XlMeta.versions(Arrays.copyOf(file, length)));
      var flipped = file.clone();
      flipped[length] ^= 1;
      assertEquals(Optional.empty(), XlMeta.versions(flipped));
    }
  }

  @Test
  void answerThatWasCutOffFails() throws IOException {
    var answer = RecordedArchive.bytes();
    int head = 33;
    int fragment = 16_400;
    for (int length : List.of(head, head + fragment, answer.length - 1)) {
      assertThrows(IOException.class, () -> descriptions(Arrays.copyOf(answer, length)));
    }
  }
}
