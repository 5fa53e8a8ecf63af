package coffer.node.cli.rollout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.cli.rollout.Pod.State;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rollouts against one server that plays Kubernetes and the probes of all nodes. */
final class RolloutTest {
  private static final List<String> ALL = List.of("a-0", "b-0", "c-0");

  private final Map<String, State> states = new ConcurrentHashMap<>();
  private final Map<String, String> revisions = new ConcurrentHashMap<>();
  private final List<String> evicted = new CopyOnWriteArrayList<>();
  private final List<String> log = new ArrayList<>();
  private volatile String revision = "new";
  private volatile int observedGeneration = 2;
  private volatile int probeStatus = 200;
  private volatile int evictionStatus = 201;
  private volatile long mostAway;
  private volatile boolean earlierRelease;
  private boolean newPodsStart = true;

  @TempDir private Path folder;

  @Test
  void podsRestartOneAtATimeAndOnlyOnce() throws Exception {
    assertTrue(roll("a", "b", "c"));
    assertEquals(ALL, evicted);
    assertEquals(1, mostAway);
    assertTrue(roll("a", "b", "c"));
    assertEquals(ALL, evicted);
  }

  @Test
  void changeThatBreaksAPodReachesNoOtherAndTheNextOneMendsIt() throws Exception {
    newPodsStart = false;
    assertFalse(roll("a", "b", "c"));
    assertEquals("the upgrade is not complete: not ready: a-0", log.getLast());
    revision = "mended";
    newPodsStart = true;
    assertTrue(roll("a", "b", "c"));
    assertEquals(List.of("a-0", "a-0", "b-0", "c-0"), evicted);
    assertEquals(1, mostAway);
  }

  @Test
  void nodeThatTheStoreNeedsKeepsRunningUnlessWaitingCannotHelp() throws Exception {
    probeStatus = 412;
    assertFalse(roll("a", "b", "c"));
    assertEquals(List.of(), evicted);
    assertTrue(roll("a"));
    assertEquals(List.of("a-0"), evicted);
  }

  @Test
  void nodeOfAnEarlierReleaseIsAskedInItsOwnWay() throws Exception {
    earlierRelease = true;
    probeStatus = 412;
    assertFalse(roll("a", "b", "c"));
    probeStatus = 200;
    assertTrue(roll("a", "b", "c"));
    assertEquals(ALL, evicted);
  }

  @Test
  void unreadyPodGoesFirstButNotWhileAnotherIsUnready() throws Exception {
    states.putAll(Map.of("b-0", State.UNREADY, "c-0", State.UNREADY));
    assertFalse(roll("a", "b", "c"));
    assertEquals(List.of(), evicted);
    states.put("b-0", State.READY);
    assertTrue(roll("a", "b", "c"));
    assertEquals(List.of("c-0", "a-0", "b-0"), evicted);
  }

  @Test
  void statusFromBeforeTheUpgradeIsNoSuccess() throws Exception {
    revision = "old";
    observedGeneration = 1;
    assertFalse(roll("a", "b", "c"));
  }

  @Test
  void refusedEvictionIsReported() throws Exception {
    evictionStatus = 429;
    assertFalse(roll("a", "b", "c"));
    assertTrue(log.getLast().endsWith("Kubernetes answers 429 for a-0: no budget"), log::toString);
  }

  private boolean roll(String... statefulSets) throws Exception {
    var server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.createContext("/", this::answer);
    server.start();
    try {
      int port = server.getAddress().getPort();
      var token = Files.writeString(folder.resolve("token"), "secret\n");
      var api =
          new KubernetesApi(
              URI.create("http://127.0.0.1:" + port), Optional.empty(), token, "store");
      return new Rollout(api, List.of(statefulSets), port, log::add).run(this::passTime, 8);
    } finally {
      server.stop(0);
    }
  }

  /** Each evicted pod comes one step closer to being ready. */
  private void passTime() {
    for (var pod : evicted.stream().distinct().toList()) {
      states.compute(
          pod,
          (_, state) ->
              switch (state) {
                case ABSENT -> State.STOPPED;
                case STOPPED ->
                    newPodsStart && revisions.get(pod).equals(revision)
                        ? State.UNREADY
                        : State.STOPPED;
                case UNREADY, READY -> State.READY;
              });
    }
  }

  private void answer(HttpExchange call) throws IOException {
    var path = call.getRequestURI().getPath();
    var name = path.replaceFirst("^/(api|apis/apps)/v1/namespaces/store/\\w+/([^/]+).*", "$2");
    if (path.equals("/-/restartable")) {
      send(call, earlierRelease ? 404 : probeStatus, "ok");
    } else if (path.equals("/minio/health/cluster")) {
      send(
          call,
          call.getRequestURI().getQuery().contains("maintenance=true") ? probeStatus : 200,
          "ok");
    } else if (!"Bearer secret".equals(call.getRequestHeaders().getFirst("Authorization"))) {
      send(call, 401, "{}");
    } else if (path.contains("/statefulsets/")) {
      var set =
          """
          {"metadata": {"generation": 2}, "spec": {"replicas": 1},
           "status": {"observedGeneration": %d, "updateRevision": "%s"}}
          """
              .formatted(observedGeneration, revision);
      send(call, 200, set);
    } else if (path.endsWith("/eviction")) {
      var body = new String(call.getRequestBody().readAllBytes(), UTF_8);
      if (evictionStatus == 201 && body.contains("{\"uid\":\"uid-" + name + "\"}")) {
        evicted.add(name);
        states.put(name, State.ABSENT);
        revisions.put(name, revision);
        mostAway =
            Math.max(
                mostAway, states.values().stream().filter(state -> state != State.READY).count());
      }
      send(call, evictionStatus, "{\"message\": \"no budget\"}");
    } else {
      send(call, 200, pod(name, states.getOrDefault(name, State.READY)));
    }
  }

  /** A pod that is being deleted still says that it is ready. */
  private String pod(String name, State state) {
    return """
    {"metadata": {"uid": "uid-%s", "deletionTimestamp": %s, "labels": {"controller-revision-hash": "%s"}},
     "status": {"podIP": "127.0.0.1", "conditions": [{"type": "Ready", "status": "%s"}],
       "containerStatuses": [{"name": "mesh", "started": true}, {"name": "coffer", "started": %b}]}}
    """
        .formatted(
            name,
            state == State.ABSENT ? "\"2027-01-01T00:00:00Z\"" : "null",
            revisions.getOrDefault(name, "old"),
            state == State.READY || state == State.ABSENT ? "True" : "False",
            state != State.STOPPED);
  }

  private static void send(HttpExchange call, int status, String body) throws IOException {
    try (call) {
      var bytes = body.getBytes(UTF_8);
      call.sendResponseHeaders(status, bytes.length);
      call.getResponseBody().write(bytes);
    }
  }
}
