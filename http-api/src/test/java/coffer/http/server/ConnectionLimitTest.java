package coffer.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class ConnectionLimitTest {
  private static final long MIB = 1L << 20;

  @Test
  void stalledConnectionsExhaustNoMemory() {
    assertEquals(1_024, ConnectionLimit.of(512 * MIB));
    assertEquals(ConnectionLimit.CONNECTIONS_MAX, ConnectionLimit.of(8_192 * MIB));
    assertEquals(1, ConnectionLimit.of(MIB / 4));
  }

  @Test
  void determinesLimitsOfThisProcess() {
    int limit = ConnectionLimit.ofThisProcess();
    assertTrue(limit > 1 && limit <= Runtime.getRuntime().maxMemory() * 2 / MIB, limit + "");
  }
}
