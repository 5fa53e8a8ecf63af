package coffer.rig.workload;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class CallRecorderTest {
  @Test
  void errorInTheBodyOfASuccessLeavesTheOutcomeUnknown() {
    assertFalse(CallRecorder.provesNoEffect(200));
    assertFalse(CallRecorder.provesNoEffect(503));
    assertTrue(CallRecorder.provesNoEffect(403));
  }
}
