package coffer.node.importer.object;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.client.listing.Version;
import coffer.node.importer.object.KeyPlan.Missing;
import coffer.node.importer.object.KeyPlan.Present;
import coffer.node.importer.object.KeyPlan.Taken;
import coffer.node.importer.object.Ownership.Writer;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class KeyPlanTest {
  private static final Ownership OWN = new Ownership("old:9000", true);
  private static final Ownership MERGING = new Ownership("other:9000", false);

  private static KeyPlan plan(List<Version> source, List<Version> target) {
    return KeyPlan.of(source, target, OWN);
  }

  private static List<Writer> writers(List<Version> target, Ownership ownership) {
    return KeyPlan.of(List.of(), target, ownership).surplus().stream()
        .map(KeyPlan.Surplus::writer)
        .toList();
  }

  private static Version version(String id, int second, String etag, Optional<String> sourceId) {
    return new Version(
        "k",
        id,
        etag.isEmpty(),
        false,
        Instant.ofEpochSecond(second),
        etag,
        0,
        Optional.empty(),
        Optional.empty(),
        sourceId);
  }

  private static Version ofSource(String id, int second, String etag) {
    return version(id, second, etag, Optional.empty());
  }

  /** The target after a run into an empty bucket. */
  private static List<Version> imported(List<Version> source) {
    return plan(source, List.of()).steps().stream()
        .map(Missing.class::cast)
        .map(
            step -> {
              var old = step.source();
              var origin = Optional.of(old.id()).filter(id -> !old.isMarker());
              return version(step.newId(), (int) old.time().getEpochSecond(), old.etag(), origin);
            })
        .toList();
  }

  private static List<Class<?>> kinds(KeyPlan plan) {
    return plan.steps().stream().<Class<?>>map(Object::getClass).toList();
  }

  @Test
  void idsKeepTheOrderOfEqualAndFallingTimes() {
    var source =
        List.of(
            ofSource("a", 5, "x"),
            ofSource("b", 5, ""),
            ofSource("c", 5, "x"),
            ofSource("d", 4, "x"));
    var ids = imported(source).stream().map(Version::id).toList();
    assertEquals(ids.stream().sorted().distinct().toList(), ids);
  }

  @Test
  void versionsAreKnownAgainAfterAnOlderOneHasExpired() {
    var source = List.of(ofSource("a", 5, "x"), ofSource("b", 5, ""), ofSource("c", 5, "x"));
    var target = imported(source);
    var plan = plan(List.of(source.get(1), source.get(2), ofSource("d", 5, "x")), target);
    assertEquals(List.of(Present.class, Present.class, Missing.class), kinds(plan));
    assertEquals(
        List.of(new KeyPlan.Surplus(target.getFirst(), Writer.THIS_SOURCE)), plan.surplus());
    assertTrue(((Missing) plan.steps().getLast()).position().compareTo(target.getLast().id()) > 0);
  }

  @Test
  void onlyAnImportedNullVersionIsReplaced() {
    var changed = List.of(ofSource("null", 6, "x"));
    assertEquals(
        List.of(Missing.class), kinds(plan(changed, imported(List.of(ofSource("null", 5, "x"))))));
    assertEquals(List.of(Taken.class), kinds(plan(changed, List.of(ofSource("null", 5, "y")))));
  }

  @Test
  void markerOfAClientIsNotTakenForAnImportedOne() {
    var marker = imported(List.of(ofSource("a", 5, "")));
    assertEquals(List.of(Writer.THIS_SOURCE), writers(marker, new Ownership(OWN.source(), false)));
    assertEquals(List.of(Writer.OTHER), writers(marker, MERGING));
    assertEquals(
        List.of(Writer.OTHER),
        writers(List.of(ofSource("0123456789abcdef".repeat(2), 5, "")), OWN));
  }

  @Test
  void nullMarkerStaysWhereOthersHaveWritten() {
    var marker = ofSource("null", 5, "");
    assertEquals(List.of(Writer.THIS_SOURCE), writers(List.of(marker), OWN));
    assertEquals(List.of(Writer.UNKNOWN), writers(List.of(marker), MERGING));
    assertEquals(
        List.of(Writer.OTHER, Writer.OTHER),
        writers(List.of(ofSource("1".repeat(32), 4, "x"), marker), OWN));
  }

  @Test
  void deletedKeyDoesNotHideTheObjectOfAClient() {
    var source = List.of(ofSource("a", 4, "x"), ofSource("b", 6, "x"), ofSource("c", 7, ""));
    assertEquals(
        List.of(Missing.class, Taken.class, Taken.class),
        kinds(plan(source, List.of(ofSource("null", 5, "y")))));
    assertEquals(
        List.of(Missing.class, Missing.class, Missing.class),
        kinds(plan(source, List.of(ofSource("null", 8, "y")))));
  }

  @Test
  void replicaIsNotTakenForAnImportedVersion() {
    var id = "1".repeat(32);
    assertEquals(
        List.of(Writer.OTHER), writers(List.of(version(id, 5, "x", Optional.of(id))), OWN));
  }

  @Test
  void versionsWithTheIdsOfRelease030AreKnownAgain() {
    var source = List.of(ofSource("a", 5, "x"), ofSource("b", 6, ""));
    var target =
        List.of(
            version("0000000013880000ca97811289ad4597", 5, "x", Optional.of("a")),
            ofSource("00000000177000003e23e816f35bb812", 6, ""));
    assertEquals(List.of(Present.class, Present.class), kinds(KeyPlan.of(source, target, MERGING)));
    assertEquals(List.of(Writer.THIS_SOURCE, Writer.THIS_SOURCE), writers(target, OWN));
    assertEquals(List.of(Writer.UNKNOWN, Writer.UNKNOWN), writers(target, MERGING));
  }
}
