package coffer.node.importer.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.client.listing.Version;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class PairingTest {
  /** Versions of one second with these letters as ETags; a dash is a delete marker. */
  private static List<Version> versions(String etags) {
    return etags
        .chars()
        .mapToObj(
            etag ->
                new Version(
                    "k",
                    "id",
                    etag == '-',
                    false,
                    Instant.EPOCH,
                    Character.toString(etag),
                    0,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty()))
        .toList();
  }

  @Test
  void orderIsCompared() {
    assertTrue(Pairing.of(versions("a-a-"), versions("a-a-")).isInOrder());
    assertFalse(Pairing.of(versions("a-b"), versions("-ab")).isInOrder());
  }

  @Test
  void versionsThatLookAlikeAreCountedInBothDirections() {
    var pairing = Pairing.of(versions("aa-"), versions("a--"));
    assertEquals(versions("a"), pairing.missing());
    assertEquals(versions("-"), pairing.extra());
  }
}
