package coffer.node.index.decision;

import static coffer.node.index.decision.ObjectDecisionsTest.checksum;
import static coffer.store.checksum.ChecksumAlgorithm.CRC32;
import static coffer.store.checksum.ChecksumAlgorithm.CRC64NVME;
import static coffer.store.checksum.ChecksumAlgorithm.SHA1;
import static coffer.store.checksum.ChecksumAlgorithm.SHA256;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.index.record.Samples;
import coffer.node.index.record.UploadRecord;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumMath;
import coffer.store.object.Uploads.Complete;
import coffer.store.object.Uploads.ListedPart;
import coffer.store.object.WriteCondition;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of repetitions and checksums, in an upload that was created without an algorithm. */
final class CompleteDecisionTest {
  private static final Bucket BUCKET = Samples.bucket("b", 1);
  private static final UploadRecord UPLOAD = Samples.upload("k", "u");
  private static final String FIRST = "a".repeat((int) CompleteDecision.PART_BYTES_MIN);
  private static final String SECOND = "bc";
  private static final Optional<Checksum> NONE = Optional.empty();

  private final MapView view = new MapView();

  @BeforeEach
  void upload() {
    view.apply(BucketDecisions.create(view, BUCKET));
    view.apply(UploadDecisions.create(view, BUCKET, UPLOAD));
    part(1, 1, FIRST, List.of(checksum(CRC32, FIRST), checksum(SHA256, FIRST)));
    part(2, 2, SECOND, List.of(checksum(CRC32, SECOND), checksum(SHA256, SECOND)));
    part(3, 3, SECOND, List.of(checksum(CRC32, SECOND)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void onlyTheSameCompletionIsRepeated(boolean byEarlierRelease) {
    var made = complete(NONE, listed(1), listed(2));
    if (byEarlierRelease) {
      forgetDigest();
    }

    assertEquals(made, complete(NONE, listed(1), listed(2)));
    refused(Failure.NO_SUCH_UPLOAD, NONE, listed(1));
    refused(Failure.NO_SUCH_UPLOAD, NONE, listed(2));
    refused(Failure.NO_SUCH_UPLOAD, NONE, listed(1), listed(3));
    refused(Failure.NO_SUCH_UPLOAD, NONE, listed(1), listed(2), listed(3));
    refused(Failure.NO_SUCH_UPLOAD, NONE, listed(1), new ListedPart(2, "other", NONE));
    refused(Failure.NO_SUCH_UPLOAD, NONE, listed(1), listed(2, checksum(CRC64NVME, "other")));
    refused(
        byEarlierRelease ? Failure.CHECKSUM_MISMATCH : Failure.NO_SUCH_UPLOAD,
        Optional.of(checksum(CRC64NVME, "other")),
        listed(1),
        listed(2));
  }

  @Test
  void repetitionSucceedsAfterTheObjectIsGone() {
    var part = listed(2, checksum(CRC32, SECOND));
    var made = complete(NONE, part);
    view.apply(ObjectDecisions.delete(view, BUCKET, "k", WriteCondition.NONE, Samples.NOW));

    assertEquals(made, complete(NONE, part));
    refused(Failure.NO_SUCH_UPLOAD, NONE, listed(2, checksum(CRC32, "other")));
  }

  @Test
  void listedChecksumsMustBeThoseOfTheParts() {
    refused(Failure.INVALID_PART, NONE, listed(2, checksum(CRC32, "other")));
    refused(Failure.INVALID_PART, NONE, listed(2, checksum(SHA256, "other")));
    refused(Failure.INVALID_PART, NONE, listed(2, checksum(SHA1, "never sent")));

    complete(NONE, listed(1, checksum(SHA256, FIRST)), listed(2, checksum(CRC32, SECOND)));
    assertEquals(0, view.count(RowKeys.TOKEN));
  }

  @Test
  void partThatAnEarlierReleaseReplacedIsNotJudgedByTheOldChecksums() {
    part(2, 9, "new", List.of());

    assertEquals(
        3, complete(NONE, new ListedPart(2, etag(9), Optional.of(checksum(CRC32, "new")))));
  }

  @Test
  void falseChecksumsOfTheWholeAreRefused() {
    var composite = composite().value();
    for (var given :
        List.of(
            checksum(CRC32, "other"),
            checksum(CRC64NVME, "other"),
            composite(checksum(SHA256, "other").value() + "-2"),
            composite(composite.replace("-2", "-3")))) {
      refused(Failure.CHECKSUM_MISMATCH, Optional.of(given), listed(1), listed(2));
    }
    refused(Failure.CHECKSUM_MISMATCH, Optional.of(checksum(SHA256, "other")), listed(2));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3})
  void trueChecksumsOfTheWholeAreAccepted(int which) {
    var all = FIRST + SECOND;
    var given =
        List.of(checksum(CRC32, all), checksum(CRC64NVME, all), checksum(SHA256, all), composite());

    assertEquals(all.length(), complete(Optional.of(given.get(which)), listed(1), listed(2)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void checksumsEndWithTheirUpload(boolean withBucket) {
    assertEquals(3, view.count(RowKeys.TOKEN));

    view.apply(
        withBucket
            ? BucketDecisions.delete(view, BUCKET, Samples.NOW)
            : UploadDecisions.abort(view, BUCKET, "k", "u", Samples.NOW));

    assertEquals(0, view.count(RowKeys.TOKEN));
  }

  private void part(int number, int stream, String data, List<Checksum> others) {
    var own = Optional.of(checksum(CRC64NVME, data));
    var extent = Samples.extent(number, stream, data.length(), Samples.run(stream), own);
    view.apply(UploadDecisions.putPart(view, BUCKET, "k", "u", extent, others, Samples.NOW));
  }

  /** Cuts the row of the result back to what commit 3bcc319 writes. */
  private void forgetDigest() {
    var key = RowKeys.completed(BUCKET.id(), "k", "u");
    var made = GarbageDecisions.readExpiring(view.get(key).orElseThrow()).bytes();
    var row = GarbageDecisions.expiring(Samples.NOW).bytes(made).toBytes();
    view.apply(BucketDecisions.done(new RowChanges().put(key, row)));
  }

  private static Checksum composite() {
    var values = List.of(checksum(SHA256, FIRST).value(), checksum(SHA256, SECOND).value());
    return composite(ChecksumMath.composite(SHA256, values));
  }

  private static Checksum composite(String value) {
    return new Checksum(SHA256, Checksum.Type.COMPOSITE, value);
  }

  private static String etag(int stream) {
    return "%032x".formatted(1000 + stream);
  }

  private static ListedPart listed(int number) {
    return new ListedPart(number, etag(number), NONE);
  }

  private static ListedPart listed(int number, Checksum checksum) {
    return new ListedPart(number, etag(number), Optional.of(checksum));
  }

  /** Returns the size of the object. */
  private long complete(Optional<Checksum> whole, ListedPart... parts) {
    var complete =
        new Complete(
            BUCKET,
            UPLOAD.upload(),
            List.of(parts),
            whole,
            OptionalLong.empty(),
            WriteCondition.NONE,
            false);
    return view.apply(
            CompleteDecision.complete(
                view, complete, Optional.empty(), "e", Samples.NOW, Samples.NOW))
        .info()
        .size();
  }

  private void refused(Failure error, Optional<Checksum> whole, ListedPart... parts) {
    assertEquals(error, assertThrows(StoreException.class, () -> complete(whole, parts)).failure());
  }
}
