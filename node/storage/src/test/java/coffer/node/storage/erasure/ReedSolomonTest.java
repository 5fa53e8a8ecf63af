package coffer.node.storage.erasure;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.node.peer.placement.Code;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReedSolomonTest {

  static Stream<Code> codes() {
    return IntStream.rangeClosed(2, Code.DATA_MAX)
        .boxed()
        .flatMap(
            data ->
                IntStream.rangeClosed(1, Code.PARITY_MAX)
                    .mapToObj(parity -> new Code(data, parity)));
  }

  @ParameterizedTest
  @MethodSource("codes")
  void everyPatternOfLostShardsDecodes(Code code) {
    var shards = encoded(code, 13);
    for (int lost = 1; lost < 1 << code.width(); lost++) {
      if (Integer.bitCount(lost) <= code.parity()) {
        requireRebuilt(code, shards, lost);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 7, 8, 9, 2047, 2048, 2049, 4095, 4097, 65_552})
  void lengthsAroundWordsAndBlocksDecode(int length) {
    codes().forEach(code -> requireRebuilt(code, encoded(code, length), (1 << code.parity()) - 1));
  }

  /** The digests are of what ISA-L 2.30 computes with {@code ec_encode_data} for the same cells. */
  @ParameterizedTest
  @CsvSource({
    "2+1, 4e268ac1c117fd5eb6e462264165d25e",
    "4+2, 9ee124cfff750e791996f61795e6677b",
    "5+4, 0287661957a73622324b8992908d91cd",
    "8+3, 20d371c270a5f15b42d6b9b3be8ae843",
    "12+4, 28a60df63d0f4a87b345de998ef9b6a1",
  })
  void parityEqualsThatOfIsal(String text, String digest) throws Exception {
    var code = Code.parse(text);
    var data = new byte[code.data()][1000];
    for (int shard = 0; shard < data.length; shard++) {
      for (int at = 0; at < 1000; at++) {
        data[shard][at] = (byte) (at * at + 31 * shard * at + shard);
      }
    }
    var parity = new byte[code.parity()][1000];
    ReedSolomon.encoding(code).compute(data, parity, 1000);
    var sha256 = MessageDigest.getInstance("SHA-256");
    Arrays.stream(parity).forEach(sha256::update);
    assertEquals(digest, HexFormat.of().formatHex(sha256.digest(), 0, 16));
  }

  @Test
  void shardThatCountsTwiceIsRefused() {
    var code = new Code(3, 2);
    assertThrows(
        IllegalArgumentException.class,
        () -> ReedSolomon.of(code, new int[] {0, 4, 4}, new int[] {1}));
    assertThrows(
        IllegalArgumentException.class,
        () -> ReedSolomon.of(code, new int[] {0, 4}, new int[] {1}));
  }

  private static byte[][] encoded(Code code, int length) {
    var random = new SplittableRandom(length);
    var shards = new byte[code.width()][length];
    Arrays.stream(shards).forEach(random::nextBytes);
    ReedSolomon.encoding(code)
        .compute(
            Arrays.copyOf(shards, code.data()),
            Arrays.copyOfRange(shards, code.data(), code.width()),
            length);
    return shards;
  }

  private static void requireRebuilt(Code code, byte[][] shards, int lost) {
    var targets = IntStream.range(0, code.width()).filter(at -> (lost >> at & 1) == 1).toArray();
    // From the last ones, and backwards, so that parity is used and the order must not matter.
    var sources =
        IntStream.range(0, code.width())
            .map(at -> code.width() - 1 - at)
            .filter(at -> (lost >> at & 1) == 0)
            .limit(code.data())
            .toArray();
    var rebuilt = new byte[targets.length][shards[0].length];
    ReedSolomon.of(code, sources, targets)
        .compute(pick(shards, sources), rebuilt, shards[0].length);
    assertArrayEquals(
        pick(shards, targets), rebuilt, () -> code + " without " + Arrays.toString(targets));
  }

  private static byte[][] pick(byte[][] shards, int[] numbers) {
    return Arrays.stream(numbers).mapToObj(at -> shards[at]).toArray(byte[][]::new);
  }
}
