package coffer.node.cli.importer.object;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cli.importer.object.KeyPlan.Missing;
import coffer.node.cli.importer.object.KeyPlan.Present;
import coffer.node.cli.importer.object.KeyPlan.Taken;
import coffer.node.config.remote.listing.Version;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class KeyPlanTest {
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
    return KeyPlan.of(source, List.of()).steps().stream()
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
    var plan = KeyPlan.of(List.of(source.get(1), source.get(2), ofSource("d", 5, "x")), target);
    assertEquals(List.of(Present.class, Present.class, Missing.class), kinds(plan));
    assertEquals(List.of(target.getFirst()), plan.surplus());
    assertTrue(((Missing) plan.steps().getLast()).position().compareTo(target.getLast().id()) > 0);
  }

  @Test
  void onlyAnImportedNullVersionIsReplaced() {
    var changed = List.of(ofSource("null", 6, "x"));
    assertEquals(
        List.of(Missing.class),
        kinds(KeyPlan.of(changed, imported(List.of(ofSource("null", 5, "x"))))));
    assertEquals(
        List.of(Taken.class), kinds(KeyPlan.of(changed, List.of(ofSource("null", 5, "y")))));
  }

  @Test
  void markerOfAClientIsNotTakenForAnImportedOne() {
    assertTrue(Positions.isImported(imported(List.of(ofSource("a", 5, ""))).getFirst()));
    assertFalse(Positions.isImported(ofSource("0123456789abcdef".repeat(2), 5, "")));
    assertFalse(Positions.isImported(ofSource("null", 5, "")));
  }
}
