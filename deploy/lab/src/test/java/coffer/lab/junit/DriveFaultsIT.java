package coffer.lab.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.lab.Lab;
import coffer.lab.cluster.ClusterUnderTest;
import coffer.lab.cluster.MonitoringPage;
import coffer.lab.cluster.RootClient;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The faults of drives reach a node, and do not reach its clients. */
@CofferLab(zones = 1, nodes = 1, drives = 4, strict = true)
@Order(2)
@Timeout(300)
final class DriveFaultsIT {
  private static final String BODY = "x".repeat(3 << 20);

  @Test
  void nodeHasTheModeOfTheAnnotation(Lab lab) throws Exception {
    assertTrue(MonitoringPage.STATUS.read(lab.endpoint()).contains("\"STRICT_MODE\""));
  }

  @Test
  void firstScreenOfTheTraceNamesASlowDrive(Lab lab) throws Exception {
    var client = client(lab);
    client.s3("PUT", "/drives", "");
    lab.inject("drive-slow z1n1d3 300ms");
    try (var trace = new RunningTrace(lab, "--min-duration", "250ms")) {
      // Each object has a piece on most drives.
      for (int number = 0; number < 6; number++) {
        assertEquals(200, client.s3("PUT", "/drives/slow", BODY).status());
        assertTrue(BODY.equals(client.s3("GET", "/drives/slow", "").body()));
      }
      assertTrue(trace.await("slowest: drive ", "/z1n1d3/") <= RunningTrace.SCREEN_LINES);
    }
    try (var later = new RunningTrace(lab)) {
      later.await("Slow in the last minute: drive ", "/z1n1d3/");
    }
  }

  private static RootClient client(Lab lab) {
    var root = lab.credentials();
    return new RootClient(
        List.of(lab.endpoint()),
        new ClusterUnderTest.Credentials(root.accessKeyId(), root.secretAccessKey()));
  }

  @ParameterizedTest
  @CsvSource({"drive-gone, empty", "drive-full, full", "drive-lost, empty"})
  void nodeReportsTheDriveAndServes(String fault, String state, Lab lab) throws Exception {
    var client = client(lab);
    client.s3("PUT", "/drives", "");
    assertEquals(200, client.s3("PUT", "/drives/" + fault, BODY).status());

    lab.inject(fault + " z1n1d3");
    while (!MonitoringPage.STATUS.read(lab.endpoint()).contains('"' + state + '"')) {
      Thread.sleep(100);
    }
    assertTrue(BODY.equals(client.s3("GET", "/drives/" + fault, "").body()));
    assertEquals(200, client.s3("PUT", "/drives/meanwhile", BODY).status());
  }
}
