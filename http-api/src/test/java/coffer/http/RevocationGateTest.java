package coffer.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import coffer.http.fakes.Samples;
import coffer.http.iam.SignOnEndpoint;
import coffer.http.wire.S3Response;
import coffer.metrics.Metrics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

final class RevocationGateTest {
  private static final Map<String, String> SIGNED = Map.of("authorization", "AWS4-HMAC-SHA256 x");

  private final CompletableFuture<Boolean> caughtUp = new CompletableFuture<>();
  private boolean confirmed = true;
  private boolean expired;
  private final CompletableFuture<Boolean> confirmation = new CompletableFuture<>();
  private final RevocationGate gate =
      new RevocationGate(
          _ -> CompletableFuture.completedStage(S3Response.empty(200)),
          new Keys(),
          new Metrics(),
          Runnable::run);

  private final class Keys implements RevocationGate.Keys {
    @Override
    public Optional<CompletionStage<Boolean>> catchingUp() {
      return Optional.of(caughtUp);
    }

    @Override
    public boolean confirmed() {
      return confirmed;
    }

    @Override
    public CompletionStage<Boolean> awaitConfirmation() {
      return confirmation;
    }

    @Override
    public boolean expired() {
      return expired;
    }
  }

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

  @Test
  void cutOffNodeRefusesKeyServicesAndLaterEverythingButProbes() {
    caughtUp.complete(true);
    confirmed = false;
    confirmation.complete(false);
    assertEquals(
        503, status("POST", "/", Map.of("x-amz-target", "TrentService.Decrypt")).resultNow());
    assertEquals(503, status("POST", "/", SIGNED).resultNow());
    assertEquals(
        503, status("GET", "/?Action=GetCallerIdentity&Version=2011-06-15", SIGNED).resultNow());
    assertEquals(503, status("POST", SignOnEndpoint.PATH, Map.of()).resultNow());
    for (var target : List.of("/bucket/key", "/bucket?session", "/-/admin/v1/status")) {
      expired = false;
      assertEquals(200, status("GET", target, SIGNED).resultNow(), target);
      expired = true;
      assertEquals(503, status("GET", target, SIGNED).resultNow(), target);
    }
    assertEquals(200, status("GET", "/-/live", Map.of()).resultNow());
    expired = false;
    assertEquals(
        200, status("POST", "/", Map.of("x-amz-target", "AmazonSQS.ReceiveMessage")).resultNow());
  }

  @Test
  void confirmationIsFollowedByTheWaitForChanges() {
    confirmed = false;
    var waiting = status("POST", "/", SIGNED);
    confirmation.complete(true);
    assertFalse(waiting.isDone());
    caughtUp.complete(true);
    assertEquals(200, waiting.resultNow());
  }
}
