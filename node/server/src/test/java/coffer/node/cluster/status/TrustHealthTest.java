package coffer.node.cluster.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.peer.PeerNode;
import coffer.node.peer.tls.AuthorityInfo;
import coffer.node.peer.tls.AuthorityState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests of the conditions of the certificate authority. */
final class TrustHealthTest {
  private static final AuthorityInfo FIRST =
      new AuthorityInfo("a", 1, "", 0, Duration.ofDays(3650).toMillis());

  @ParameterizedTest
  @CsvSource({
    "-1, AUTHORITY_INVALID",
    "0, ''",
    "3469, ''",
    "3470, AUTHORITY_EXPIRING",
    "3650, AUTHORITY_INVALID"
  })
  void expiryIsAnnouncedHalfAYearAhead(int day, String expected) {
    var now = Instant.EPOCH.plus(Duration.ofDays(day));
    assertEquals(expected, names(new TrustHealth(new AuthorityState(FIRST, null), Map.of(), now)));
  }

  @ParameterizedTest
  @CsvSource({"member, AUTHORITY_ROTATING HANDSHAKES_FAILING", "stranger, AUTHORITY_ROTATING"})
  void unfinishedRotationAndRefusedMembersAreShown(String refused, String expected) {
    var prepared = new AuthorityState(FIRST, new AuthorityInfo("b", 2, "ff", 0, FIRST.notAfter()));
    assertEquals(
        expected, names(new TrustHealth(prepared, Map.of(refused, "a cause"), Instant.EPOCH)));
  }

  private static String names(TrustHealth health) {
    return health
        .conditions(List.of(PeerNode.member("member", 1)))
        .map(HealthCondition::name)
        .collect(Collectors.joining(" "));
  }
}
