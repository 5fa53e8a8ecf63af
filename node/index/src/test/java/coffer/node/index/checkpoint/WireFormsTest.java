package coffer.node.index.checkpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.index.log.LogPosition;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class WireFormsTest {
  private static final String FINGERPRINT = "0123456789abcdef".repeat(2);

  private static Offer offer(String name) {
    return new Offer(7, "00", List.of(new Offer.File(name, 9, FINGERPRINT)));
  }

  @Test
  void offerWithAnyByteChangedIsRefused() throws IOException {
    var offer = offer("000012.blob");
    assertEquals(offer, Offer.decode(offer.encode()));
    for (int at = 0; at < offer.encode().length; at++) {
      var changed = offer.encode();
      changed[at] ^= 1;
      assertThrows(IOException.class, () -> Offer.decode(changed));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "..", "../CURRENT", "/CURRENT", "A/B", "transfer"})
  void offerNamesOnlyFilesOfDatabase(String name) {
    assertThrows(IOException.class, () -> Offer.decode(offer(name).encode()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "file", "file,0", "file,0,..", "entries,-1", "entries,x", "other,1"})
  void malformedRequestIsRefused(String text) {
    assertEquals(Optional.empty(), Request.decode(text));
  }

  @Test
  void changedOrMissingEntryIsNotPassedOn() throws IOException {
    var bytes = new ByteArrayOutputStream();
    var stream = new EntryStream(bytes);
    stream.accept(new LogPosition(1, 2), new byte[] {3});
    int entryBytes = bytes.size();
    stream.end(true);
    var passed = new ArrayList<LogPosition>();
    for (int at = 0; at < entryBytes; at++) {
      var changed = bytes.toByteArray();
      changed[at] ^= 1;
      for (var wrong : List.of(changed, Arrays.copyOf(bytes.toByteArray(), at))) {
        assertThrows(
            IOException.class,
            () -> EntryStream.read(new ByteArrayInputStream(wrong), (to, entry) -> passed.add(to)));
      }
    }
    assertEquals(List.of(), passed);
  }
}
