package coffer.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.http.Monitoring.OpenTo;
import coffer.http.wire.Entity;
import coffer.http.wire.Headers;
import coffer.http.wire.Query;
import coffer.http.wire.S3Request;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MonitoringTest {
  @ParameterizedTest
  @CsvSource({
    "THIS_MACHINE, 127.0.0.1, false",
    "THIS_MACHINE, 0:0:0:0:0:0:0:1, false",
    "THIS_MACHINE, 192.0.2.7, true",
    "THIS_MACHINE, unknown, true",
    "NOBODY, 127.0.0.1, true",
    "EVERYBODY, 192.0.2.7, false"
  })
  void addressDecidesWhoAuthenticates(OpenTo openTo, String address, boolean required) {
    var request =
        new S3Request(
            "GET",
            "/-/status",
            "",
            new Query(List.of()),
            Headers.of(Map.of("Host", "localhost")),
            Optional.empty(),
            Optional.empty(),
            OptionalLong.empty(),
            Entity.Whole.EMPTY,
            address,
            true,
            "");
    var monitoring =
        new Monitoring(openTo, Optional.empty(), _ -> CompletableFuture.completedFuture(true));
    assertEquals(required, monitoring.requiresAuthentication(request));
  }
}
