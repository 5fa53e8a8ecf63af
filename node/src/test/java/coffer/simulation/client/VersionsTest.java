package coffer.simulation.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.simulation.client.Versions.Event;
import coffer.simulation.client.Versions.Version;
import coffer.store.bucket.QuotaUse;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class VersionsTest {
  private final Versions versions = new Versions(25);
  private final Version first = acknowledged(1);
  private final Version second = acknowledged(2);

  private static Version version(int value) {
    return new Version("key", "id" + value, value, 10);
  }

  private Version acknowledged(int value) {
    versions.begin(value, "key", false, 2L * value);
    versions.acknowledged(value, version(value), 2L * value + 1);
    return version(value);
  }

  private int contradictions(Version... listed) {
    return versions.contradictions(List.of(listed)).size();
  }

  @Test
  void lostAndMisorderedVersionsAreFound() {
    assertEquals(0, contradictions(second, first));
    assertEquals(1, contradictions(second));
    assertEquals(1, contradictions(first, second));
  }

  @Test
  void deletionMayHappenOnceItBeginsAndMustOnceItIsAcknowledged() {
    versions.beginDeletion(first);
    assertEquals(0, contradictions(second, first));
    assertEquals(0, contradictions(second));
    versions.deleted(first);
    assertEquals(1, contradictions(second, first));
  }

  @Test
  void failedWriteMayHappenOnce() {
    versions.begin(3, "key", false, 0);
    var once = new Version("key", "once", 3, 1);
    assertEquals(0, contradictions(once, second, first));
    assertEquals(1, contradictions(new Version("key", "twice", 3, 1), once, second, first));
  }

  @Test
  void refusedWriteAndUnaskedMarkerAreFound() {
    versions.begin(3, "key", false, 0);
    versions.refused(3);
    var marker = new Version("key", "marker", Register.ABSENT, 0);
    assertEquals(2, contradictions(marker, new Version("key", "refused", 3, 1), second, first));
  }

  @Test
  void exceededQuotaIsFound() {
    assertEquals(List.of(), versions.excess());
    var third = acknowledged(3);
    assertEquals(1, versions.excess().size());
    versions.beginDeletion(first);
    assertEquals(List.of(), versions.excess());
    assertEquals(1, contradictions(third, second, first));
  }

  @Test
  void inexactOrUnknownUseIsFound() {
    var listed = List.of(new Version("key", "marker", Register.ABSENT, 0), second, first);
    assertEquals(List.of(), Versions.differenceOfUse(listed, Optional.of(new QuotaUse(20, 3))));
    assertEquals(1, Versions.differenceOfUse(listed, Optional.of(new QuotaUse(21, 3))).size());
    assertEquals(1, Versions.differenceOfUse(listed, Optional.of(new QuotaUse(20, 2))).size());
    assertEquals(1, Versions.differenceOfUse(listed, Optional.empty()).size());
  }

  @Test
  void missingAndFalseEventsAreFound() {
    var both = List.of(second, first);
    versions.received(Event.creating(first));
    assertEquals(1, versions.differencesOfEvents(both).size());
    versions.received(Event.creating(second));
    versions.received(Event.creating(second));
    assertEquals(List.of(), versions.differencesOfEvents(both));
    assertEquals(1, versions.differencesOfEvents(List.of(second)).size());
    versions.received(Event.creating(version(3)));
    versions.received(Event.deleting(first));
    assertEquals(2, versions.differencesOfEvents(both).size());
  }
}
