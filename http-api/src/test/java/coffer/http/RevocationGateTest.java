package coffer.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import coffer.http.fakes.Samples;
import coffer.http.iam.SignOnEndpoint;
import coffer.http.wire.S3Response;
import coffer.metrics.Metrics;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class RevocationGateTest {
  private static final Map<String, String> SIGNED = Map.of("authorization", "AWS4-HMAC-SHA256 x");

  private final CompletableFuture<Boolean> caughtUp = new CompletableFuture<>();
  private final RevocationGate gate =
      new RevocationGate(
          _ -> CompletableFuture.completedStage(S3Response.empty(200)),
          () -> Optional.of(caughtUp),
          new Metrics(),
          Clock.systemUTC(),
          Runnable::run);

  private CompletableFuture<Integer> status(
      String method, String target, Map<String, String> headers) {
    return gate.handle(Samples.request(method, target, headers))
        .thenApply(S3Response::status)
        .toCompletableFuture();
  }

  @Test
  void requestWaitsUntilTheNodeHasCaughtUp() {
    var waiting = status("PUT", "/bucket/key", SIGNED);
    assertFalse(waiting.isDone());
    caughtUp.complete(true);
    assertEquals(200, waiting.resultNow());
  }

  @Test
  void outdatedNodeRefusesEveryApiButAnswersProbes() {
    caughtUp.complete(false);
    for (var target : List.of("/bucket/key", "/", "/-/admin/v1/status", "/-/status")) {
      assertEquals(503, status("GET", target, SIGNED).resultNow(), target);
    }
    for (var target :
        List.of("/bucket", "/?Action=AssumeRoleWithWebIdentity", SignOnEndpoint.PATH)) {
      assertEquals(503, status("POST", target, Map.of()).resultNow(), target);
    }
    for (var call : List.of("TrentService.Decrypt", "AmazonSQS.ReceiveMessage")) {
      assertEquals(503, status("POST", "/", Map.of("x-amz-target", call)).resultNow(), call);
    }
    for (var target : List.of("/-/live", "/-/status", "/minio/health/live")) {
      assertEquals(200, status("GET", target, Map.of()).resultNow(), target);
    }
  }
}
