package coffer.node.index.decision;

import static coffer.node.index.decision.MapView.assertRefused;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.record.Extent;
import coffer.node.index.record.NewKeys;
import coffer.node.index.record.ObjectRecord;
import coffer.node.index.record.Samples;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.store.Failure;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Versioning;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.lock.ObjectLock;
import coffer.store.object.WriteCondition;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class KeyDecisionsTest {
  private static final Bucket BUCKET =
      Samples.bucket("general", 1).withVersioning(Versioning.ENABLED);
  private static final ObjectEncryption KMS = ObjectEncryption.kms("arn:k", true);

  private final MapView view = new MapView();

  @BeforeEach
  void makeBucket() {
    view.apply(BucketDecisions.create(view, BUCKET));
  }

  private Optional<String> put(ObjectRecord object) {
    return view.apply(ObjectDecisions.put(view, BUCKET, object, WriteCondition.NONE, Samples.NOW));
  }

  private static ObjectRecord object(int write, int parts) {
    return Samples.object(
        "k",
        "e" + write,
        IntStream.rangeClosed(1, parts)
            .mapToObj(number -> Samples.extent(number, write + number, 9, Samples.run(number)))
            .toArray(Extent[]::new));
  }

  private static List<byte[]> keys(int value, int count) {
    return IntStream.range(0, count).mapToObj(at -> new byte[] {(byte) value, (byte) at}).toList();
  }

  private static List<byte[]> keys(ObjectRecord object) {
    return object.extents().stream().map(Extent::wrappedKey).toList();
  }

  private Optional<ObjectRecord> change(Optional<String> version, List<byte[]> before, int after) {
    var keys = new NewKeys(before, KMS, Samples.OTHER_SEALED, keys(after, before.size()));
    return view.apply(
        KeyDecisions.reencrypt(
            view, BUCKET, "k", version, keys, true, () -> Optional.of(Samples.NOW)));
  }

  private ObjectRecord find(Optional<String> version) {
    return ObjectDecisions.find(view, BUCKET, "k", version).orElseThrow();
  }

  @Test
  void onlyKeysOfTheVersionChange() {
    var older = put(object(1, 3));
    var latest = put(object(100, 1));
    var before = find(older);
    change(older, keys(before), 42);
    var after = find(older);
    assertEquals(KMS, after.info().encryption());
    assertEquals(before.info().etag(), after.info().etag());
    assertEquals(before.info().lastModified(), after.info().lastModified());
    for (int at = 0; at < 3; at++) {
      assertArrayEquals(new byte[] {42, (byte) at}, after.extents().get(at).wrappedKey());
      assertEquals("arn:k", after.extents().get(at).sealedKey().keyArn());
      assertEquals(before.extents().get(at).streamId(), after.extents().get(at).streamId());
    }
    assertEquals(ObjectEncryption.SSE_S3, find(latest).info().encryption());
    assertEquals(latest, find(Optional.empty()).info().versionId());
  }

  /** Wrapped for the streams of before, the new keys would open nothing. */
  @Test
  void changeOfAnotherObjectIsRefused() {
    var id = put(object(1, 1));
    change(id, keys(find(id)), 42);
    assertRefused(Failure.CONFLICT, () -> change(id, keys(object(1, 1)), 43));
    assertRefused(Failure.CONFLICT, () -> change(id, List.of(), 43));
  }

  @Test
  void lockedObjectUnderSseS3GetsNoKmsKey() {
    var plain = object(1, 1);
    var held = ObjectLock.NONE.withLegalHold(true).in(plain.info().headers());
    var id = put(new ObjectRecord(plain.info().withHeaders(held), plain.extents()));
    assertRefused(Failure.FORBIDDEN, () -> change(id, keys(find(id)), 42));
  }

  /** A blob is coded in the background, while clients change its object. */
  @Test
  void replacedBlobKeepsNewKeysAndRevivesNoObject() {
    var put = ObjectDecisions.put(view, BUCKET, object(1, 1), WriteCondition.NONE, Samples.NOW);
    var extent = put.changes().ofKind(RowKeys.EXTENT).firstKey();
    var id = view.apply(put);
    var old = (Extent.Blob) find(id).extents().getFirst().location();
    change(id, keys(find(id)), 42);

    assertTrue(replace(extent, old.blobId(), Samples.id(77)));
    assertTrue(replace(extent, old.blobId(), Samples.id(77)), "a retry");
    assertFalse(replace(extent, old.blobId(), Samples.id(78)), "an earlier leader");
    var now = find(id).extents().getFirst();
    assertEquals(new Extent.Blob(Samples.id(77), old.storedLength()), now.location());
    assertArrayEquals(new byte[] {42, 0}, now.wrappedKey());
    assertTrue(GarbageDecisions.isGarbage(view, old.blobId()));
    assertFalse(GarbageDecisions.isGarbage(view, Samples.id(77)));

    view.apply(new Decision<>(new RowChanges().delete(extent), true));
    assertFalse(replace(extent, Samples.id(77), Samples.id(79)));
    assertTrue(view.get(extent).isEmpty());
  }

  private boolean replace(byte[] extent, String before, String after) {
    return view.apply(GarbageDecisions.replaceBlob(view, extent, before, after, Samples.NOW));
  }

  @Test
  void missingObjectIsNotChanged() {
    assertTrue(change(Optional.empty(), List.of(), 1).isEmpty());
  }
}
