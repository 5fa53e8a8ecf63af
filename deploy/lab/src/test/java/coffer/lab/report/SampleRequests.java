package coffer.lab.report;

import coffer.lab.gateway.Change;
import coffer.lab.gateway.CustomerKey;
import coffer.lab.gateway.RequestRecord;
import coffer.lab.gateway.S3Call;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Requests of an application, made by hand. */
final class SampleRequests {
  static final Instant BEGIN = Instant.parse("2026-01-01T12:00:00Z");

  private SampleRequests() {}

  /**
   * @param at begin in ms
   * @param status 0 for no answer
   */
  static RequestRecord request(
      String operation, String key, int attempt, long at, long latency, int status, String fault) {
    var error = status == 0 ? RequestRecord.RESET : status >= 400 ? "SlowDown" : "";
    var call = new S3Call(operation, "photos", key);
    return new RequestRecord(
        BEGIN.plusMillis(at),
        Duration.ofMillis(latency),
        "zone1-az1",
        call,
        "id of " + key,
        attempt,
        3,
        status,
        error,
        status == 200 ? "\"etag\"" : "",
        0,
        0,
        fault.isEmpty() ? List.of() : List.of(fault),
        "aws-sdk-java/2.57.8 ua/2.1",
        Change.of(call),
        CustomerKey.NONE);
  }
}
