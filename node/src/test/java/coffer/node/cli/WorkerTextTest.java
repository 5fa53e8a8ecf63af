package coffer.node.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.admin.WorkerRoutes;
import coffer.worker.WorkerStatus;
import coffer.worker.WorkerStatus.State;
import java.util.List;
import org.junit.jupiter.api.Test;

final class WorkerTextTest {
  @Test
  void timesAreRelativeToTheClockOfTheNode() {
    var workers =
        List.of(
            new WorkerStatus("census", State.IDLE, null, null, null, 0, null, null),
            new WorkerStatus(
                "lifecycle", State.RETRYING, 0L, 128_000L, "bucket a", 3, "no leader", 118_000L));
    assertEquals(
        """
        WORKER     STATE     LAST RUN   NEXT RUN  POSITION  ERRORS  LAST ERROR
        census     idle      -          -         -         0       -
        lifecycle  retrying  2 min ago  in 8 s    bucket a  3       2 s ago: no leader
        """,
        WorkerText.of(new WorkerRoutes.Listing(120_000, workers)));
  }
}
