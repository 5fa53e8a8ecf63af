package coffer.http.auth.sigv4;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.http.fakes.Samples;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests of the forms in which a query may be signed. */
final class SignedQueriesTest {
  private static List<String> queries(String query) {
    return CanonicalRequest.queries(Samples.request("GET", "/general?" + query, Map.of()).query());
  }

  @Test
  void onlyListenersMayLeaveValuesUnsorted() {
    assertEquals(
        List.of("events=a&events=b&ping=1", "events=b&events=a&ping=1"),
        queries("ping=1&events=b&events=a"));
    assertEquals(List.of("prefix=a&prefix=b"), queries("prefix=b&prefix=a"));
  }
}
