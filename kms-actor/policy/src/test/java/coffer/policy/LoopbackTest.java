package coffer.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.URI;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LoopbackTest {
  @ParameterizedTest
  @CsvSource({
    "https://id.example.org, false",
    "http://localhost:8080, false",
    "http://127.3.2.1, false",
    "http://[::1]:8200, false",
    "HTTP://id.example.org, true",
    "http://192.0.2.1, true",
    "http://0.0.0.0, true",
    "http://127.0.0.1.example.org, true",
    "http://localhost@example.org, true",
    "http://id.localhost, true",
    "http:/path, true"
  })
  void plainHttpStaysOnlyAtLoopback(URI url, boolean clear) {
    assertEquals(clear, Loopback.isLeftInTheClear(url));
  }

  @ParameterizedTest
  @CsvSource({
    "https://a.example, https://b.example, true",
    "https://a.example, http://b.example, false",
    "https://a.example, http://localhost, false",
    "http://localhost, http://127.0.0.1:1, true",
    "http://localhost, http://b.example, false",
    "http://a.example, http://b.example, true",
    "http://a.example, ftp://b.example, false"
  })
  void serviceLeadsToNothingWeakerThanItself(URI service, URI other, boolean allowed) {
    assertEquals(allowed, Loopback.mayLeadTo(service, other));
  }
}
