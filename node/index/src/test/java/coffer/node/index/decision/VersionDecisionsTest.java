package coffer.node.index.decision;

import static coffer.node.index.decision.MapView.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.record.ObjectRecord;
import coffer.node.index.record.Samples;
import coffer.node.index.row.ObjectVersion;
import coffer.node.index.row.RowKeys;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.acl.Acl;
import coffer.store.acl.BucketAcl;
import coffer.store.acl.ObjectOwnership;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Versioning;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects.Deletion;
import coffer.store.object.Objects.ListedVersion;
import coffer.store.object.Objects.VersionQuery;
import coffer.store.object.TagSet;
import coffer.store.object.WriteCondition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests of versions. The ETag identifies the write; its stream and its blob have the same number.
 */
final class VersionDecisionsTest {
  private static final Bucket NEVER = Samples.bucket("general", 1);
  private static final Bucket ENABLED = NEVER.withVersioning(Versioning.ENABLED);
  private static final Bucket SUSPENDED = NEVER.withVersioning(Versioning.SUSPENDED);
  private static final WriteCondition ALWAYS = WriteCondition.NONE;
  private static final Instant NOW = Samples.NOW;

  private final MapView view = new MapView();

  @BeforeEach
  void makeBucket() {
    view.apply(BucketDecisions.create(view, NEVER));
  }

  private Optional<String> put(Bucket bucket, String key, int write) {
    var object = Samples.object(key, "e" + write, Samples.extent(1, write, 3, Samples.run(write)));
    return view.apply(ObjectDecisions.put(view, bucket, object, ALWAYS, NOW));
  }

  private Deletion hide(Bucket bucket, String key) {
    return view.apply(VersionDecisions.hide(view, bucket, key, ALWAYS, 7, NOW));
  }

  private Deletion remove(String key, Optional<String> versionId) {
    return view.apply(
        VersionDecisions.remove(
            view, ENABLED, key, versionId.orElse("null"), ALWAYS, false, NOW, Optional::empty));
  }

  private Optional<String> etag(String key, Optional<String> versionId) {
    return ObjectDecisions.find(view, ENABLED, key, versionId)
        .map(ObjectRecord::info)
        .map(ObjectInfo::etag);
  }

  private Optional<String> etag(String key) {
    return etag(key, Optional.empty());
  }

  /** Lists all versions in pages of the given size: their ETags, or a dash for a delete marker. */
  private List<String> listed(int pageSize) {
    var found = new ArrayList<String>();
    var after = Optional.of("");
    var version = Optional.<String>empty();
    while (after.isPresent()) {
      var query = new VersionQuery(ENABLED, "", "", after.get(), version, pageSize);
      var page = VersionListings.page(view, query);
      page.versions().forEach(each -> found.add(text(each)));
      after = page.next();
      version = page.nextVersionId();
    }
    return found;
  }

  private static String text(ListedVersion version) {
    return version.key()
        + version.object().map(ObjectInfo::etag).orElse("-")
        + (version.latest() ? "!" : "");
  }

  private List<String> listed() {
    var whole = listed(100);
    for (int size = 1; size <= whole.size(); size++) {
      assertEquals(whole, listed(size), "pages of " + size);
    }
    return whole;
  }

  private Optional<String> putAs(Bucket bucket, String versionId, int write) {
    return putAs(bucket, versionId, write, NOW.plusSeconds(60));
  }

  /** The gateway's clock says {@link #NOW}. */
  private Optional<String> putAs(Bucket bucket, String versionId, int write, Instant atLeader) {
    var object = Samples.object("k", "e" + write, Samples.extent(1, write, 3, Samples.run(write)));
    var promised =
        new ObjectRecord(object.info().withVersionId(Optional.of(versionId)), object.extents());
    return view.apply(ObjectDecisions.put(view, bucket, promised, ALWAYS, atLeader));
  }

  @Test
  void overtakenCopyBecomesANoncurrentVersion() {
    put(ENABLED, "k", 1);
    var promised = ObjectVersion.next(NOW.minusSeconds(30), 0, 7, false).id();
    assertEquals(Optional.of(promised), putAs(ENABLED, promised, 2, NOW));
    assertEquals(Optional.of("e1"), etag("k"));
    assertEquals(Optional.of("e2"), etag("k", Optional.of(promised)));
  }

  @Test
  void withSkewedClocksAPromisedIdIsKeptOnlyAsTheLatestVersion() {
    put(ENABLED, "k", 1);
    var promised = ObjectVersion.next(NOW.plusSeconds(10), 0, 7, false).id();
    assertEquals(Optional.of(promised), putAs(ENABLED, promised, 2));
    assertEquals(Optional.of("e2"), etag("k", Optional.of(promised)));

    hide(ENABLED, "k");
    var overtaken = ObjectVersion.next(NOW.plusSeconds(10), 0, 8, false).id();
    var later = ObjectVersion.next(NOW.plusSeconds(20), 0, 9, false).id();
    Map.of(overtaken, ENABLED, later, SUSPENDED)
        .forEach(
            (id, bucket) ->
                assertEquals(
                    Failure.CONFLICT,
                    assertThrows(StoreException.class, () -> putAs(bucket, id, 3)).failure()));
    assertEquals(List.of("k-!", "ke2", "ke1"), listed());
  }

