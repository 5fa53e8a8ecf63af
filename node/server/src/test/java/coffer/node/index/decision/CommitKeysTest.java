package coffer.node.index.decision;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.http.error.S3Error;
import coffer.http.error.S3Errors;
import coffer.kms.envelope.SealedKey;
import coffer.kms.key.KeyStates;
import coffer.kms.key.StoreKey;
import coffer.kms.operation.KmsFixture;
import coffer.node.index.call.IndexCall;
import coffer.node.index.record.Extent;
import coffer.node.index.record.NewKeys;
import coffer.node.index.record.NewStreams;
import coffer.node.index.record.Samples;
import coffer.node.index.record.StreamOwner;
import coffer.node.index.record.UploadRecord;
import coffer.node.index.row.ObjectRow;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.encryption.PartKeys;
import coffer.store.object.Uploads;
import coffer.store.object.WriteCondition;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class CommitKeysTest {
  private final KmsFixture kms = new KmsFixture();
  private final KeyStates states = new KeyStates(kms.ring);
  private final CommitKeys keys = new CommitKeys(states);
  private final MapView view = new MapView();
  private final Bucket bucket = Samples.bucket("b", 1);
  private final String arn = kms.key();

  @BeforeEach
  void createBucket() {
    view.apply(BucketDecisions.create(view, bucket));
  }

  private SealedKey seal(SealedKey.Purpose purpose) {
    return kms.service
        .sealedKeys()
        .create(purpose, arn, Map.of(), KmsFixture.ROOT)
        .toCompletableFuture()
        .join()
        .sealed();
  }

  private static Extent extent(SealedKey under) {
    return new Extent(
        1,
        1,
        Samples.id(1),
        under,
        new byte[1],
        new byte[1],
        Samples.inline("x"),
        "e",
        Optional.empty(),
        Samples.NOW);
  }

  /** Stores an upload with one part. */
  private IndexCall.Write completion(SealedKey ofUpload, SealedKey ofPart) {
    var upload = Samples.upload("k", UUID.randomUUID().toString()).upload();
    view.apply(UploadDecisions.create(view, bucket, new UploadRecord(upload, ofUpload)));
    view.apply(
        UploadDecisions.putPart(
            view, bucket, "k", upload.uploadId(), extent(ofPart), List.of(), Samples.NOW));
    var parts = List.of(new Uploads.ListedPart(1, "e", Optional.empty()));
    return new IndexCall.CompleteUpload(
        new Uploads.Complete(
            bucket,
            upload,
            parts,
            Optional.empty(),
            OptionalLong.empty(),
            WriteCondition.NONE,
            false),
        "e",
        Samples.NOW,
        Optional.empty());
  }

  private IndexCall.Write replacement(SealedKey before, SealedKey after) {
    return new IndexCall.ReplaceStreams(
        StreamOwner.version(bucket, "k", "null"),
        new NewStreams(Samples.id(1), before, ObjectEncryption.SSE_S3, after, List.of(), true));
  }

  private List<IndexCall.Write> writes(SealedKey under) {
    var object = Samples.object("k", "e", extent(under));
    var rewrapped = new NewKeys(List.of(), ObjectEncryption.SSE_S3, under, List.of());
    return List.of(
        new IndexCall.Put(bucket, object, WriteCondition.NONE),
        new IndexCall.Append(bucket, object, 0, WriteCondition.NONE),
        new IndexCall.CreateUpload(
            bucket, new UploadRecord(Samples.upload("k", "u").upload(), under)),
        new IndexCall.PutPart(bucket, "k", "u", extent(under), List.of()),
        replacement(Samples.SEALED, under),
        completion(under, under),
        // Only the part has a key that the check can object to.
        completion(new SealedKey(under.purpose(), under.keyArn(), Map.of(), new byte[1]), under),
        new IndexCall.Reencrypt(bucket, "k", Optional.empty(), rewrapped, false));
  }

  private void assertRefused(S3Error error, List<IndexCall.Write> writes) {
    for (var write : writes) {
      var refusal =
          assertThrows(StoreException.class, () -> keys.check(view, write), write::toString);
      assertTrue(CommitKeys.refused(refusal));
      assertEquals(error, S3Errors.forClient(refusal).error());
    }
  }

  @Test
  void everyWriteNeedsAnEnabledKey() {
    var sealed = seal(SealedKey.Purpose.BUCKET_KEY);
    var writes = writes(sealed);
    kms.rotate(arn);
    writes.forEach(write -> keys.check(view, write));
    kms.disable(arn);
    assertRefused(S3Error.KmsDisabled, writes);
    assertDoesNotThrow(() -> keys.check(view, replacement(sealed, sealed)));
    kms.scheduleDeletion(arn);
    assertRefused(S3Error.KmsInvalidState, writes);
    assertFalse(states.isGone(sealed));
    kms.service
        .deadlines()
        .deleteDue(kms.clock.instant().plus(Duration.ofDays(31)))
        .toCompletableFuture()
        .join();
    assertRefused(S3Error.KmsNotFound, writes);
    assertTrue(states.isGone(sealed));
  }

  @ParameterizedTest
  @EnumSource(names = "CUSTOMER_KEY", mode = EnumSource.Mode.EXCLUDE)
  void noWriteCommitsUnderRetiredMaterial(SealedKey.Purpose purpose) {
    var old = seal(purpose);
    assertTrue(states.isCurrent(old));
    kms.service
        .retirement()
        .rotateAndRetire(purpose == SealedKey.Purpose.STORE ? StoreKey.NAME : arn)
        .toCompletableFuture()
        .join();
    assertFalse(states.isCurrent(old));
    assertRefused(S3Error.ServiceUnavailable, writes(old));
    writes(seal(purpose)).forEach(write -> keys.check(view, write));
  }

  @Test
  void restoreDoesNotCommitIfAKeyWasDisabledAfterItsPlan() {
    var present = Samples.object("k", "e", extent(Samples.SEALED));
    view.apply(ObjectDecisions.put(view, bucket, present, WriteCondition.NONE, Samples.NOW));
    // The same object, saved while its parts were moving to the key.
    var saved = ObjectRow.of(present).withHeader(PartKeys.HEADER, arn);
    var rows = new RowChanges().put(RowKeys.object(bucket.id(), "k"), saved);
    var restore =
        new IndexCall.Restore(
            new RestoredObjects("b", bucket.id(), true, Samples.NOW, rows).encode());
    keys.check(view, restore);
    kms.disable(arn);
    assertRefused(S3Error.KmsInvalidState, List.of(restore));
  }

  @Test
  void everyCallThatCarriesASealedKeyIsTested() {
    var tested = writes(Samples.SEALED).stream().<Class<?>>map(Object::getClass).toList();
    var carriers =
        Stream.of(IndexCall.Write.class.getPermittedSubclasses())
            .filter(CommitKeysTest::carriesSealedKey)
            .toList();
    assertTrue(carriers.contains(IndexCall.Put.class));
    assertEquals(List.of(), carriers.stream().filter(call -> !tested.contains(call)).toList());
  }

  private static boolean carriesSealedKey(Type type) {
    return switch (type) {
      case ParameterizedType generic ->
          Stream.of(generic.getActualTypeArguments()).anyMatch(CommitKeysTest::carriesSealedKey);
      case Class<?> plain when plain.isRecord() ->
          plain == SealedKey.class
              || Stream.of(plain.getRecordComponents())
                  .anyMatch(component -> carriesSealedKey(component.getGenericType()));
      default -> false;
    };
  }
}
