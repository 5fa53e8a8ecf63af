package coffer.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.policy.Principal;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AuditEventTest {
  @Test
  void claimedKeyIsAResourceAndNotTheCaller() {
    var line =
        """
        {"eventTime": "2026-01-01T00:00:00Z", "recipientAccountId": "111111111111",
         "userIdentity": {"type": "AWSAccount", "accountId": "%s"},
         "additionalEventData": {"claimedAccessKeyId": "AKID"}}
        """
            .formatted(Principal.ANONYMOUS.account());
    var event = AuditEvent.parse(line.getBytes(UTF_8)).orElseThrow();
    assertEquals("111111111111", event.account());
    assertEquals("", event.accessKeyId() + event.username());
    assertEquals(
        List.of(new AuditEvent.Resource("AWS::IAM::AccessKey", "AKID")), event.resources());
  }
}
