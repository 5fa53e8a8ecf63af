package coffer.node.object;

import static coffer.node.object.ChecksumStore.BUCKET;
import static coffer.node.object.ChecksumStore.KMS;
import static coffer.node.object.ChecksumStore.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.OpenChecksums;
import coffer.node.index.call.IndexCall;
import coffer.node.index.decision.CallDecisions;
import coffer.node.index.record.SealedChecksums;
import coffer.node.index.record.SealingProgress;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.SealingCodec;
import coffer.node.object.ChecksumStore.Way;
import coffer.node.runtime.pace.Throttle;
import coffer.node.upgrade.ChecksumConversion;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.object.Objects;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.ActorSystem;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** The course of the conversion, on rows in memory. */
final class ChecksumConversionTest implements ChecksumConversion.Host {
  private static final ActorSystem SYSTEM = ActorSystem.create("conversion");

  private final ChecksumStore store =
      new ChecksumStore(SYSTEM, false, KMS, ChecksumAlgorithm.SHA256);
  private boolean leads = true;
  private boolean failing;
  private long requested;
  private long erased;
  private final ChecksumConversion conversion =
      new ChecksumConversion(
          this, new ChecksumSealing(store.index, store.streams, _ -> isGone()), Throttle.NONE);

  @AfterAll
  static void stop() {
    SYSTEM.terminate();
  }

  @Test
  void newStoreNeedsNoRowAndNoErasure() throws InterruptedException {
    store.seals = true;
    store.write(Way.APPENDS);
    assertFalse(isPendingAfterReview());
    assertEquals(0, store.search().progress().revision());
    assertEquals(0, requested);
  }

  @Test
  void isPendingUntilAllPagesAreSealedAndErased() throws InterruptedException {
    for (int at = 0; at < 600; at++) {
      get(store.objects.put(store.put("k" + at, "content " + at)));
    }
    var listing = new Objects.ListQuery(BUCKET, "", "", "", 1000, false);
    var before = get(store.objects.list(listing)).objects();
    assertTrue(isPendingAfterReview());
    assertEquals(600, longDigestsInRows().size());
    store.seals = true;
    leads = false;
    assertTrue(isPendingAfterReview());
    leads = true;
    assertTrue(isPendingAfterReview());
    assertEquals(List.of(), longDigestsInRows());
    assertTrue(isPendingAfterReview());
    assertEquals(1, requested);
    erased = 1;
    assertFalse(isPendingAfterReview());
    assertEquals(
        before.stream()
            .map(info -> info.withChecksum(info.checksum().map(SealedChecksums::withoutValue)))
            .toList(),
        get(store.objects.list(listing)).objects());
  }

  @Test
  void failureIsReportedAndErasesNothing() throws InterruptedException {
    store.write(Way.PUT).seals = true;
    failing = true;
    assertThrows(StoreException.class, conversion::review);
    assertTrue(conversion.isPending());
    assertEquals(0, requested);
    failing = false;
    assertTrue(isPendingAfterReview());
    assertEquals(1, requested);
  }

  @Test
  void restoreOfOpenChecksumsBeginsItAgain() throws InterruptedException {
    store.write(Way.PUT).seals = true;
    var backup = new RowChanges();
    store.rows.forEach(RowKeys.kind(RowKeys.OBJECT), backup::put);
    erased = Long.MAX_VALUE;
    conversion.review();
    assertFalse(isPendingAfterReview());
    var restore =
        CallDecisions.decide(
            store.rows, new IndexCall.Restore(backup.encode()), Instant.EPOCH, Optional::empty);
    store.rows.apply(restore);
    assertTrue(SealingCodec.leavesWork(restore.changes()));
    conversion.notice();
    assertTrue(conversion.isPending(), "before the next review");
    assertNotEquals(List.of(), store.digestsInRows());
    assertTrue(isPendingAfterReview());
    assertFalse(isPendingAfterReview());
    assertEquals(List.of(), store.digestsInRows());
    assertEquals(2, requested);
    assertEquals(store.answers, store.read());
  }

  @Test
  void markOfFinishedGroupLeavesNoWork() {
    var changes = new RowChanges();
    assertFalse(SealingCodec.leavesWork(changes));
    changes.put(SealingCodec.key(), SealingCodec.encode(SealingProgress.START.done()));
    assertFalse(SealingCodec.leavesWork(changes));
  }

  /** The rows of hundreds of objects contain some of their 32-bit CRCs by chance. */
  private List<String> longDigestsInRows() {
    return store.digestsInRows().stream()
        .filter(digest -> Base64.getDecoder().decode(digest).length > Integer.BYTES)
        .toList();
  }

  private boolean isPendingAfterReview() throws InterruptedException {
    conversion.review();
    return conversion.isPending();
  }

  private boolean isGone() {
    if (failing) {
      throw new StoreException(Failure.UNAVAILABLE);
    }
    return false;
  }

  @Override
  public List<OpenChecksums> replicas() {
    return List.of(store.search());
  }

  @Override
  public boolean levelReached() {
    return store.seals;
  }

  @Override
  public boolean mayConvert(String group) {
    return leads;
  }

  @Override
  public void catchUp() {}

  @Override
  public long requestErasure() {
    return ++requested;
  }

  @Override
  public boolean isErased(long request) {
    return request <= erased;
  }
}
