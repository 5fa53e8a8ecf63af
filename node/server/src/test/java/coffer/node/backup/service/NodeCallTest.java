package coffer.node.backup.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The calls as a command of release 0.5.0 makes them, and the answers that it needs. */
final class NodeCallTest {
  @Test
  void descriptionNamesTheCallsThatRelease050AsksFor() throws IOException {
    var about =
        new NodeCall.Description(
            "c",
            "n",
            "z",
            List.of(),
            true,
            false,
            "key",
            Map.of(),
            List.of(),
            false,
            "1 copy",
            Map.of(),
            List.of(),
            true,
            KeyCustody.ON_MACHINE);
    var json = NodeCall.JSON.writeValueAsString(about);
    for (var flag : List.of("restoresObjects", "findsBlobs", "checksIndex")) {
      assertTrue(NodeCall.JSON.readTree(json).path(flag).asBoolean(), flag);
    }
    assertEquals(about, NodeCall.JSON.readValue(json, NodeCall.Description.class));
  }

  @Test
  void questionOfRelease050BeforeARestoreIsUnderstood() throws IOException {
    var json = "{\"t\":\"RequireObjectRestore\",\"here\":false}";
    assertEquals(
        new NodeCall.RequireObjectRestore(), NodeCall.JSON.readValue(json, NodeCall.class));
  }
}
