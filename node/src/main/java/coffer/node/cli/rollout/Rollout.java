package coffer.node.cli.rollout;

import coffer.outbound.Call;
import coffer.outbound.OutboundClient;
import coffer.stage.Reason;
import coffer.trust.Authorities;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Restarts the outdated pods of all zones, one at a time. Kubernetes would update the StatefulSets
 * of all zones at once, and knows nothing of the data that a node has yet to catch up on. It keeps
 * no state, so a later run continues an interrupted one.
 *
 * @param port the port for clients of each pod
 * @param log gets each restart, and each new reason to wait
 */
record Rollout(KubernetesApi api, List<String> statefulSets, int port, Consumer<String> log) {
  private static final Path ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");
  private static final int PORT = 9000;
  private static final Duration PAUSE = Duration.ofSeconds(5);
  private static final Duration PROBE_MAX = Duration.ofSeconds(30);
  private static final int PROBE_BYTES_MAX = 4096;

  /** The pauses of half an hour. */
  private static final int WAITS_MAX = 360;

  /** A node that has just turned ready must stay so for this many pauses. */
  private static final int SETTLING_PAUSES = 2;

  /** The wait between two looks at the pods. */
  interface Pause {
    void take() throws InterruptedException;
  }

  /**
   * @param arguments the names of the StatefulSets
   */
  public static void main(String[] arguments)
      throws IOException, CertificateException, InterruptedException {
    var api =
        new KubernetesApi(
            URI.create("https://kubernetes.default.svc"),
            Optional.of(Authorities.only(Files.readAllBytes(ACCOUNT.resolve("ca.crt")))),
            ACCOUNT.resolve("token"),
            Files.readString(ACCOUNT.resolve("namespace")).strip());
    var rollout = new Rollout(api, List.of(arguments), PORT, System.out::println);
    System.exit(rollout.run(() -> Thread.sleep(PAUSE), WAITS_MAX) ? 0 : 1);
  }

  /**
   * Returns whether all pods are up to date and ready.
   *
   * @param waitsMax the pauses without a restart after which it gives up
   */
  boolean run(Pause pause, int waitsMax) throws InterruptedException {
    var said = "";
    int settling = 0;
    for (int waits = 0; waits < waitsMax; waits++) {
      var reason = said;
      try {
        var step = Step.next(pods(), this::mayStop);
        if (step instanceof Step.Wait(var why)) {
          reason = why;
          settling = SETTLING_PAUSES;
        } else if (settling > 0) {
          settling--;
        } else if (step instanceof Step.Restart(var pod)) {
          api.evict(pod);
          log.accept("restarting " + pod.name());
          waits = 0;
        } else {
          log.accept("all pods are up to date and ready");
          return true;
        }
      } catch (IOException failed) {
        reason = Reason.of(failed);
      }
      if (!reason.equals(said)) {
        log.accept("waiting: " + reason);
        said = reason;
      }
      pause.take();
    }
    log.accept("the upgrade is not complete: " + said);
    return false;
  }

  private List<Pod> pods() throws IOException {
    var pods = new ArrayList<Pod>();
    for (var statefulSet : statefulSets) {
      pods.addAll(api.pods(statefulSet));
    }
    return pods;
  }

  /** A node answers this probe without TLS and credentials. Silence means no. */
  private boolean mayStop(Pod pod) {
    try {
      int status = probe(pod, "/-/restartable");
      // Release 0.5.0 has only this stricter probe, which it answers only on a port without TLS.
      return (status == 404 ? probe(pod, "/minio/health/cluster?maintenance=true") : status) == 200;
    } catch (IOException silent) {
      log.accept(pod.name() + " does not answer: " + Reason.of(silent));
      return false;
    }
  }

  private int probe(Pod pod, String path) throws IOException {
    var host = pod.address().contains(":") ? "[" + pod.address() + "]" : pod.address();
    var call =
        new Call(URI.create("http://" + host + ":" + port + path), Map.of(), null, PROBE_MAX);
    return OutboundClient.await(OutboundClient.once(call, PROBE_BYTES_MAX, Optional.empty()))
        .status();
  }
}
