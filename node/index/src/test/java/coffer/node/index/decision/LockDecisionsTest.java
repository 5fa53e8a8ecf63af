package coffer.node.index.decision;

import static coffer.node.index.decision.MapView.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.record.ObjectRecord;
import coffer.node.index.record.Samples;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.store.Failure;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Versioning;
import coffer.store.lock.DefaultRetention;
import coffer.store.lock.LockChange;
import coffer.store.lock.ObjectLock;
import coffer.store.lock.ObjectLockConfiguration;
import coffer.store.lock.Retention;
import coffer.store.lock.Retention.Mode;
import coffer.store.object.WriteCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class LockDecisionsTest {
  private static final Instant NOW = Samples.NOW;
  private static final Instant LATER = NOW.plus(Duration.ofDays(1));
  private static final Supplier<Optional<Instant>> IN_TIME = () -> Optional.of(NOW);
  private static final Supplier<Optional<Instant>> AFTERWARDS = () -> Optional.of(LATER);
  private static final Supplier<Optional<Instant>> UNTRUSTED = Optional::empty;

  private static final Bucket PLAIN = Samples.bucket("general", 1);
  private static final Bucket VERSIONED = PLAIN.withVersioning(Versioning.ENABLED);
  private static final Bucket LOCKING = with(ObjectLockConfiguration.ENABLED);

  private final MapView view = new MapView();

  private static Bucket with(ObjectLockConfiguration configuration) {
    return VERSIONED.withDocument(ObjectLockConfiguration.NAME, Optional.of(configuration.xml()));
  }

  @BeforeEach
  void makeBucket() {
    view.apply(BucketDecisions.create(view, LOCKING));
  }

  private static ObjectLock retained(Mode mode) {
    return ObjectLock.NONE.withRetention(Optional.of(new Retention(mode, LATER)));
  }

  private Optional<String> put(Bucket bucket, int write, ObjectLock lock) {
    var plain = Samples.object("k", "e" + write, Samples.extent(1, write, 3, Samples.run(write)));
    var info = plain.info().withHeaders(lock.in(plain.info().headers()));
    return view.apply(
        ObjectDecisions.put(
            view, bucket, new ObjectRecord(info, plain.extents()), WriteCondition.NONE, NOW));
  }

  private void delete(
      Optional<String> versionId, boolean bypass, Supplier<Optional<Instant>> trusted) {
    view.apply(
        VersionDecisions.remove(
            view,
            LOCKING,
            "k",
            versionId.orElse("null"),
            WriteCondition.NONE,
            bypass,
            NOW,
            trusted));
  }

  private ObjectLock lock(Optional<String> versionId) {
    var found = ObjectDecisions.find(view, LOCKING, "k", versionId).orElseThrow();
    return ObjectLock.of(found.info().headers());
  }

  private void change(LockChange change, Supplier<Optional<Instant>> trusted) {
    view.apply(LockDecisions.change(view, LOCKING, "k", Optional.empty(), change, trusted));
  }

  private void refuseChange(LockChange change, Supplier<Optional<Instant>> trusted) {
    assertRefused(Failure.FORBIDDEN, () -> change(change, trusted));
  }

  private static LockChange to(Mode mode, Instant until, boolean bypass) {
    return LockChange.ofRetention(Optional.of(new Retention(mode, until)), bypass);
  }

  @Test
  void retentionEndsByTheTrustedTime() {
    var id = put(LOCKING, 1, retained(Mode.COMPLIANCE));
    assertRefused(Failure.FORBIDDEN, () -> delete(id, false, IN_TIME));
    assertRefused(Failure.FORBIDDEN, () -> delete(id, false, UNTRUSTED));
    delete(id, false, AFTERWARDS);
    assertEquals(Optional.empty(), ObjectDecisions.find(view, LOCKING, "k", id));
  }

  @Test
  void onlyGovernanceModeIsBypassed() {
    var compliance = put(LOCKING, 1, retained(Mode.COMPLIANCE));
    var governance = put(LOCKING, 2, retained(Mode.GOVERNANCE));
    var held = put(LOCKING, 3, ObjectLock.NONE.withLegalHold(true));
    assertRefused(Failure.FORBIDDEN, () -> delete(compliance, true, IN_TIME));
    assertRefused(Failure.FORBIDDEN, () -> delete(held, true, AFTERWARDS));
    assertRefused(Failure.FORBIDDEN, () -> delete(governance, false, IN_TIME));
    delete(governance, true, UNTRUSTED);
  }

  @Test
  void lockedVersionsAreHiddenByDeleteMarkersAndNewVersions() {
    var id = put(LOCKING, 1, retained(Mode.COMPLIANCE));
    put(LOCKING, 2, ObjectLock.NONE);
    view.apply(VersionDecisions.hide(view, LOCKING, "k", WriteCondition.NONE, 7, NOW));
    assertEquals(retained(Mode.COMPLIANCE), lock(id));
    assertRefused(Failure.FORBIDDEN, () -> delete(id, false, IN_TIME));
  }

  /** A write or deletion that began before its bucket had versioning. */
  @Test
  void outdatedRequestsReplaceNoLockedObject() {
    var id = put(LOCKING, 1, retained(Mode.GOVERNANCE));
    var suspended = PLAIN.withVersioning(Versioning.SUSPENDED);
    assertRefused(Failure.FORBIDDEN, () -> put(PLAIN, 2, ObjectLock.NONE));
    assertRefused(
        Failure.FORBIDDEN,
        () -> ObjectDecisions.delete(view, PLAIN, "k", WriteCondition.NONE, NOW));
    put(suspended, 3, ObjectLock.NONE.withLegalHold(true));
    assertRefused(Failure.FORBIDDEN, () -> put(suspended, 4, ObjectLock.NONE));
    assertRefused(
        Failure.FORBIDDEN,
        () -> VersionDecisions.hide(view, suspended, "k", WriteCondition.NONE, 7, NOW));
    put(LOCKING, 5, ObjectLock.NONE);
    assertRefused(Failure.FORBIDDEN, () -> put(suspended, 6, ObjectLock.NONE));
    assertEquals(retained(Mode.GOVERNANCE), lock(id));
  }

  @Test
  void defaultRetentionAppliesWithoutAnother() {
    var days = with(defaultOf(new DefaultRetention(Mode.GOVERNANCE, 1, false)));
    assertEquals(retained(Mode.GOVERNANCE), lock(put(days, 1, ObjectLock.NONE)));
    assertEquals(retained(Mode.COMPLIANCE), lock(put(days, 2, retained(Mode.COMPLIANCE))));
    var held = ObjectLock.NONE.withLegalHold(true);
    assertTrue(lock(put(days, 3, held)).retention().isPresent());
    var years = with(defaultOf(new DefaultRetention(Mode.GOVERNANCE, 1, true)));
    var until = lock(put(years, 4, ObjectLock.NONE)).retention().orElseThrow().until();
    assertTrue(Duration.between(NOW, until).toDays() >= 365);
  }

  private static ObjectLockConfiguration defaultOf(DefaultRetention retention) {
    return new ObjectLockConfiguration(Optional.of(retention));
  }

  @Test
  void complianceModeIsOnlyExtended() {
    put(LOCKING, 1, retained(Mode.COMPLIANCE));
    var longer = LATER.plusSeconds(1);
    refuseChange(to(Mode.COMPLIANCE, LATER.minusSeconds(1), true), IN_TIME);
    refuseChange(to(Mode.GOVERNANCE, longer, true), IN_TIME);
    refuseChange(LockChange.ofRetention(Optional.empty(), true), UNTRUSTED);
    change(to(Mode.COMPLIANCE, longer, false), UNTRUSTED);
    change(LockChange.ofLegalHold(true), IN_TIME);
    var expected = new ObjectLock(Optional.of(new Retention(Mode.COMPLIANCE, longer)), held(true));
    assertEquals(expected, lock(Optional.empty()));
    change(LockChange.ofRetention(Optional.empty(), false), () -> Optional.of(longer));
    assertEquals(new ObjectLock(Optional.empty(), held(true)), lock(Optional.empty()));
  }

  private static Optional<Boolean> held(boolean on) {
    return Optional.of(on);
  }

  @Test
  void governanceModeIsShortenedByBypass() {
    put(LOCKING, 1, retained(Mode.GOVERNANCE));
    var shorter = to(Mode.GOVERNANCE, LATER.minusSeconds(1), false);
    refuseChange(shorter, IN_TIME);
    refuseChange(to(Mode.COMPLIANCE, LATER, false), IN_TIME);
    refuseChange(LockChange.ofRetention(Optional.empty(), false), IN_TIME);
    change(LockChange.ofRetention(shorter.retention(), true), IN_TIME);
    change(LockChange.ofRetention(Optional.empty(), true), IN_TIME);
    assertEquals(ObjectLock.NONE, lock(Optional.empty()));
  }

  @Test
  void objectLockStaysOnWithVersioning() {
    assertRefused(
        Failure.INVALID_BUCKET_STATE,
        () ->
            BucketDecisions.replace(
                view, LOCKING.withDocument(ObjectLockConfiguration.NAME, Optional.empty())));
    assertRefused(
        Failure.INVALID_BUCKET_STATE,
        () -> BucketDecisions.replace(view, LOCKING.withVersioning(Versioning.SUSPENDED)));
    var other = Samples.bucket("other", 2);
    view.apply(BucketDecisions.create(view, other));
    var xml = Optional.of(ObjectLockConfiguration.ENABLED.xml());
    assertRefused(
        Failure.INVALID_BUCKET_STATE,
        () -> BucketDecisions.replace(view, other.withDocument(ObjectLockConfiguration.NAME, xml)));
  }

  /** A restore that is repeated must not undo what clients have locked since. */
  @Test
  void restoreKeepsLockedRows() {
    put(LOCKING, 1, ObjectLock.NONE);
    var key = RowKeys.object(LOCKING.id(), "k");
    var saved = new RowChanges().put(key, view.get(key).orElseThrow()).encode();
    change(LockChange.ofLegalHold(true), IN_TIME);
    view.apply(RestoreDecision.restore(view, saved));
    assertTrue(lock(Optional.empty()).isHeld());
    change(LockChange.ofLegalHold(false), IN_TIME);
    view.apply(RestoreDecision.restore(view, saved));
    assertEquals(ObjectLock.NONE, lock(Optional.empty()));
  }
}
