package coffer.simulation.cluster;

import coffer.admin.AdminApi;
import coffer.admin.AdminCaller;
import coffer.admin.AdminJson;
import coffer.admin.AdminRequest;
import coffer.admin.AdminRoute;
import coffer.node.admin.StatusRoutes;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.NodeOptions;
import coffer.node.index.IndexNode;
import coffer.node.start.NodeSupervisor;
import coffer.simulation.limit.Limit;
import coffer.simulation.limit.NodeLimits;
import coffer.simulation.machine.Device;
import coffer.simulation.machine.Host;
import coffer.simulation.scheduler.Scheduler;
import coffer.simulation.scheduler.SimulatedProcess;
import coffer.simulation.standin.ClientPort;
import coffer.simulation.standin.RatisPatches;
import coffer.simulation.standin.SimulatedPlatform;
import coffer.stage.Reason;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node on its host, under a service manager that starts it again whenever it ends by itself. */
public final class SimulatedNode {
  /** The first of the three ports between nodes. */
  public static final int PORT = 7350;

  public static final String ROOT_KEY_ID = "AKIASIMULATEDROOTKEY";
  public static final String ROOT_SECRET = "the-secret-of-simulated-clusters";

  private static final Map<String, String> ENVIRONMENT =
      Map.of(
          "COFFER_ROOT_ACCESS_KEY_ID",
          ROOT_KEY_ID,
          "COFFER_ROOT_SECRET_ACCESS_KEY",
          ROOT_SECRET,
          "COFFER_SIMULATED_ZONES",
          "true",
          "COFFER_SINGLE_NODE_ZONES",
          "true");
  private static final Logger LOG = LoggerFactory.getLogger(SimulatedNode.class);
  private static final Duration RESTART_PAUSE = Duration.ofSeconds(5);
  private static final Duration STOP_MAX = Duration.ofSeconds(90);
  private static final Duration ANSWER_MAX = Duration.ofSeconds(60);
  private static final AdminCaller OPERATOR = new AdminCaller(Map.of(), "local", "", "");

  private final Host host;
  private final String zone;
  private final Setup setup;
  private final Supplier<List<String>> joinOptions;
  private final NodeLimits limits;
  private final Consumer<SimulatedProcess> equip;
  private List<Device> configured;
  private boolean enabled;
  private String id = "";
  private String lastRefusal = "";

  SimulatedNode(
      Host host,
      String zone,
      Setup setup,
      Supplier<List<String>> joinOptions,
      Consumer<String> report,
      Consumer<SimulatedProcess> equip)
      throws IOException {
    this.equip = equip;
    this.host = host;
    this.zone = zone;
    this.setup = setup;
    this.joinOptions = joinOptions;
    limits = new NodeLimits(new HashMap<>(setup.shrinking().limits()), report);
    configured = host.devices();
    Files.writeString(host.folder().resolve("coffer.conf"), setup.configuration());
  }

  public NodeConfiguration configuration() {
    var options = new ArrayList<>(id.isEmpty() ? joinOptions.get() : List.of());
    options.addAll(List.of("--zone", zone, "--cluster-host", host.address()));
    options.addAll(List.of("--config", host.folder().resolve("coffer.conf").toString()));
    options.addAll(List.of("--host-folder", host.folder().resolve("state").toString()));
    for (var device : configured) {
      options.add(device == configured.getFirst() ? "--data" : "--drive");
      options.add(device.folder().toString());
    }
    return NodeConfiguration.of(NodeOptions.parsePlain(options).orElseThrow(), ENVIRONMENT);
  }

  /** Starts the node unless it runs, and does not wait for it. */
  public void start() {
    enabled = true;
    startIfEnabled();
  }

  /** Starts a node whose data folder has lost its identity, with all drives of its host. */
  public void startAsNewNode() {
    id = "";
    configured = host.devices();
    start();
  }

  private void startIfEnabled() {
    if (enabled && host.process().isEmpty()) {
      var process = host.newProcess();
      process.put(RatisPatches.LogLength.class, new RatisPatches.LogLength(setup.logEntries()));
      process.put(NodeLimits.class, limits);
      equip.accept(process);
      setup
          .shrinking()
          .periods()
          .forEach((period, length) -> process.replaceStatic(period.field().orElseThrow(), length));
      process.onDeath(
          () -> Scheduler.current().after(RESTART_PAUSE.toNanos(), this::startIfEnabled));
      process.spawn(() -> serve(process));
    }
  }

