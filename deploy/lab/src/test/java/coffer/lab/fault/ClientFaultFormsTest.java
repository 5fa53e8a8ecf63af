package coffer.lab.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import coffer.lab.cluster.Topology;
import coffer.lab.gateway.Effect;
import coffer.lab.gateway.RequestFilter;
import coffer.lab.gateway.ServiceError;
import coffer.lab.gateway.TrafficRule;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ClientFaultFormsTest {
  private final FaultSyntax syntax = new FaultSyntax(new Topology(3, 1));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "client-latency zone1-az1 200ms 50ms for 10s",
        "client-bandwidth all 1MiB/s",
        "client-loss zone1-az1 2%",
        "client-cut-off zone2-az1",
        "reset-before-answer 5%",
        "reset-in-body 2.5% of GetObject",
        "slow-down 20% of PutObject in photos/2026/ at zone1-az1 for 1m",
        "internal-error 1% in photos",
        "conflict 50% of PutObject",
        "error-in-200 100% of CopyObject",
        "slow-down next 3 of PutObject in photos for 1m",
        "kms-throttled next 1",
        "kms-throttled 20%",
        "sts-throttled 100% for 5s",
        "no-answer 100%",
        "session-refused all",
        "session-ends zone1-az1 10s"
      })
  void textsAreReadAndWritten(String text) {
    assertEquals(text, syntax.parse(text).toString());
  }

  @Test
  void filtersMayStandInAnyOrder() {
    var filter = new RequestFilter("zone1-az1", "PutObject", "photos", "2026/");
    var rule = new TrafficRule(filter, 0.2, new Effect.Answer(ServiceError.SLOW_DOWN));
    var fault = syntax.parse("slow-down 20% at zone1-az1 in photos/2026/ of PutObject").fault();
    assertEquals(
        new Fault.OfRequests("slow-down 20% of PutObject in photos/2026/ at zone1-az1", rule),
        fault);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "slow-down",
        "slow-down 0%",
        "conflict 5% of GetObject",
        "error-in-200 5% of PutObject",
        "slow-down 101%",
        "slow-down next",
        "slow-down next 0",
        "slow-down next 5%",
        "slow-down next 9999999999",
        "client-loss all next 3",
        "kms-throttled 5% in photos",
        "slow-down 5% of PutObjekt",
        "slow-down 5% on PutObject",
        "slow-down 5% of",
        "client-cut-off zone9-az1"
      })
  void mistakesAreRefused(String text) {
    assertThrows(IllegalArgumentException.class, () -> syntax.parse(text));
  }
}
