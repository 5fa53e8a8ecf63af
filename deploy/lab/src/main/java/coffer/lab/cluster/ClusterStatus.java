package coffer.lab.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The status of a cluster, as reported by a node's {@code GET /-/status}.
 *
 * @param underReplicated number of blobs with too few replicas
 */
public record ClusterStatus(
    List<Node> nodes, List<Group> groups, boolean healthy, long underReplicated) {

  /**
   * @param url of its S3 port
   * @param scrubbedAt start of the last completed scrub, in ms since 1970; 0 for none
   */
  public record Node(String id, String zone, String url, boolean alive, long scrubbedAt) {}

  /**
   * @param leader id of the leader; empty if there is none
   * @param voters ids of nodes
   */
  public record Group(String name, Optional<String> leader, List<String> voters) {}

  /**
   * @throws IOException if the node does not answer with a status
   */
  public static ClusterStatus of(URI endpoint) throws IOException {
    var answer = MonitoringPage.STATUS.read(endpoint);
    try {
      return parse(answer);
    } catch (RuntimeException malformed) {
      throw new IOException("not a status: " + answer, malformed);
    }
  }

  static ClusterStatus parse(String json) {
    JsonNode root;
    try {
      root = LabJson.MAPPER.readTree(json);
    } catch (JsonProcessingException malformed) {
      throw new IllegalArgumentException(malformed);
    }
    var nodes = new ArrayList<Node>();
    for (var node : member(root, "nodes")) {
      nodes.add(
          new Node(
              text(node, "id"),
              text(node, "zone"),
              text(node, "url"),
              member(node, "alive").asBoolean(),
              member(node, "scrubbedAt").asLong()));
    }
    var groups = new ArrayList<Group>();
    for (var group : member(root, "groups")) {
      var leader = Optional.of(text(group, "leader")).filter(id -> !id.isEmpty());
      var voters = group.path("voters").valueStream().map(JsonNode::asText).toList();
      groups.add(new Group(text(group, "name"), leader, voters));
    }
    return new ClusterStatus(
        List.copyOf(nodes),
        List.copyOf(groups),
        member(root, "healthy").asBoolean(),
        member(root, "underReplicated").asLong());
  }

  private static JsonNode member(JsonNode object, String name) {
    var found = object.get(name);
    if (found == null) {
      throw new IllegalArgumentException("no " + name);
    }
    return found;
  }

  private static String text(JsonNode object, String name) {
    var found = object.path(name);
    return found.isTextual() ? found.textValue() : "";
  }

  /** Whether the node reports that it is ready. */
  static boolean ready(URI endpoint) {
    try {
      return MonitoringPage.READY.isOk(endpoint);
    } catch (IOException not) {
      return false;
    }
  }
}
