package coffer.lab.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which requests the rules choose. */
final class TrafficTest {
  private static final Effect SLOW_DOWN = new Effect.Answer(ServiceError.SLOW_DOWN);

  private final Traffic traffic = new Traffic(0);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PUT /b/k%d HTTP/1.1",
        "PUT /b/k?uploadId=u&partNumber=%d HTTP/1.1",
        "GET /b?list-type=2&prefix=%d HTTP/1.1",
        "GET /b/k HTTP/1.1\r\nRange: bytes=%d-"
      })
  void aSeedChoosesTheSameRequestsInAnyOrder(String form) {
    var requests = IntStream.range(0, 1000).mapToObj(form::formatted).toList();
    var chosen = chosen(3, requests);
    assertEquals(chosen.reversed(), chosen(3, requests.reversed()));
    assertNotEquals(chosen, chosen(4, requests));
    assertTheShare(chosen);
  }

  @Test
  void eachRepetitionOfARequestHasItsOwnFate() {
    assertTheShare(chosen(3, Stream.generate(() -> "PUT /b/k HTTP/1.1").limit(1000).toList()));
  }

  @Test
  void keysThatDifferInEachRunAreChosenByTheirOrder() {
    assertEquals(chosen(3, withRandomKeys()), chosen(3, withRandomKeys()));
  }

  @Test
  void theThrottlingOfAServiceSparesTheOthers() {
    var signed =
        "POST / HTTP/1.1\r\nAuthorization: Credential=id/20260101/us-east-1/%s/aws4_request";
    var unsigned = "POST / HTTP/1.1\r\nContent-Type: application/x-www-form-urlencoded";
    var requests =
        List.of(signed.formatted("sts"), unsigned, signed.formatted("kms"), "GET / HTTP/1.1");
    var rule = TrafficRule.always(RequestFilter.ALL, new Effect.Throttled(Service.STS));
    try (var _ = traffic.apply("sts-throttled", rule)) {
      assertEquals(
          List.of(true, true, false, false),
          requests.stream().map(request -> on(request).decisive().isPresent()).toList());
    }
  }

  @Test
  void aRuleForTheNextRequestsCountsOnlyThoseThatItAffects() {
    var usedUp = new AtomicBoolean();
    var writes = TrafficRule.always(RequestFilter.ofOperation("PutObject"), SLOW_DOWN);
    var earlier = traffic.apply("earlier", writes);
    var next = traffic.apply("next 2", writes, 2);
    next.whenUsedUp(() -> usedUp.set(true));
    assertEquals(Optional.of(earlier), on("PUT /b/k HTTP/1.1").decisive());
    earlier.close();
    assertEquals(Optional.empty(), on("GET /b/k HTTP/1.1").decisive());
    // So it is with reset-in-body and a request that has no body.
    on("PUT /b/spared HTTP/1.1").ended();
    var affected = List.of(on("PUT /b/1 HTTP/1.1"), on("PUT /b/2 HTTP/1.1"));
    assertEquals(Optional.empty(), on("PUT /b/3 HTTP/1.1").decisive());
    for (var request : affected) {
      assertFalse(usedUp.get());
      assertEquals(Optional.of(next), request.decisive());
      request.touched();
      request.ended();
    }
    assertTrue(usedUp.get());
  }

  private static List<String> withRandomKeys() {
    return Stream.generate(() -> "PUT /b/" + UUID.randomUUID() + " HTTP/1.1").limit(100).toList();
  }

  private static void assertTheShare(List<Boolean> chosen) {
    long count = chosen.stream().filter(one -> one).count();
    assertTrue(count > 250 && count < 350, count + " of 1000 requests");
  }

  /** Returns for each request whether a rule for 30% of them has chosen it. */
  private List<Boolean> chosen(long seed, List<String> requests) {
    traffic.restart(seed);
    try (var _ = traffic.apply("", new TrafficRule(RequestFilter.ALL, 0.3, SLOW_DOWN))) {
      return requests.stream().map(request -> on(request).decisive().isPresent()).toList();
    }
  }

  private Interference on(String request) {
    var head = MessageHead.parse((request + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
    return traffic.on("zone1-az1", S3Call.of(head), head, Instant.EPOCH);
  }
}
