package coffer.node.index.decision;

import static coffer.node.index.decision.MapView.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.index.call.IndexCall;
import coffer.node.index.record.Judged;
import coffer.node.index.record.Samples;
import coffer.store.Failure;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Versioning;
import coffer.store.object.WriteCondition;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests of conditional expiry. All objects have the same data, ETag and time, and differ only in
 * their stream IDs.
 */
final class JudgedDecisionsTest {
  private static final Bucket BUCKET = Samples.bucket("general", 1);
  private static final Bucket VERSIONED = BUCKET.withVersioning(Versioning.ENABLED);
  private static final Instant NOW = Samples.NOW;
  private static final WriteCondition ALWAYS = WriteCondition.NONE;

  private final MapView view = new MapView();

  @BeforeEach
  void makeBucket() {
    view.apply(BucketDecisions.create(view, BUCKET));
  }

  private Optional<String> put(Bucket bucket, int stream) {
    var object = Samples.object("k", "e", Samples.extent(1, stream, 3, Samples.run(stream)));
    return view.apply(ObjectDecisions.put(view, bucket, object, ALWAYS, NOW));
  }

  private static Judged judged(int stream, String tags, String latest) {
    return new Judged(BUCKET.version(), NOW, tags, Samples.id(stream), latest);
  }

  private void delete(Judged judged) {
    var call = new IndexCall.Delete(BUCKET, "k", ALWAYS, Optional.of(judged));
    view.apply(CallDecisions.decide(view, call, NOW, Optional::empty));
  }

  private void deleteVersion(Optional<String> id, Judged judged) {
    var call =
        new IndexCall.DeleteVersion(
            VERSIONED, "k", id, ALWAYS, 7, Optional.of(judged), Optional.empty());
    view.apply(CallDecisions.decide(view, call, NOW, Optional::empty));
  }

  private boolean isThere() {
    return ObjectDecisions.row(view, BUCKET, "k").isPresent();
  }

  @Test
  void rewrittenObjectIsNotExpired() {
    put(BUCKET, 1);
    put(BUCKET, 2);
    assertRefused(Failure.CONDITION_FAILED, () -> delete(judged(1, "", "")));
    assertEquals(true, isThere());
    delete(judged(2, "", ""));
    assertEquals(false, isThere());
    delete(judged(2, "", ""));
  }

  @Test
  void retaggedObjectIsNotExpired() {
    put(BUCKET, 1);
    view.apply(VersionDecisions.tag(view, BUCKET, "k", Optional.empty(), "keep=yes"));
    assertRefused(Failure.CONDITION_FAILED, () -> delete(judged(1, "", "")));
    delete(judged(1, "keep=yes", ""));
    assertEquals(false, isThere());
  }

  @Test
  void replacedRulesHaveNoEffect() {
    put(BUCKET, 1);
    view.apply(BucketDecisions.replace(view, BUCKET));
    assertRefused(Failure.CONDITION_FAILED, () -> delete(judged(1, "", "")));
    assertEquals(true, isThere());
  }

  @Test
  void restoredLatestVersionIsNotExpired() {
    var old = put(VERSIONED, 1);
    var newer = put(VERSIONED, 2);
    var judged = judged(1, "", Judged.latest(newer.orElseThrow(), NOW));
    view.apply(
        VersionDecisions.remove(
            view, VERSIONED, "k", newer.orElseThrow(), ALWAYS, false, NOW, Optional::empty));
    assertRefused(Failure.CONDITION_FAILED, () -> deleteVersion(old, judged));
    assertEquals(true, isThere());
    var third = put(VERSIONED, 3);
    deleteVersion(old, judged(1, "", Judged.latest(third.orElseThrow(), NOW)));
    assertEquals(
        Optional.empty(), VersionDecisions.version(view, VERSIONED, "k", old.orElseThrow()));
  }

  @Test
  void furtherVersionsDoNotSaveAnOldOne() {
    var old = put(VERSIONED, 1);
    var judged = judged(1, "", Judged.latest(put(VERSIONED, 2).orElseThrow(), NOW));
    put(VERSIONED, 3);
    deleteVersion(old, judged);
    assertEquals(
        Optional.empty(), VersionDecisions.version(view, VERSIONED, "k", old.orElseThrow()));
  }

  @Test
  void versionNullThatWasWrittenAgainIsNotExpired() {
    put(BUCKET, 1);
    var latest = Judged.latest(put(VERSIONED, 2).orElseThrow(), NOW);
    put(BUCKET.withVersioning(Versioning.SUSPENDED), 3);
    assertRefused(
        Failure.CONDITION_FAILED, () -> deleteVersion(Optional.of("null"), judged(3, "", latest)));
  }

  @Test
  void onlyEvaluatedObjectIsExpired() {
    put(VERSIONED, 1);
    put(VERSIONED, 2);
    assertRefused(
        Failure.CONDITION_FAILED, () -> deleteVersion(Optional.empty(), judged(1, "", "")));
    deleteVersion(Optional.empty(), judged(2, "", ""));
    assertEquals(false, isThere());
  }

  @Test
  void deleteMarkerWithVersionsIsKept() {
    put(VERSIONED, 1);
    view.apply(VersionDecisions.hide(view, VERSIONED, "k", ALWAYS, 7, NOW));
    var marker = VersionDecisions.latest(view, VERSIONED, "k").orElseThrow();
    var name = Judged.latest(marker.version().id(), NOW);
    var judged = new Judged(BUCKET.version(), NOW, "", "", name);
    put(VERSIONED, 2);
    var id = Optional.of(marker.version().id());
    assertRefused(Failure.CONDITION_FAILED, () -> deleteVersion(id, judged));
  }
}