  private void serve(SimulatedProcess process) {
    try {
      var supervisor =
          new NodeSupervisor(configuration(), SimulatedPlatform.ofCurrentProcess(), this::exit);
      process.put(NodeSupervisor.class, supervisor);
      supervisor.start();
      id = process.get(IndexNode.class).view().self().nodeId();
      lastRefusal = "";
    } catch (RuntimeException refused) {
      lastRefusal = Reason.of(refused);
      LOG.warn("the start has failed", refused);
      process.kill();
    }
  }

  private void exit(NodeSupervisor.Cause cause, String reason) {
    if (cause == NodeSupervisor.Cause.FENCED) {
      LOG.info("the node ends because it is fenced");
      lastRefusal = reason;
      enabled = false;
    }
    Runtime.getRuntime().halt(1);
  }

  /** Stops the node in order, and kills it if that takes too long. Blocks. */
  public void stop() {
    enabled = false;
    host.process()
        .ifPresent(
            process -> {
              process.spawn(
                  () -> {
                    process.find(NodeSupervisor.class).ifPresent(NodeSupervisor::close);
                    process.kill();
                  });
              Time.poll(STOP_MAX, () -> process.isAlive() ? List.of("it runs") : List.of());
            });
    kill();
  }

  public void kill() {
    enabled = false;
    host.process().ifPresent(SimulatedProcess::kill);
  }

  public void cutPower() throws IOException {
    enabled = false;
    host.cutPower();
  }

  private Optional<ClientPort> port() {
    return host.process()
        .flatMap(process -> process.find(ClientPort.class))
        .filter(ClientPort::isOpen);
  }

  /** Whether it has joined, and its port for clients is open. */
  public boolean serves() {
    return !id.isEmpty() && port().isPresent();
  }

  public boolean isFrozen() {
    return host.process().filter(SimulatedProcess::isPaused).isPresent();
  }

  /**
   * Why its last start has failed, or why it has ended itself; empty after a start that succeeds.
   */
  public String lastRefusal() {
    return lastRefusal;
  }

  /** Why it does not serve; empty if it does. */
  public List<String> absence() {
    return serves() ? List.of() : List.of(this + " does not serve. " + lastRefusal);
  }

  public <T> CompletableFuture<T> send(ClientPort.Request<T> request) {
    return port()
        .map(port -> port.send(request))
        .orElseGet(() -> CompletableFuture.failedFuture(new ConnectException(this + " is down")));
  }

  /** Waits for the answer. Any failure is a {@link CompletionException}. */
  public <T> T ask(ClientPort.Request<T> request) {
    return send(request).orTimeout(ANSWER_MAX.toSeconds(), TimeUnit.SECONDS).join();
  }

  /**
   * Runs an operator's command, and waits for it. It shares the node's process, so it outlasts a
   * restart by the node itself, and dies in a crash. Fails as {@link #ask} does.
   */
  public <T> T run(ClientPort.Request<T> command) {
    var result = new CompletableFuture<T>();
    Runnable crashed = () -> result.completeExceptionally(new EOFException(this + " is down"));
    host.process()
        .ifPresentOrElse(
            process -> {
              process.onDeath(crashed::run);
              process.spawn(() -> execute(command, result));
            },
            crashed);
    return result.join();
  }

  private static <T> void execute(ClientPort.Request<T> command, CompletableFuture<T> result) {
    try {
      result.complete(command.serve(SimulatedProcess.current()));
    } catch (Exception failed) {
      LOG.info("the command has failed", failed);
      result.completeExceptionally(failed);
    }
  }

  /** Calls the admin API, and returns the values of its answer. Fails as {@link #ask} does. */
  public <I, O> List<O> admin(AdminRoute<I, O> route, I input) {
    var request =
        new AdminRequest(
            route.method(),
            route.path(),
            AdminJson.query(route, input),
            AdminJson.body(route, input),
            null,
            OPERATOR);
    return ask(
        node -> {
          var values = new ArrayList<O>();
          try (var answer = node.get(AdminApi.class).fromSocket(request)) {
            answer.forEach(() -> true, json -> values.add(AdminJson.output(json, route.output())));
          }
          return values;
        });
  }

  public ClusterStatus status() {
    return admin(StatusRoutes.STATUS, AdminRoute.NONE).getFirst();
  }

  /** The limits that are small at present, for the caller to change. They outlast a restart. */
  public Map<Limit, Long> smallLimits() {
    return limits.small();
  }

  public Host host() {
    return host;
  }

  public String zone() {
    return zone;
  }

  /** Its id in the cluster; empty until it has joined. */
  public String id() {
    return id;
  }

  @Override
  public String toString() {
    return host.toString();
  }
}
