package coffer.node.object;

import static coffer.node.object.ChecksumStore.BUCKET;
import static coffer.node.object.ChecksumStore.CLIENT;
import static coffer.node.object.ChecksumStore.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.decision.Decision;
import coffer.node.index.decision.GarbageDecisions;
import coffer.node.index.record.PagedObject;
import coffer.node.index.record.Samples;
import coffer.node.index.row.ObjectRow;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.checksum.Checksum;
import coffer.store.checksum.ChecksumAlgorithm;
import coffer.store.checksum.ChecksumMath;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.store.object.TransferPace;
import coffer.store.object.WriteCondition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.IntSupplier;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Objects with more extents than come with their row, compared with a list of their records. */
final class PagedReadsTest {
  private static final ActorSystem SYSTEM = ActorSystem.create("paged");
  private static final int PAST_THE_LAST = Integer.MAX_VALUE;

  private ChecksumStore store = newStore(ObjectEncryption.SSE_S3, ChecksumAlgorithm.CRC32);
  private final List<String> records = new ArrayList<>();
  private long size;

  @AfterAll
  static void stop() {
    SYSTEM.terminate();
  }

  private static ChecksumStore newStore(ObjectEncryption mode, ChecksumAlgorithm algorithm) {
    return new ChecksumStore(SYSTEM, true, mode, algorithm);
  }

  private ObjectInfo append(String record) {
    var info = get(store.objects.append(store.put(record), size));
    records.add(record);
    size += record.length();
    return info;
  }

  private void append(int count, IntSupplier bytes) {
    for (int at = 0; at < count; at++) {
      int length = bytes.getAsInt();
      append((records.size() + "-").repeat(length / 2 + 1).substring(0, length));
    }
  }

  private Objects.Handle found() {
    return found(store.objects, "k");
  }

  private static Objects.Handle found(StoredObjects objects, String key) {
    return get(objects.find(BUCKET, key, Optional.empty())).orElseThrow();
  }

  /** As another node, which has read nothing yet. */
  private Objects.Handle foundElsewhere() {
    return found(new StoredObjects(store.index, store.newStreams()), "k");
  }

  private static String read(Objects.Handle object, long from, long length) {
    return read(object, from, length, TransferPace.FAST);
  }

  private static String read(Objects.Handle object, long from, long length, TransferPace pace) {
    var bytes = get(object.read(from, length, CLIENT, pace)).bytes();
    return get(bytes.runFold(ByteString.emptyByteString(), ByteString::concat, SYSTEM))
        .utf8String();
  }

  private int rowsVisitedBy(Runnable work) {
    int before = store.rows.visited();
    work.run();
    return store.rows.visited() - before;
  }

  private byte[] keyOfExtent(int number) {
    var object =
        (PagedObject) get(store.index.findPaged(BUCKET, "k", Optional.empty())).orElseThrow();
    return RowKeys.extent(BUCKET.id(), object.group(), number);
  }

