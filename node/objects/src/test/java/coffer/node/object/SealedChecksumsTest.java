package coffer.node.object;

import static coffer.node.object.ChecksumStore.BUCKET;
import static coffer.node.object.ChecksumStore.CLIENT;
import static coffer.node.object.ChecksumStore.KEYLESS;
import static coffer.node.object.ChecksumStore.KMS;
import static coffer.node.object.ChecksumStore.KMS_MODES;
import static coffer.node.object.ChecksumStore.OBJECT;
import static coffer.node.object.ChecksumStore.SSE_C;
import static coffer.node.object.ChecksumStore.get;
import static coffer.node.object.ChecksumStore.sum;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.record.Extent;
import coffer.node.object.ChecksumStore.Way;
import coffer.stage.StageFailure;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.object.Uploads;
import coffer.store.object.WriteCondition;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Each way of writing runs on a store that seals checksums and on one that does not yet. The
 * answers must be equal, and only the second may have a digest in its rows, which are as the root
 * key opens them.
 */
final class SealedChecksumsTest {
  private static final ActorSystem SYSTEM = ActorSystem.create("checksums");

  @AfterAll
  static void stop() {
    SYSTEM.terminate();
  }

  @ParameterizedTest
  @EnumSource
  void answersStayAndRowsHaveNoDigest(Way way) {
    for (var mode : Stream.concat(KMS_MODES.stream(), Stream.of(SSE_C)).toList()) {
      for (var algorithm : ChecksumAlgorithm.values()) {
        var name = mode.algorithm() + " " + algorithm;
        var earlier = new ChecksumStore(SYSTEM, false, mode, algorithm).write(way);
        var sealing = new ChecksumStore(SYSTEM, true, mode, algorithm).write(way);
        assertEquals(earlier.answers, sealing.answers, name);
        assertEquals(earlier.read(), sealing.read(), name);
        assertNotEquals(List.of(), earlier.digestsInRows(), name);
        assertEquals(List.of(), sealing.digestsInRows(), name);
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void conversionAndReencryptionKeepTheAnswers(Way way) {
    for (var mode : KMS_MODES) {
      for (var algorithm : ChecksumAlgorithm.values()) {
        var converted = new ChecksumStore(SYSTEM, false, mode, algorithm).write(way);
        var reencrypted = new ChecksumStore(SYSTEM, false, mode, algorithm).write(way);
        var before = converted.read();
        assertTrue(converted.convert(false));
        assertFalse(converted.convert(false));
        assertEquals(List.of(), converted.digestsInRows());
        if (way == Way.COMPOSITE_UPLOAD) {
          assertEquals(before.getFirst(), converted.complete(converted.request(true), CLIENT));
        }
        reencrypted.reencrypt();
        for (var store : List.of(converted, reencrypted)) {
          assertEquals(List.of(), store.digestsInRows());
          assertEquals(before, store.read());
          store.reencrypt();
          assertEquals(List.of(), store.digestsInRows());
          assertEquals(before, store.read());
          store.upload.ifPresent(_ -> store.complete(store.request(true), CLIENT));
        }
      }
    }
  }

  @Test
  void moveToAKmsKeySealsChecksumsAndDropsTheEtagsOfParts() {
    var store =
        new ChecksumStore(SYSTEM, true, ObjectEncryption.SSE_S3, ChecksumAlgorithm.SHA256)
            .write(Way.APPENDS);
    var before = store.read();
    assertNotEquals(List.of(), store.digestsInRows());
    get(store.objects.reencrypt(BUCKET, "k", Optional.empty(), KMS, KEYLESS));
    assertEquals(List.of(), store.digestsInRows());
    assertEquals(before, store.read());
    var extents = get(store.index.streams(OBJECT, 0)).orElseThrow().extents();
    assertEquals(List.of(""), extents.stream().map(Extent::etag).distinct().toList());
  }

  @Test
  void checksumsWhoseKeyIsGoneKeepOnlyTheirAlgorithm() {
    var store = new ChecksumStore(SYSTEM, false, KMS, ChecksumAlgorithm.CRC32).write(Way.APPENDS);
    assertTrue(store.convert(true));
    assertEquals(List.of(), store.digestsInRows());
    var object = get(store.objects.find(BUCKET, "k", Optional.empty())).orElseThrow();
    assertEquals(ChecksumAlgorithm.CRC32, object.info().checksum().orElseThrow().algorithm());
    assertEquals(Optional.empty(), get(object.withChecksums(CLIENT)).checksum());
  }

  @Test
  void appendsAcrossTheUpgradeAndThroughAnotherNodeAddUp() {
    var store = new ChecksumStore(SYSTEM, false, KMS, ChecksumAlgorithm.CRC64NVME);
    var other = new StoredObjects(store.index, store.newStreams());
    var content = "";
    for (int at = 0; at < 600; at++) {
      store.seals = at > 1;
      var piece = "piece " + at;
      var node = at % 50 < 45 && at != 10 ? store.objects : other;
      var info = get(node.append(store.put(piece), content.length()));
      content += piece;
      assertEquals(Optional.of(sum(store.algorithm, content)), info.checksum());
    }
  }

  @Test
  void completionOfSeveralPartsIsCheckedAndRepeatedAfterItsObjectIsDeleted() {
    for (var mode : List.of(KMS, SSE_C)) {
      var store = new ChecksumStore(SYSTEM, true, mode, ChecksumAlgorithm.CRC32C);
      var first = "x".repeat(5 << 20);
      store.begin(Optional.of(Checksum.Type.FULL_OBJECT), first, "end");
      var whole = sum(store.algorithm, first + "end");
      var wrong = sum(store.algorithm, "other");
      var parts = store.listed;
      var falsePart =
          List.of(
              parts.getFirst(),
              new Uploads.ListedPart(2, parts.getLast().etag(), Optional.of(wrong)));
      assertRefused(
          Failure.INVALID_PART, () -> store.complete(store.request(falsePart, whole), CLIENT));
      assertRefused(
          Failure.CHECKSUM_MISMATCH, () -> store.complete(store.request(parts, wrong), CLIENT));
      var right = store.request(parts, whole);
      assertEquals(Optional.of(whole), store.complete(right, CLIENT));
      assertEquals(Optional.of(whole), store.read().getFirst());
      get(store.objects.delete(BUCKET, "k", Optional.empty(), WriteCondition.NONE));
      assertEquals(Optional.of(whole), store.complete(right, CLIENT));
      assertRefused(
          Failure.NO_SUCH_UPLOAD, () -> store.complete(store.request(parts, wrong), CLIENT));
      if (mode.equals(SSE_C)) {
        assertRefused(Failure.NO_SUCH_UPLOAD, () -> store.complete(right, KEYLESS));
      }
      assertEquals(List.of(), store.digestsInRows());
    }
  }

  private static void assertRefused(Failure expected, Runnable request) {
    var thrown = assertThrows(CompletionException.class, request::run);
    assertEquals(expected, ((StoreException) StageFailure.cause(thrown)).failure());
  }
}
