package coffer.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.kms.key.KmsCallListener;
import coffer.policy.Principal;
import coffer.store.bucket.BucketKind;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class MetricsTest {
  @Test
  void rendersCountersHistogramsAndRegisteredValues() {
    var metrics = new Metrics();
    metrics.countRequest("GetObject", 200, Duration.ofMillis(1));
    metrics.countRequest("GetObject", 200, Duration.ofSeconds(60));
    metrics.countRequest("GetObject", 404, Duration.ofMillis(3));
    metrics.countBucketRequest(BucketKind.DIRECTORY, 200);
    metrics.countBucketRequest(BucketKind.DIRECTORY, 200);
    metrics.countBucketRequest(BucketKind.GENERAL_PURPOSE, 404);
    metrics.onCall(
        new KmsCallListener.Call(
            "Decrypt",
            Principal.root("000000000000"),
            Optional.empty(),
            true,
            Optional.of("DisabledException"),
            Map.of(),
            KmsCallListener.Origin.S3));
    metrics.counter("coffer_damaged_total", "Damaged rows.", () -> 70_000_000);
    metrics.gauge("coffer_ahead_seconds", "The clock's lead.", () -> -2);
    metrics.gauge("coffer_leader", "Whether it leads.", "group", () -> Map.of("1", 1L, "0", 0L));
    assertEquals(
        """
        # HELP coffer_ahead_seconds The clock's lead.
        # TYPE coffer_ahead_seconds gauge
        coffer_ahead_seconds -2
        # HELP coffer_bucket_requests_total Requests to buckets, by bucket type and status.
        # TYPE coffer_bucket_requests_total counter
        coffer_bucket_requests_total{kind="directory",status="200"} 2
        coffer_bucket_requests_total{kind="general-purpose",status="404"} 1
        # HELP coffer_damaged_total Damaged rows.
        # TYPE coffer_damaged_total counter
        coffer_damaged_total 70000000
        # HELP coffer_kms_calls_total Calls to the key service.
        # TYPE coffer_kms_calls_total counter
        coffer_kms_calls_total{by="s3",operation="Decrypt",result="DisabledException"} 1
        # HELP coffer_leader Whether it leads.
        # TYPE coffer_leader gauge
        coffer_leader{group="0"} 0
        coffer_leader{group="1"} 1
        # HELP coffer_request_seconds Request latency, until the response status is known.
        # TYPE coffer_request_seconds histogram
        coffer_request_seconds_bucket{operation="GetObject",le="0.001"} 1
        coffer_request_seconds_bucket{operation="GetObject",le="0.0025"} 1
        coffer_request_seconds_bucket{operation="GetObject",le="0.005"} 2
        coffer_request_seconds_bucket{operation="GetObject",le="0.01"} 2
        coffer_request_seconds_bucket{operation="GetObject",le="0.025"} 2
        coffer_request_seconds_bucket{operation="GetObject",le="0.05"} 2
        coffer_request_seconds_bucket{operation="GetObject",le="0.1"} 2
        coffer_request_seconds_bucket{operation="GetObject",le="0.25"} 2
        coffer_request_seconds_bucket{operation="GetObject",le="0.5"} 2
        coffer_request_seconds_bucket{operation="GetObject",le="1.0"} 2
        coffer_request_seconds_bucket{operation="GetObject",le="2.5"} 2
        coffer_request_seconds_bucket{operation="GetObject",le="5.0"} 2
        coffer_request_seconds_bucket{operation="GetObject",le="10.0"} 2
        coffer_request_seconds_bucket{operation="GetObject",le="+Inf"} 3
        coffer_request_seconds_count{operation="GetObject"} 3
        coffer_request_seconds_sum{operation="GetObject"} 60.004
        # HELP coffer_requests_total Completed requests, by operation and status.
        # TYPE coffer_requests_total counter
        coffer_requests_total{operation="GetObject",status="200"} 2
        coffer_requests_total{operation="GetObject",status="404"} 1
        # HELP coffer_sessions Sessions of directory buckets that this node created and that are still valid.
        # TYPE coffer_sessions gauge
        coffer_sessions 0
        """,
        metrics.render());
  }
}
