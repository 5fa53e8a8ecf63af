package coffer.lab.junit;

import coffer.lab.Lab;
import coffer.lab.cluster.Topology;
import coffer.lab.fault.FaultSyntax;
import coffer.lab.fault.InjectedFault;
import coffer.lab.fault.Injection;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A lab in another process, reached through its control API. */
final class RemoteLab implements Lab {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Healing may take two minutes. */
  private static final Duration ANSWER_MAX = Duration.ofMinutes(3);

  private final Topology topology;
  private final JsonNode description;
  private final HttpClient client =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();

  /**
   * @param description the line that {@code coffer lab up --attached} prints
   */
  RemoteLab(Topology topology, String description) throws IOException {
    this.topology = topology;
    this.description = JSON.readTree(description);
  }

  @Override
  public Topology topology() {
    return topology;
  }

  @Override
  public URI endpoint() {
    return URI.create(description.required("endpoint").asText());
  }

  @Override
  public List<Zone> zones() {
    var endpoints = description.required("zones");
    var zones = new ArrayList<Zone>();
    endpoints
        .fieldNames()
        .forEachRemaining(id -> zones.add(new Zone(id, URI.create(endpoints.path(id).asText()))));
    return List.copyOf(zones);
  }

  @Override
  public Credentials credentials() {
    return new Credentials(
        description.required("accessKeyId").asText(),
        description.required("secretAccessKey").asText());
  }

  @Override
  public String region() {
    return description.required("region").asText();
  }

  @Override
  public InjectedFault inject(Injection injection) throws IOException {
    return inject(injection.toString());
  }

  @Override
  public InjectedFault inject(String fault) throws IOException {
    return injected(send("POST", "faults", fault));
  }

  @Override
  public List<InjectedFault> faults() {
    var faults = new ArrayList<InjectedFault>();
    sendUnchecked("GET", "faults").forEach(fault -> faults.add(injected(fault)));
    return List.copyOf(faults);
  }

  private InjectedFault injected(JsonNode fault) {
    return new InjectedFault(
        fault.required("number").asInt(),
        new FaultSyntax(topology, zones().stream().map(Zone::name).toList())
            .parse(fault.required("fault").asText()),
        Instant.parse(fault.required("began").asText()),
        Optional.empty());
  }

  @Override
  public void end(int number) throws IOException {
    send("DELETE", "faults/" + number, "");
  }

  @Override
  public void heal() throws IOException {
    send("DELETE", "faults", "");
  }

  @Override
  public void seed(long seed) {
    sendUnchecked("POST", "report?seed=" + seed);
  }

  @Override
  public void reset() throws IOException {
    send("POST", "reset", "");
  }

  @Override
  public void advance(Duration time) throws IOException {
    send("POST", "clock?advance=" + time.toMillis() + "ms", "");
  }

  @Override
  public Instant now() {
    return Instant.parse(sendUnchecked("GET", "clock").required("now").asText());
  }

  private JsonNode sendUnchecked(String method, String page) {
    try {
      return send(method, page, "");
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private JsonNode send(String method, String page, String body) throws IOException {
    var request =
        HttpRequest.newBuilder(endpoint().resolve("/-/lab/" + page))
            .method(method, BodyPublishers.ofString(body))
            .timeout(ANSWER_MAX)
            .build();
    try {
      var answer = client.send(request, BodyHandlers.ofString());
      return switch (answer.statusCode()) {
        case 200 -> JSON.readTree(answer.body());
        case 400 -> throw new IllegalArgumentException(answer.body().strip());
        default -> throw new IOException(answer.body().strip());
      };
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", stopped);
    }
  }
}
