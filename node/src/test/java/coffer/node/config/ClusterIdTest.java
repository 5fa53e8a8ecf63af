package coffer.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class ClusterIdTest {
  @Test
  void idEncodesPublicAccessDefault() {
    var id = ClusterId.generate();
    assertEquals(32, id.length());
    assertTrue(ClusterId.blocksPublicAccess(id));
    assertFalse(ClusterId.blocksPublicAccess("0123456789abcdef0123456789abcdef"));
    assertFalse(ClusterId.blocksPublicAccess("short"));
  }

  @Test
  void onlyNewIdsHaveStrictDefaults() {
    var ofCommit3bcc319 = "0123456789abcdef01234567b89cb448";

    assertTrue(ClusterId.hasStrictDefaults(ClusterId.generate()));
    assertTrue(ClusterId.blocksPublicAccess(ofCommit3bcc319));
    assertFalse(ClusterId.hasStrictDefaults(ofCommit3bcc319));
    assertFalse(ClusterId.hasStrictDefaults("0123456789abcdef0123456789abcdef"));
    assertFalse(ClusterId.hasStrictDefaults("short"));
  }

  @Test
  void partsRequireDecryptOnlyInNewStores() {
    var ofRelease030 = "0123456789abcdef42d3119ee92b2094";

    assertTrue(ClusterId.partsRequireDecrypt(ClusterId.generate()));
    assertTrue(ClusterId.hasStrictDefaults(ofRelease030));
    assertFalse(ClusterId.partsRequireDecrypt(ofRelease030));
  }
}
