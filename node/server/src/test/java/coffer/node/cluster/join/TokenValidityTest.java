package coffer.node.cluster.join;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.config.NodeConfiguration;
import coffer.node.config.NodeOptions;
import coffer.node.start.ClusterFolder;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TokenValidityTest {
  private final Clock clock = Clock.fixed(Instant.now(), ZoneOffset.UTC);

  private long secondsLeft(String token) {
    return JoinToken.expirySeconds(JoinToken.parse(token).proof())
        - clock.instant().getEpochSecond();
  }

  @Test
  void tokenLastsAnHourUnlessTheOperatorAsksForAnotherTime(@TempDir Path data) {
    var options = NodeOptions.ofFirstNode(data, "zone1-az1", "127.0.0.1", 7350);
    var settings = NodeConfiguration.of(options, Map.of());
    assertEquals(3600, secondsLeft(ClusterFolder.init(settings, clock).token()));
    assertEquals(3600, secondsLeft(ClusterFolder.token(settings, clock).token()));
    assertEquals(
        60, secondsLeft(ClusterFolder.token(settings, Duration.ofMinutes(1), clock).token()));
  }
}