  @Test
  void eachWriteCreatesVersion() {
    assertEquals(Optional.empty(), put(NEVER, "k", 1));
    var second = put(ENABLED, "k", 2);
    var third = put(ENABLED, "k", 3);
    assertTrue(third.orElseThrow().compareTo(second.orElseThrow()) > 0);
    assertEquals(Optional.of("e3"), etag("k"));
    assertEquals(Optional.of("e3"), etag("k", third));
    assertEquals(Optional.of("e2"), etag("k", second));
    assertEquals(Optional.of("e1"), etag("k", Optional.of("null")));
    assertEquals(Optional.empty(), etag("k", Optional.of("f".repeat(32))));
    assertEquals(List.of(), view.garbage());
    put(ENABLED, "k\u0000", 4);
    assertEquals(List.of("ke3!", "ke2", "ke1", "k\u0000e4!"), listed());
  }

  @Test
  void repeatedWriteCreatesNoVersion() {
    var once = put(ENABLED, "k", 1);
    assertEquals(once, put(ENABLED, "k", 1));
    assertEquals(List.of("ke1!"), listed());
  }

  @Test
  void deleteMarkerHidesObjectUntilDeleted() {
    var object = put(ENABLED, "k", 1);
    var marker = hide(ENABLED, "k");
    assertTrue(marker.marker());
    assertTrue(marker.existed());
    var hidden = assertThrows(StoreException.class, () -> etag("k"));
    assertEquals(Failure.NO_SUCH_KEY, hidden.failure());
    assertEquals(marker.versionId().orElseThrow(), hidden.details().get("x-amz-version-id"));
    assertRefused(Failure.DELETE_MARKER, () -> etag("k", marker.versionId()));
    assertEquals(Optional.of("e1"), etag("k", object));
    assertEquals(List.of("k-!", "ke1"), listed());
    assertRefused(Failure.BUCKET_NOT_EMPTY, () -> BucketDecisions.delete(view, ENABLED, NOW));

    assertEquals(new Deletion(true, marker.versionId(), true), remove("k", marker.versionId()));
    assertEquals(Optional.of("e1"), etag("k"));
    assertEquals(List.of("ke1!"), listed());
    assertEquals(new Deletion(true, object, false), remove("k", object));
    assertEquals(Optional.empty(), etag("k"));
    assertEquals(new Deletion(false, object, false), remove("k", object));
    assertEquals(List.of(1), view.garbage());
    view.apply(BucketDecisions.delete(view, ENABLED, NOW));
  }

  @Test
  void deletingMissingObjectCreatesMarker() {
    assertFalse(hide(ENABLED, "k").existed());
    hide(ENABLED, "k");
    assertEquals(List.of("k-!", "k-"), listed());
  }

  @Test
  void deletingLatestVersionRestoresPrevious() {
    put(NEVER, "k", 1);
    put(ENABLED, "k", 2);
    var third = put(ENABLED, "k", 3);
    remove("k", third);
    assertEquals(Optional.of("e2"), etag("k"));
    remove("k", Optional.empty());
    assertEquals(List.of("ke2!"), listed());
    assertEquals(List.of(1, 3), view.garbage());
    var fourth = put(ENABLED, "k", 4);
    assertTrue(fourth.orElseThrow().compareTo(third.orElseThrow()) != 0);
  }

  @Test
  void suspendedVersioningKeepsSingleNullVersion() {
    put(NEVER, "k", 1);
    put(ENABLED, "k", 2);
    assertEquals(Optional.empty(), put(SUSPENDED, "k", 3));
    assertEquals(List.of("ke3!", "ke2"), listed());
    assertEquals(List.of(1), view.garbage());
    put(SUSPENDED, "k", 4);
    assertEquals(Optional.of("e4"), etag("k", Optional.of("null")));
    assertEquals(List.of(1, 3), view.garbage());
    assertEquals(new Deletion(true, Optional.empty(), true), hide(SUSPENDED, "k"));
    assertEquals(List.of("k-!", "ke2"), listed());
    assertEquals(List.of(1, 3, 4), view.garbage());
    put(ENABLED, "k", 5);
    assertEquals(List.of("ke5!", "k-", "ke2"), listed());
    put(SUSPENDED, "k", 6);
    assertEquals(List.of("ke6!", "ke5", "ke2"), listed());
  }

  @Test
  void versionsAreGroupedByCommonPrefix() {
    put(ENABLED, "a/1", 1);
    hide(ENABLED, "a/1");
    put(ENABLED, "a/2", 2);
    put(ENABLED, "b", 3);
    put(ENABLED, "b", 4);
    hide(ENABLED, "c/1");
    var query = new VersionQuery(ENABLED, "", "/", "", Optional.empty(), 10);
    var page = VersionListings.page(view, query);
    assertEquals(List.of("a/", "c/"), page.commonPrefixes());
    assertEquals(List.of("be4!", "be3"), page.versions().stream().map(each -> text(each)).toList());
    var first = new VersionQuery(ENABLED, "", "/", "", Optional.empty(), 1);
    assertEquals(Optional.of("a/"), VersionListings.page(view, first).next());
    var next = new VersionQuery(ENABLED, "", "/", "a/", Optional.empty(), 1);
    assertEquals("be4!", text(VersionListings.page(view, next).versions().getFirst()));
  }