  /** Leaves out a record as an upload does that skips a part number, or else as damage does. */
  private void remove(int number, boolean fromTheRowToo) {
    var changes = new RowChanges().delete(keyOfExtent(number));
    if (fromTheRowToo) {
      var key = RowKeys.object(BUCKET.id(), "k");
      var row = ObjectRow.decode("k", store.rows.get(key).orElseThrow());
      size -= records.set(number - 1, "").length();
      var info = Samples.info("k", size, row.info().etag());
      changes.put(
          key,
          new ObjectRow(
              info,
              row.group(),
              row.extents() - 1,
              row.lastNumber(),
              true,
              row.sealedKey(),
              row.version()));
    }
    store.rows.apply(new Decision<>(changes, true));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void rangesAndPartsAreThoseOfTheRecords(long seed) {
    var random = new Random(seed);
    append("");
    for (int round = 0; round < 3; round++) {
      int usual = List.of(3, 200, 16_000).get(random.nextInt(3));
      append(
          17 + random.nextInt(200),
          () -> 1 + random.nextInt(random.nextInt(30) == 0 ? 70_000 : usual));
      if (seed % 2 == 0 && round == 2) {
        random.ints(2, records.size()).distinct().limit(9).forEach(number -> remove(number, true));
      }
      var all = String.join("", records);
      for (int turn = 0; turn < 25; turn++) {
        var object = random.nextBoolean() ? found() : foundElsewhere();
        int from = random.nextInt(all.length());
        int length = 1 + random.nextInt(Math.min(all.length() - from, 1 << random.nextInt(22)));
        assertEquals(all.substring(from, from + length), read(object, from, length));

        var part = get(object.partAt(from));
        int number = part.info().number();
        assertEquals(
            records.get(number - 1),
            all.substring((int) part.from(), (int) (part.from() + part.info().size())));
        assertTrue(part.from() <= from && from < part.from() + part.info().size());
        int index =
            1
                + (int)
                    records.subList(0, number - 1).stream()
                        .filter(record -> !record.isEmpty())
                        .count();
        assertEquals(part, get(foundElsewhere().part(index)));
        assertEquals(List.of(part.info()), get(object.parts(number - 1, 1)));
      }
      assertEquals(all, read(found(), 0, size));
      assertEquals(found().partCount(), get(found().withParts()).info().parts().size());
      assertEquals(List.of(), get(found().parts(PAST_THE_LAST, 10)));
    }
  }

  @Test
  void clientThatTurnsSlowGetsTheSameBytes() {
    append(300, () -> 9_000);
    var random = new Random(1);
    var pace =
        new TransferPace() {
          @Override
          public boolean isSlow() {
            return random.nextInt(3) == 0;
          }

          @Override
          public int pieceBytes() {
            return 1 + random.nextInt(100_000);
          }
        };

    assertEquals(String.join("", records), read(found(), 0, size, pace));
  }

  @Test
  void readsVisitFewRowsOfALongLog() {
    append(2_000, () -> 100);

    assertEquals(0, rowsVisitedBy(() -> read(foundElsewhere(), size - 1_000, 1_000)));
    assertTrue(rowsVisitedBy(() -> read(foundElsewhere(), size - 3_000, 3_000)) < 60);
    assertTrue(rowsVisitedBy(() -> read(found(), size / 3, 10)) < 700);
    assertTrue(rowsVisitedBy(() -> read(found(), size / 4, 10)) <= 17);
    assertTrue(rowsVisitedBy(() -> read(foundElsewhere(), 0, size)) < 2_050);
  }

  @ParameterizedTest
  @EnumSource
  void checksumOfAnAppendNeedsNoEarlierRecords(ChecksumAlgorithm algorithm) {
    for (var mode : List.of(ObjectEncryption.SSE_S3, ChecksumStore.KMS)) {
      store = newStore(mode, algorithm);
      records.clear();
      size = 0;
      append(60, () -> 10);

      var answer = new ArrayList<ObjectInfo>();
      assertEquals(0, rowsVisitedBy(() -> answer.add(append("last"))));

      var ofRecords =
          records.stream().map(record -> ChecksumStore.sum(algorithm, record).value()).toList();
      var expected =
          algorithm.isCombinable()
              ? ChecksumStore.sum(algorithm, String.join("", records))
              : new Checksum(
                  algorithm, Checksum.Type.COMPOSITE, ChecksumMath.composite(algorithm, ofRecords));
      assertEquals(Optional.of(expected), answer.getFirst().checksum());
      assertEquals(Optional.of(expected), get(foundElsewhere().openChecksum(CLIENT)));
      assertEquals(0, rowsVisitedBy(() -> get(found().openChecksum(CLIENT))));
      assertEquals(
          ofRecords,
          get(found().openParts(0, 100, CLIENT)).stream()
              .map(part -> part.checksum().orElseThrow().value())
              .toList());
    }
  }

  @Test
  void missingRowFailsTheReadsThatItWouldShift() {
    append(200, () -> 100);
    remove(50, false);

    var failure = assertThrows(CompletionException.class, () -> read(found(), 60 * 100, 10));

    assertInstanceOf(IllegalStateException.class, failure.getCause());
    assertEquals(records.get(190), read(found(), 190 * 100, 100));
  }

  /** A restore can bring back the start of a log under its old name, which then grows anew. */
  @Test
  void offsetsOfAnEarlierHistoryAreNotUsed() {
    append(20, () -> 100);
    var key = RowKeys.object(BUCKET.id(), "k");
    var saved = store.rows.get(key).orElseThrow();
    append(100, () -> 100);
    read(found(), 0, size);
    store.rows.apply(new Decision<>(new RowChanges().put(key, saved), true));
    records.subList(20, records.size()).clear();
    size = 2_000;
    append(150, () -> 70);

    assertEquals(String.join("", records).substring(7_000, 7_100), read(found(), 7_000, 100));
  }

  @Test
  void readGoesOnAfterAChangeOfTheKey() {
    append(100, () -> 100);
    var object = found();

    get(store.objects.reencrypt(BUCKET, "k", Optional.empty(), ChecksumStore.KMS, CLIENT));

    assertEquals(String.join("", records), read(object, 0, size));
  }

  @Test
  void readOfExtentsThatAreGoneSaysSo() {
    append(100, () -> 100);
    var object = found();
    get(store.objects.delete(BUCKET, "k", Optional.empty(), WriteCondition.NONE));

    var failure = assertThrows(CompletionException.class, () -> read(object, 0, size));

    assertEquals(
        Failure.UNAVAILABLE, assertInstanceOf(StoreException.class, failure.getCause()).failure());
  }

  @Test
  void blobsOfPagesThatWereNotReadAreHeld() {
    append(40, () -> 20_000);
    var blobs = new ArrayList<String>();
    GarbageDecisions.forEachLiveBlob(store.rows, blobs::add);

    assertEquals(40, found().whileHeld(() -> store.streams.holds().spare(blobs)).size());
    assertEquals(Set.of(), store.streams.holds().spare(blobs));
  }
}
