package coffer.http.s3.header;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpDatesTest {
  @ParameterizedTest
  @CsvSource({
    "2026-11-21T06:00:00Z, 2026-11-21T06:00:00.000Z",
    "2024-02-29T23:59:59.999Z, 2024-02-29T23:59:59.000Z",
    "1969-12-31T23:59:58.500Z, 1969-12-31T23:59:58.000Z",
    "0999-01-02T03:04:05Z, 0999-01-02T03:04:05.000Z"
  })
  void formatsXmlDatesInSeconds(Instant time, String text) {
    assertEquals(text, HttpDates.xml(time));
  }
}
