package coffer.rig.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class LoadFaultsTest {
  @Test
  void crowdMayGetSlowDownButNothingElseAndNotOnlyThat() {
    assertEquals(List.of(), LoadFaults.requestOffences(Map.of("ok", 1, "SlowDown", 900)));
    assertEquals(
        List.of("other errors than SlowDown: {500 InternalError=1}"),
        LoadFaults.requestOffences(Map.of("ok", 900, "500 InternalError", 1)));
    assertEquals(
        List.of("no request succeeded"), LoadFaults.requestOffences(Map.of("SlowDown", 9)));
  }
}