  @Test
  void listingContinuesAfterDeletedVersion() {
    put(NEVER, "k", 1);
    put(ENABLED, "k", 2);
    var third = put(ENABLED, "k", 3);
    var first = new VersionQuery(ENABLED, "", "", "", Optional.empty(), 1);
    var marker = VersionListings.page(view, first).nextVersionId();
    remove("k", third);
    var next = new VersionQuery(ENABLED, "", "", "k", marker, 10);
    assertEquals(
        List.of("ke2!", "ke1"),
        VersionListings.page(view, next).versions().stream().map(each -> text(each)).toList());
  }

  /** Each page starts where the one before ended, however many versions of a key it skips. */
  @Test
  void pagesOfOneKeyVisitOnlyTheirRows() {
    for (int write = 1; write <= 500; write++) {
      put(ENABLED, "k", write);
    }
    put(ENABLED, "l", 501);
    int before = view.visited();
    assertEquals(501, listed(10).size());
    int listed = view.visited();
    assertTrue(listed - before < 1000, () -> "visited " + (listed - before));

    var next = new VersionQuery(ENABLED, "", "", "k", Optional.empty(), 10);
    assertEquals(1, VersionListings.page(view, next).versions().size());
    assertTrue(view.visited() - listed < 10, () -> "visited " + (view.visited() - listed));
  }

  @Test
  void deletedVersionsLeaveNoRows() {
    put(ENABLED, "k", 1);
    put(SUSPENDED, "k", 2);
    put(ENABLED, "k", 3);
    for (var version : List.of("null", "e1", "e3")) {
      var all = new VersionQuery(ENABLED, "", "", "", Optional.empty(), 10);
      var id =
          VersionListings.page(view, all).versions().stream()
              .filter(
                  each ->
                      each.versionId().equals(version)
                          || each.object().map(ObjectInfo::etag).equals(Optional.of(version)))
              .findFirst()
              .map(ListedVersion::versionId);
      remove("k", id);
    }
    assertEquals(List.of(), listed());
    assertEquals(0, view.count(RowKeys.EXTENT));
    assertEquals(List.of(1, 2, 3), view.garbage());
  }

  private Optional<String> tags(String key, Optional<String> versionId) {
    return ObjectDecisions.find(view, ENABLED, key, versionId)
        .map(found -> TagSet.of(found.info()).header());
  }

  @Test
  void tagsApplyToRequestedVersion() {
    var first = put(ENABLED, "k", 1);
    var second = put(ENABLED, "k", 2);
    view.apply(VersionDecisions.tag(view, ENABLED, "k", first, "a=1"));
    assertEquals(Optional.of("a=1"), tags("k", first));
    assertEquals(Optional.of(""), tags("k", second));
    view.apply(VersionDecisions.tag(view, ENABLED, "k", Optional.empty(), "b=2"));
    assertEquals(Optional.of("a=1"), tags("k", first));
    assertEquals(Optional.of("b=2"), tags("k", second));
    assertEquals(List.of("ke2!", "ke1"), listed());

    hide(ENABLED, "k");
    view.apply(VersionDecisions.tag(view, ENABLED, "k", second, "c=3"));
    assertEquals(Optional.of("c=3"), tags("k", second));
    assertEquals(List.of("k-!", "ke2", "ke1"), listed());
    assertRefused(
        Failure.NO_SUCH_KEY,
        () -> VersionDecisions.tag(view, ENABLED, "k", Optional.empty(), "d=4"));
    assertEquals(
        Optional.empty(),
        view.apply(VersionDecisions.tag(view, ENABLED, "none", Optional.empty(), "d=4")));
  }

  /** The ACL names the owner that the object had when the client was authorized. */
  @Test
  void aclOfVersionChangesOnlyWithItsOwner() {
    var bucket = ObjectOwnership.OBJECT_WRITER.in(ENABLED);
    var older = put(ENABLED, "k", 1);
    put(ENABLED, "k", 2);
    var owner = BucketAcl.ownerOf(bucket, Map.of());
    var open = owner + " READ:AllUsers";
    view.apply(VersionDecisions.setAcl(view, bucket, "k", older, open));
    assertEquals(Optional.of(open), acl(older));
    assertEquals(Optional.empty(), acl(Optional.empty()));
    assertRefused(
        Failure.CONFLICT, () -> VersionDecisions.setAcl(view, bucket, "k", older, "other"));
    view.apply(VersionDecisions.setAcl(view, bucket, "k", older, Acl.ofOwner(owner).text()));
    assertEquals(Optional.empty(), acl(older));
  }

  private Optional<String> acl(Optional<String> versionId) {
    return ObjectDecisions.find(view, ENABLED, "k", versionId)
        .map(found -> found.info().headers().get(Acl.HEADER));
  }
}
