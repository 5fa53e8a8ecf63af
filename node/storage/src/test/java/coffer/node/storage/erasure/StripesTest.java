package coffer.node.storage.erasure;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.kms.envelope.Segments;
import coffer.node.peer.placement.Code;
import coffer.node.storage.BlobStore;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class StripesTest {
  private static final int CHUNK = BlobStore.CHUNK_BYTES;
  private static final int SEGMENT = Segments.STORED_BYTES;

  @ParameterizedTest
  @MethodSource("coffer.node.storage.erasure.ReedSolomonTest#codes")
  void spansCoverEachByteOnceInOrder(Code code) {
    for (long length : lengths(code)) {
      var stripes = new Stripes(code, length);
      long next = 0;
      for (int chunk = 0; chunk < stripes.chunks(); chunk++) {
        for (var span : stripes.spans(chunk)) {
          int cell = stripes.cellBytes(span.stripe());
          assertTrue(span.shard() < code.data() && span.inCell() + span.length() <= cell);
          assertEquals(next, (long) chunk * CHUNK + span.inChunk());
          assertEquals(
              next,
              (long) span.stripe() * code.data() * CHUNK
                  + (long) span.shard() * cell
                  + span.inCell());
          next += span.length();
        }
      }
      assertEquals(length, next);
      assertTrue(stripes.shardBytes() * code.data() < length + (long) code.data() * SEGMENT);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"2+1", "5+4"})
  void chunksComeBackFromTheirCells(String text) {
    var code = Code.parse(text);
    var blob = new byte[(2 * code.data() + 1) * CHUNK];
    new SplittableRandom(1).nextBytes(blob);
    for (long length : lengths(code)) {
      var stripes = new Stripes(code, length);
      int stripe = stripes.count() - 1;
      var numbers = IntStream.range(stripe * code.data(), stripes.chunks()).boxed().toList();
      // Whole arrays, so that bytes beyond the blob's end would show in the padding.
      var chunks =
          numbers.stream()
              .map(at -> Arrays.copyOfRange(blob, at * CHUNK, (at + 1) * CHUNK))
              .toList();
      var cells = stripes.cells(stripe, chunks);
      var exact =
          numbers.stream()
              .map(at -> Arrays.copyOfRange(blob, at * CHUNK, at * CHUNK + stripes.chunkBytes(at)))
              .toList();
      assertArrayEquals(stripes.cells(stripe, exact), cells);
      for (int at = 0; at < exact.size(); at++) {
        assertArrayEquals(
            exact.get(at), stripes.chunk(numbers.get(at), cells, _ -> true, byte[]::new));
      }
    }
  }

  @Test
  void chunkOfAFullStripeIsOneCell() {
    var stripes = new Stripes(new Code(5, 4), 16L * CHUNK);
    assertEquals(List.of(new Stripes.Span(2, 1, 0, 0, CHUNK)), stripes.spans(7));
    assertEquals(3L * CHUNK + 4 * SEGMENT, stripes.shardBytes());
  }

  private static long[] lengths(Code code) {
    long stripe = (long) code.data() * CHUNK;
    long row = (long) code.data() * SEGMENT;
    return LongStream.of(2, SEGMENT, row, CHUNK, stripe - row, stripe, stripe + SEGMENT, 2 * stripe)
        .flatMap(edge -> LongStream.of(edge - 1, edge, edge + 1))
        .toArray();
  }
}
