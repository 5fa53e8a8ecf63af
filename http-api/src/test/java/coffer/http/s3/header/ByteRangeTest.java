package coffer.http.s3.header;

import static coffer.http.s3.operation.object.Fixtures.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import java.math.BigInteger;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ByteRangeTest {

  @ParameterizedTest
  @CsvSource({
    "bytes=0-0, 0, 1",
    "bytes=2-4, 2, 3",
    "bytes=7-, 7, 3",
    "bytes=5-99, 5, 5",
    "bytes=-3, 7, 3",
    "bytes=-99, 0, 10",
    "bytes=3-9223372036854775808, 3, 7",
    "bytes=-99999999999999999999, 0, 10",
  })
  void selectsRanges(String header, long from, long length) {
    assertEquals(Optional.of(new ByteRange(from, length)), ByteRange.parse(header, 10));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "bytes=5-1",
        "bytes=-",
        "bytes=",
        "bytes=1-2,4-5",
        "items=1-2",
        "bytes=a-b",
        "",
        "bytes=--1"
      })
  void ignoresInvalidAndMultipleRanges(String header) {
    assertEquals(Optional.empty(), ByteRange.parse(header, 10));
  }

  @ParameterizedTest
  @ValueSource(strings = {"bytes=10-", "bytes=10-12", "bytes=-0", "bytes=9223372036854775808-"})
  void rejectsRangeBeyondEnd(String header) {
    var refusal = assertRefused(S3Error.InvalidRange, () -> ByteRange.parse(header, 10));
    assertEquals("10", refusal.details().get("ActualObjectSize"));
    assertEquals(header, refusal.details().get("RangeRequested"));
  }

  @Test
  void emptyObjectSupportsSuffixRangeOnly() {
    assertEquals(Optional.empty(), ByteRange.parse("bytes=-8", 0));
    assertRefused(S3Error.InvalidRange, () -> ByteRange.parse("bytes=0-", 0));
    assertRefused(S3Error.InvalidRange, () -> ByteRange.parse("bytes=-0", 0));
  }

  @Test
  void randomRangesSelectWhatTheModelSelects() {
    var random = new Random(9110);
    for (int round = 0; round < 20_000; round++) {
      int size = random.nextInt(12);
      var first = position(random);
      var last = position(random);
      var header = "bytes=" + first + "-" + last;
      var name = header + " of " + size;
      var selected =
          LongStream.range(0, size).filter(at -> selects(first, last, size, at)).toArray();
      boolean invalid =
          first.isEmpty() ? last.isEmpty() : !last.isEmpty() && isReversed(first, last);
      boolean suffixOfNothing =
          size == 0 && first.isEmpty() && !invalid && number(last).signum() > 0;
      if (invalid || suffixOfNothing) {
        assertEquals(Optional.empty(), ByteRange.parse(header, size), name);
      } else if (selected.length == 0) {
        assertRefused(S3Error.InvalidRange, () -> ByteRange.parse(header, size));
      } else {
        var range = ByteRange.parse(header, size).orElseThrow();
        assertEquals(new ByteRange(selected[0], selected.length), range, name);
        assertEquals(
            "bytes " + selected[0] + "-" + selected[selected.length - 1] + "/" + size,
            range.contentRange(size));
      }
      if (!invalid
          && !first.isEmpty()
          && !last.isEmpty()
          && number(last).compareTo(BigInteger.valueOf(size)) < 0) {
        assertEquals(
            new ByteRange(selected[0], selected.length), ByteRange.ofCopy(header, size), name);
      } else {
        assertThrows(S3Exception.class, () -> ByteRange.ofCopy(header, size), name);
      }
    }
  }

  /** RFC 9110, section 14.1.2, for one byte and without overflow. */
  private static boolean selects(String first, String last, long size, long at) {
    var position = BigInteger.valueOf(at);
    return first.isEmpty()
        ? !last.isEmpty() && BigInteger.valueOf(size - at).compareTo(number(last)) <= 0
        : position.compareTo(number(first)) >= 0
            && (last.isEmpty() || position.compareTo(number(last)) <= 0);
  }

  /** Beyond the range of a long it is refused, which RFC 9110 permits as well as ignoring it. */
  private static boolean isReversed(String first, String last) {
    return number(last).compareTo(number(first).min(BigInteger.valueOf(Long.MAX_VALUE))) < 0;
  }

  private static String position(Random random) {
    return switch (random.nextInt(8)) {
      case 0, 1 -> "";
      case 2 ->
          BigInteger.valueOf(Long.MAX_VALUE)
              .add(BigInteger.valueOf(random.nextInt(-2, 3)))
              .toString();
      case 3 -> "0".repeat(random.nextInt(30)) + random.nextInt(14);
      default -> Integer.toString(random.nextInt(14));
    };
  }

  private static BigInteger number(String digits) {
    return new BigInteger(digits);
  }

  @Test
  void formatsContentRange() {
    assertEquals("bytes 2-4/10", new ByteRange(2, 3).contentRange(10));
  }

  @Test
  void copyRangeMustBeWithinSource() {
    assertEquals(new ByteRange(0, 10), ByteRange.ofCopy("bytes=0-9", 10));
    for (var header : new String[] {"bytes=0-10", "bytes=0-", "bytes=-5", "bytes=4-3", "0-3", ""}) {
      assertRefused(S3Error.InvalidArgument, () -> ByteRange.ofCopy(header, 10));
    }
    assertRefused(S3Error.InvalidRequest, () -> ByteRange.ofCopy("bytes=10-20", 10));
    assertRefused(S3Error.InvalidRequest, () -> ByteRange.ofCopy("bytes=0-0", 0));
  }
}
