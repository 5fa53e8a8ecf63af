package coffer.node.cli.rollout;

import static java.nio.charset.StandardCharsets.UTF_8;

import coffer.node.cli.rollout.Pod.State;
import coffer.outbound.Call;
import coffer.outbound.OutboundClient;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The calls that a rollout makes to Kubernetes. They block.
 *
 * @param token the file of the service account's token, which Kubernetes renews
 */
record KubernetesApi(URI server, Optional<SSLContext> trust, Path token, String namespace) {
  private static final JsonMapper JSON = new JsonMapper();
  private static final Duration CALL_MAX = Duration.ofSeconds(30);
  private static final int ANSWER_BYTES_MAX = 4 << 20;

  /** Returns the pods that a StatefulSet should have. */
  List<Pod> pods(String statefulSet) throws IOException {
    var path = "/apis/apps/v1/namespaces/" + namespace + "/statefulsets/" + statefulSet;
    var set = accepted(statefulSet, call(path, null));
    var revision = set.at("/status/updateRevision").asText();
    // Until then, the status has the revision from before the upgrade.
    if (revision.isEmpty()
        || set.at("/status/observedGeneration").asLong()
            < set.at("/metadata/generation").asLong()) {
      throw new IOException("Kubernetes has not yet looked at the change of " + statefulSet);
    }
    var pods = new ArrayList<Pod>();
    for (int ordinal = 0; ordinal < set.at("/spec/replicas").asInt(); ordinal++) {
      var name = statefulSet + "-" + ordinal;
      var reply = call(pathOfPod(name), null);
      pods.add(
          reply.status() == 404 ? Pod.absent(name) : pod(name, accepted(name, reply), revision));
    }
    return pods;
  }

  private static Pod pod(String name, JsonNode pod, String revision) {
    if (pod.path("metadata").hasNonNull("deletionTimestamp")) {
      return Pod.absent(name);
    }
    // A sidecar, as of a service mesh, says nothing about the node.
    var state = State.STOPPED;
    for (var container : pod.at("/status/containerStatuses")) {
      if (container.path("name").asText().equals("coffer")
          && container.path("started").asBoolean()) {
        state = isReady(pod) ? State.READY : State.UNREADY;
      }
    }
    return new Pod(
        name,
        pod.at("/metadata/uid").asText(),
        pod.at("/status/podIP").asText(),
        state,
        !pod.at("/metadata/labels/controller-revision-hash").asText().equals(revision));
  }

  private static boolean isReady(JsonNode pod) {
    for (var condition : pod.at("/status/conditions")) {
      if (condition.path("type").asText().equals("Ready")) {
        return condition.path("status").asText().equals("True");
      }
    }
    return false;
  }

  /**
   * Has a pod replaced. Unlike a deletion, this is refused while the drain of a machine has used up
   * the disruption budget.
   */
  void evict(Pod pod) throws IOException {
    var eviction = JSON.createObjectNode().put("apiVersion", "policy/v1").put("kind", "Eviction");
    eviction.putObject("metadata").put("name", pod.name()).put("namespace", namespace);
    eviction.putObject("deleteOptions").putObject("preconditions").put("uid", pod.uid());
    var body = eviction.toString().getBytes(UTF_8);
    accepted(pod.name(), call(pathOfPod(pod.name()) + "/eviction", body));
  }

  private String pathOfPod(String name) {
    return "/api/v1/namespaces/" + namespace + "/pods/" + name;
  }

  private Call.Reply call(String path, byte @Nullable [] body) throws IOException {
    var headers =
        Map.of(
            "Authorization",
            "Bearer " + Files.readString(token).strip(),
            "Content-Type",
            "application/json");
    var call = new Call(server.resolve(path), headers, body, CALL_MAX);
    return OutboundClient.await(OutboundClient.once(call, ANSWER_BYTES_MAX, trust));
  }

  private static JsonNode accepted(String subject, Call.Reply reply) throws IOException {
    var answer = JSON.readTree(reply.body());
    if (reply.status() / 100 != 2) {
      throw new IOException(
          "Kubernetes answers %d for %s: %s"
              .formatted(reply.status(), subject, answer.path("message").asText()));
    }
    return answer;
  }
}
