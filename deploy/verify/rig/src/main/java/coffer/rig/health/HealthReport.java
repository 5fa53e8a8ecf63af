package coffer.rig.health;

import coffer.lab.cluster.MonitoringPage;
import coffer.lab.cluster.NodeId;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * What a node says at {@code /-/status} and {@code /-/ready}.
 *
 * @param asked in ns of the history's clock, like {@code answered}
 * @param alarms names of the conditions above {@code INFO}
 * @param silentNodes number of nodes that it lists as not alive
 * @param degraded number of blobs; empty if the node says that it does not know, like the next two
 */
record HealthReport(
    NodeId node,
    long asked,
    long answered,
    boolean ready,
    boolean healthy,
    List<String> alarms,
    long silentNodes,
    OptionalLong degraded,
    OptionalLong unavailable,
    OptionalLong lost) {

  private static final JsonMapper JSON = new JsonMapper();

  /** Asks a node; empty if it does not answer, for then it says nothing false. */
  static Optional<HealthReport> ask(NodeId node, URI endpoint, LongSupplier clock) {
    long asked = clock.getAsLong();
    try {
      boolean ready = MonitoringPage.READY.isOk(endpoint);
      var status = MonitoringPage.STATUS.read(endpoint);
      return Optional.of(parse(node, asked, clock.getAsLong(), ready, status));
    } catch (IOException silent) {
      return Optional.empty();
    }
  }

  /**
   * Reads a status.
   *
   * @throws IOException if it is not JSON
   */
  static HealthReport parse(NodeId node, long asked, long answered, boolean ready, String status)
      throws IOException {
    var root = JSON.readTree(status);
    var blobs = root.path("blobs");

    return new HealthReport(
        node,
        asked,
        answered,
        ready,
        root.path("healthy").asBoolean(),
        root.path("conditions")
            .valueStream()
            .filter(condition -> !condition.path("severity").asText().equals("INFO"))
            .map(condition -> condition.path("name").asText())
            .toList(),
        root.path("nodes").valueStream().filter(each -> !each.path("alive").asBoolean()).count(),
        count(blobs.path("degraded")),
        count(blobs.path("unavailable")),
        count(blobs.path("lost")));
  }

  private static OptionalLong count(JsonNode number) {
    return number.isNumber() ? OptionalLong.of(number.asLong()) : OptionalLong.empty();
  }

  /** Whether all three numbers of blobs are known. */
  boolean countsAreKnown() {
    return degraded.isPresent() && unavailable.isPresent() && lost.isPresent();
  }

  /** Whether it says for certain that fewer blobs than these lack a copy. */
  boolean countsFewerLacking(long blobs) {
    return countsAreKnown()
        && degraded.getAsLong() + unavailable.getAsLong() + lost.getAsLong() < blobs;
  }

  /** Whether it says for certain that fewer blobs than these cannot be read. */
  boolean countsFewerUnreadable(long blobs) {
    return unavailable.isPresent()
        && lost.isPresent()
        && unavailable.getAsLong() + lost.getAsLong() < blobs;
  }

  @Override
  public String toString() {
    return "%s at %.1f s: %s, %s %s, %d nodes silent, blobs degraded %s, unavailable %s, lost %s"
        .formatted(
            node,
            asked / 1e9,
            ready ? "ready" : "not ready",
            healthy ? "healthy" : "not healthy",
            alarms,
            silentNodes,
            text(degraded),
            text(unavailable),
            text(lost));
  }

  private static String text(OptionalLong count) {
    return count.isPresent() ? Long.toString(count.getAsLong()) : "unknown";
  }
}
