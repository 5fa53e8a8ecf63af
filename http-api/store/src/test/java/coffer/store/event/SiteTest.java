package coffer.store.event;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.ring.RowCodec;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class SiteTest {
  private static final RowCodec<Site> ROWS = new RowCodec<>(Site.class);

  private static String row(boolean requiresEncryption) {
    var site =
        new Site(
            "far",
            URI.create("https://far.example.org"),
            "us-east-1",
            "AKID",
            new byte[1],
            null,
            7,
            List.of("1"),
            Bound.USUAL,
            requiresEncryption,
            Map.of("b", "*"));
    return new String(ROWS.encode(site), UTF_8);
  }

  private static Site read(String row) {
    return ROWS.decode(row.getBytes(UTF_8));
  }

  @Test
  void choiceIsStoredForThisReleaseAndForEarlierOnes() {
    for (boolean required : List.of(true, false)) {
      assertEquals(row(required), new String(ROWS.encode(read(row(required))), UTF_8));
      assertTrue(row(required).contains("\"requiresEncryption\":" + required), row(required));
    }
  }

  @Test
  void siteOfAnEarlierReleaseRequiresEncryption() {
    assertFalse(read(row(false)).requiresEncryption());
    var earlier = row(false).replace(",\"allowsPlaintext\":true", "");
    assertTrue(read(earlier).requiresEncryption(), earlier);
    assertTrue(read(earlier.replace(",\"requiresEncryption\":false", "")).requiresEncryption());
  }
}
