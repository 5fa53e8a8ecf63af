package coffer.http.s3.header;

import static coffer.http.s3.operation.object.Fixtures.assertRefused;
import static coffer.http.s3.operation.object.Fixtures.headers;
import static coffer.http.s3.operation.object.Fixtures.object;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.http.error.S3Error;
import coffer.http.s3.header.ReadConditions.Outcome;
import coffer.http.s3.operation.object.Fixtures;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadConditionsTest {
  private static final String BEFORE = "Sat, 21 Nov 2026 05:59:59 GMT";
  private static final String SAME = "Sat, 21 Nov 2026 06:00:00 GMT";

  private static final Clock NOW = Clock.fixed(Fixtures.MODIFIED.plusSeconds(60), ZoneOffset.UTC);

  /** Each column is a condition: T if it is met, F if it is not, - if it is absent. */
  @ParameterizedTest
  @CsvSource({
    // match, unmodified, none-match, modified
    "-, -, -, -, PROCEED",
    "T, -, -, -, PROCEED",
    "F, -, -, -, FAILED",
    "-, T, -, -, PROCEED",
    "-, F, -, -, FAILED",
    "T, F, -, -, PROCEED",
    "F, T, -, -, FAILED",
    "-, -, T, -, PROCEED",
    "-, -, F, -, NOT_MODIFIED",
    "-, -, -, T, PROCEED",
    "-, -, -, F, NOT_MODIFIED",
    "-, -, F, T, NOT_MODIFIED",
    "-, -, T, F, PROCEED",
    "T, -, F, -, NOT_MODIFIED",
    "F, -, F, -, FAILED",
    "T, -, -, F, NOT_MODIFIED",
    "-, F, F, -, FAILED",
    "T, F, T, F, PROCEED",
  })
  void followsPrecedenceOfRfc9110(
      String match, String unmodified, String noneMatch, String modified, Outcome expected) {
    var given = new LinkedHashMap<String, String>();
    put(given, "if-match", match, "\"abc\"", "\"other\"");
    put(given, "if-unmodified-since", unmodified, SAME, BEFORE);
    put(given, "if-none-match", noneMatch, "\"other\"", "\"abc\"");
    put(given, "if-modified-since", modified, BEFORE, SAME);
    var conditions = ReadConditions.ofRead(coffer.http.wire.Headers.of(given), NOW);
    assertEquals(expected, conditions.evaluate(object("k", 1, Map.of())));
  }

  private static void put(
      Map<String, String> headers, String name, String holds, String whenTrue, String whenFalse) {
    switch (holds) {
      case "T" -> headers.put(name, whenTrue);
      case "F" -> headers.put(name, whenFalse);
      default -> {}
    }
  }

  @ParameterizedTest
  @CsvSource({"*", "abc", "W/\"abc\"", "'\"x\", \"abc\"'"})
  void parsesEtagVariants(String value) {
    var conditions = ReadConditions.ofRead(headers("if-none-match", value), NOW);
    assertEquals(Outcome.NOT_MODIFIED, conditions.evaluate(object("k", 1, Map.of())));
  }

  @ParameterizedTest
  @CsvSource({
    "'Sat, 21 Nov 2026 06:00:59 GMT', NOT_MODIFIED",
    "'Sat, 21 Nov 2026 06:01:02 GMT', PROCEED",
    "'Saturday, 21-Nov-26 06:00:59 GMT', NOT_MODIFIED",
    "'Sat Nov 21 06:00:59 2026', NOT_MODIFIED",
  })
  void ignoresIfModifiedSinceInFuture(String time, Outcome expected) {
    var conditions = ReadConditions.ofRead(headers("if-modified-since", time), NOW);
    assertEquals(expected, conditions.evaluate(object("k", 1, Map.of())));
  }

  @Test
  void ignoresInvalidDates() {
    var conditions = ReadConditions.ofRead(headers("if-unmodified-since", "yesterday"), NOW);
    assertEquals(Outcome.PROCEED, conditions.evaluate(object("k", 1, Map.of())));
  }

  @Test
  void copyFailsOnAnyUnmetCondition() {
    var conditions =
        ReadConditions.ofCopySource(headers("x-amz-copy-source-if-none-match", "abc"), NOW);
    var refusal =
        assertRefused(
            S3Error.PreconditionFailed, () -> conditions.require(object("k", 1, Map.of())));
    assertEquals("x-amz-copy-source-If-None-Match", refusal.details().get("Condition"));
  }
}
