package coffer.node.index.row;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.index.log.LogPosition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class HashedSpanTest {
  private record Entry(LogPosition at, RowChanges changes) {}

  /** Continues a log, with gaps for entries without changes and with a new term now and then. */
  private static List<Entry> extended(List<Entry> start, long firstTerm, int more, Random random) {
    var log = new ArrayList<>(start);
    long term = firstTerm;
    long index = log.isEmpty() ? HashedSpan.ENTRIES - 40 : log.getLast().at.index();
    for (int count = 0; count < more; count++) {
      term += random.nextInt(10) == 0 ? 1 : 0;
      index += 1 + random.nextInt(2);
      log.add(new Entry(new LogPosition(term, index), call(random.nextLong())));
    }
    return log;
  }

  private static RowChanges call(long id) {
    return new RowChanges().put(RowKeys.calls(Instant.EPOCH, RowKeys.u64(id)), new byte[] {1});
  }

  /** Those of a replica that began to hash at an entry, as after an upgrade or a row stream. */
  private static Collection<HashedSpan> spans(List<Entry> log, int from) {
    var spans = new TreeMap<Long, HashedSpan>();
    for (var entry : log.subList(from, log.size())) {
      var span =
          spans.isEmpty()
              ? HashedSpan.of(from == 0 ? 0 : log.get(from - 1).at.index(), entry.at, entry.changes)
              : spans.lastEntry().getValue().next(entry.at, entry.changes);
      spans.put(span.after(), HashedSpan.decode(span.encode()));
    }
    return spans.values();
  }

  private static boolean differ(Collection<HashedSpan> one, Collection<HashedSpan> other) {
    return one.stream().anyMatch(span -> other.stream().anyMatch(span::contradicts));
  }

  @Test
  void partsOfOneLogAgreeWhereverTheyBeginAndEnd() {
    for (int seed = 0; seed < 500; seed++) {
      var random = new Random(seed);
      var log = extended(List.of(), 1, 60, random);
      int end = 1 + random.nextInt(60);
      assertFalse(
          differ(spans(log, random.nextInt(60)), spans(log.subList(0, end), random.nextInt(end))),
          "seed " + seed);
    }
  }

  @Test
  void historiesThatPartAtAnElectionDifferAtAnyLengths() {
    for (int seed = 0; seed < 500; seed++) {
      var random = new Random(seed);
      var shared = extended(List.of(), 1, 20, random);
      long term = shared.getLast().at.term();
      var one = extended(shared, term + random.nextInt(3), 1 + random.nextInt(20), random);
      var other = extended(shared, term + 1, 1 + random.nextInt(20), random);
      assertTrue(
          differ(spans(one, random.nextInt(20)), spans(other, random.nextInt(20))), "seed " + seed);
    }
  }

  @Test
  void equalFirstEntriesDoNotHideLaterWrites() {
    var expiry = new RowChanges().delete(RowKeys.calls(Instant.EPOCH, new byte[16]));
    var start = HashedSpan.of(0, new LogPosition(2, 1), expiry);
    var longer = start.next(new LogPosition(2, 2), call(1)).next(new LogPosition(2, 3), call(2));
    assertFalse(start.contradicts(longer));
    assertTrue(start.next(new LogPosition(2, 2), call(3)).contradicts(longer));
  }

  @Test
  void valuesCountExceptForRewrappedKeys() {
    assertTrue(put(RowKeys.bucket("b"), 1).contradicts(put(RowKeys.bucket("b"), 2)));
    assertFalse(put(RowKeys.keyRing("k"), 1).contradicts(put(RowKeys.keyRing("k"), 2)));
  }

  private static HashedSpan put(byte[] key, long value) {
    return HashedSpan.of(0, new LogPosition(1, 1), new RowChanges().put(key, RowKeys.u64(value)));
  }
}
