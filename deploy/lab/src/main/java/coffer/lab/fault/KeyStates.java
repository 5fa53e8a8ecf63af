package coffer.lab.fault;

import coffer.lab.cluster.LabJson;
import coffer.lab.cluster.NodeNetwork.Undo;
import coffer.lab.cluster.RootClient;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;

/** The states of KMS keys, which faults change by the operations that administrators use. */
record KeyStates(RootClient client) {

  /** The shortest that KMS allows. */
  private static final int WINDOW_DAYS = 7;

  /** Disables a key, and enables it at the end if it was enabled. */
  Undo disable(String key) throws IOException {
    var id = enabled(key);
    call("DisableKey", of(id));
    return () -> call("EnableKey", of(id));
  }

  /** Schedules the deletion of a key, and cancels it at the end. */
  Undo scheduleDeletion(String key) throws IOException {
    var id = enabled(key);
    call("ScheduleKeyDeletion", of(id).put("PendingWindowInDays", WINDOW_DAYS));
    return () -> {
      call("CancelKeyDeletion", of(id));
      call("EnableKey", of(id));
    };
  }

  private String enabled(String key) throws IOException {
    var metadata = call("DescribeKey", of(key)).path("KeyMetadata");
    var state = metadata.path("KeyState").asText();
    if (!state.equals("Enabled")) {
      throw new IOException("the key " + key + " is not enabled: its state is " + state);
    }
    return metadata.path("KeyId").asText();
  }

  private static ObjectNode of(String key) {
    return LabJson.MAPPER.createObjectNode().put("KeyId", key);
  }

  private JsonNode call(String operation, ObjectNode body) throws IOException {
    var answer = client.kms(operation, body.toString());
    var json = LabJson.MAPPER.readTree(answer.body());
    if (answer.failed()) {
      throw new IOException(
          operation + ": " + json.path("__type").asText() + ": " + json.path("message").asText());
    }
    return json;
  }
}
