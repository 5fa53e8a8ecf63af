package coffer.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class ClusterIdTest {
  @Test
  void idTellsWhetherTheClusterBeganWithLayouts() {
    var id = ClusterId.generate();
    var ofRelease030 = "0123456789abcdef42d3119ee92b2094";
    var ofCommit3bcc319 = "0123456789abcdef01234567b89cb448";

    assertEquals(32, id.length());
    assertTrue(ClusterId.isCodedFromBirth(id));
    assertTrue(ClusterId.isCodedFromBirth(ofRelease030));
    assertFalse(ClusterId.isCodedFromBirth(ofCommit3bcc319));
    assertFalse(ClusterId.isCodedFromBirth("0123456789abcdef0123456789abcdef"));
    assertFalse(ClusterId.isCodedFromBirth("short"));
  }
}
