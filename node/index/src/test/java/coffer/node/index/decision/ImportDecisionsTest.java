package coffer.node.index.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.index.record.ObjectRecord;
import coffer.node.index.record.Samples;
import coffer.node.index.row.ObjectVersion;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Versioning;
import coffer.store.lock.ObjectLock;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects.VersionQuery;
import coffer.store.object.Provenance;
import coffer.store.object.WriteCondition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Version n has the ETag {@code en}, and was written n seconds after the start of 2020. */
final class ImportDecisionsTest {
  private static final Bucket PLAIN = Samples.bucket("general", 1);
  private static final Bucket VERSIONED = PLAIN.withVersioning(Versioning.ENABLED);
  private static final Instant START = Instant.parse("2020-01-01T00:00:00Z");

  private MapView view = new MapView();
  private Bucket bucket = PLAIN;
  private int writes;
  private Optional<String> denial = Optional.empty();

  private void create(Bucket chosen) {
    view = new MapView();
    bucket = chosen;
    view.apply(BucketDecisions.create(view, chosen));
  }

  private static Provenance version(int number, boolean isNull, String etag) {
    var time = START.plusSeconds(number);
    var position = ObjectVersion.next(time, 0, number, false).position();
    return new Provenance(position, isNull, time, etag, isNull ? "null" : "old-" + number);
  }

  private void put(Map<String, String> headers) {
    writes++;
    var sample = Samples.object("k", "own", Samples.extent(1, writes, 3, Samples.run(writes)));
    var object = new ObjectRecord(sample.info().withHeaders(headers), sample.extents());
    view.apply(
        ObjectDecisions.put(
            view, bucket, object, WriteCondition.NONE.withDeletionDenial(denial), Samples.NOW));
  }

  private void object(int number, boolean isNull) {
    put(version(number, isNull, "e" + number).in(Map.of()));
  }

  private void marker(int number, boolean isNull) {
    view.apply(
        ImportDecisions.marker(
            view, bucket, "k", version(number, isNull, ""), denial, Samples.NOW));
  }

  /** Newest first: ETags, and a dash for a delete marker. */
  private List<String> history() {
    var query = new VersionQuery(bucket, "", "", "", Optional.empty(), 100);
    return VersionListings.page(view, query).versions().stream()
        .map(version -> version.object().map(ObjectInfo::etag).orElse("-"))
        .toList();
  }

  private Optional<ObjectInfo> current() {
    return ObjectDecisions.row(view, bucket, "k").map(row -> row.info());
  }

  private static void assertRefused(Failure expected, Executable write) {
    assertEquals(expected, assertThrows(StoreException.class, write).failure());
  }

  @Test
  void objectKeepsItsTimeAndEtag() {
    create(PLAIN);
    object(5, true);
    var info = current().orElseThrow();
    assertEquals("e5", info.etag());
    assertEquals(START.plusSeconds(5), info.lastModified());
    assertEquals(Map.of(Provenance.SOURCE_VERSION, "null"), info.headers());
  }

  @Test
  void historyIsTheSameInWhateverOrderVersionsArrive() {
    var random = new Random(1);
    for (int round = 0; round < 200; round++) {
      create(VERSIONED);
      int nullVersion = random.nextInt(6);
      var expected = new ArrayList<String>();
      var imports = new ArrayList<Runnable>();
      for (int each = 0; each < 5; each++) {
        int number = each;
        boolean isMarker = random.nextInt(3) == 0;
        expected.addFirst(isMarker ? "-" : "e" + number);
        imports.add(
            isMarker
                ? () -> marker(number, number == nullVersion)
                : () -> object(number, number == nullVersion));
      }
      Collections.shuffle(imports, random);
      imports.forEach(Runnable::run);
      assertEquals(expected, history());
      assertEquals(expected.getFirst(), current().map(ObjectInfo::etag).orElse("-"));
    }
  }

  @Test
  void changedNullVersionMovesToItsNewPlace() {
    create(VERSIONED);
    object(1, true);
    object(3, false);
    object(5, true);
    assertEquals(List.of("e5", "e3"), history());
    object(2, true);
    assertEquals(List.of("e3", "e2"), history());
    assertEquals("e3", current().orElseThrow().etag());
    marker(6, true);
    assertEquals(List.of("-", "e3"), history());
  }

  @Test
  void denialOfDeletionsRefusesOnlyWhatWouldDestroyAVersion() {
    create(VERSIONED);
    denial = Optional.of("denied");
    object(1, true);
    object(2, false);
    marker(3, false);
    assertRefused(Failure.CONDITION_FAILED, () -> object(1, true));
    assertRefused(Failure.FORBIDDEN, () -> object(4, true));
    assertRefused(Failure.FORBIDDEN, () -> marker(4, true));
    assertEquals(List.of("-", "e2", "e1"), history());
  }

  @Test
  void overwritingWithoutVersioningIsNoDeletion() {
    create(PLAIN);
    denial = Optional.of("denied");
    object(1, true);
    object(2, true);
    assertEquals("e2", current().orElseThrow().etag());
  }

  @Test
  void repetitionAddsNoVersion() {
    create(VERSIONED);
    object(1, false);
    marker(2, false);
    assertRefused(Failure.CONDITION_FAILED, () -> object(1, false));
    assertRefused(Failure.CONDITION_FAILED, () -> marker(2, false));
    assertEquals(List.of("-", "e1"), history());
  }

  @Test
  void versionWithAnIdIsNeverReplaced() {
    create(VERSIONED);
    object(1, false);
    assertRefused(Failure.CONFLICT, () -> put(version(1, false, "other").in(Map.of())));
    assertRefused(Failure.CONFLICT, () -> marker(1, false));
    assertRefused(Failure.CONFLICT, () -> object(1, true));
  }

  @Test
  void objectOfAClientIsNeverReplaced() {
    create(PLAIN);
    put(Map.of());
    assertRefused(Failure.CONFLICT, () -> object(1, true));
    view.apply(BucketDecisions.replace(view, VERSIONED));
    assertRefused(Failure.CONFLICT, () -> marker(1, true));
    object(2, false);
    bucket = VERSIONED;
    assertEquals(List.of("own", "e2"), history());
  }

  @Test
  void lockedNullVersionIsNotReplaced() {
    create(VERSIONED);
    put(version(1, true, "e1").in(Map.of(ObjectLock.LEGAL_HOLD, ObjectLock.ON)));
    assertRefused(Failure.FORBIDDEN, () -> object(2, true));
  }

  @Test
  void versionsNeedVersioning() {
    create(PLAIN);
    assertRefused(Failure.INVALID_REQUEST, () -> object(1, false));
    assertRefused(Failure.INVALID_REQUEST, () -> marker(1, true));
  }
}
