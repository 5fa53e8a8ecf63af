package coffer.simulation.standin;

import coffer.admin.AdminApi;
import coffer.http.Gateway;
import coffer.http.server.HttpServer;
import coffer.kms.asymmetric.CryptoLibrary;
import coffer.node.index.IndexNode;
import coffer.node.storage.drive.Drives;
import coffer.node.storage.file.WriteMode;
import coffer.simulation.jvm.After;
import coffer.simulation.jvm.Internals;
import coffer.simulation.jvm.Replace;
import coffer.simulation.machine.Host;
import coffer.simulation.scheduler.Scheduler;
import coffer.simulation.scheduler.SimulatedProcess;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;

/** Cuts a node off from the real machine, and keeps the parts through which clients reach it. */
public final class NodePatches {
  private static final String HTTP = "coffer.http.server.HttpServer";

  private NodePatches() {}

  @Replace({"sun.nio.ch.Net#socket", "sun.nio.ch.Net#serverSocket"})
  @SuppressWarnings("DoNotCallSuggester") // Only patched code calls it.
  static void refuseSocket() {
    throw new AssertionError("a simulated node opens a real socket: give its caller a stand-in");
  }

  @Replace("coffer.node.peer.FolderSocket#listen")
  @SuppressWarnings("DoNotCallSuggester") // Only patched code calls it.
  static void refuseFolderSocket() {
    throw new UnsupportedOperationException("the simulation has no sockets");
  }

  @Replace("coffer.node.admin.AdminSocket#listen")
  static Optional<?> keepAdminApi(Path data, AdminApi api) {
    SimulatedProcess.current().put(AdminApi.class, api);
    return Optional.empty();
  }

  @After("coffer.http.Gateway#<init>")
  static void keepStores(Gateway gateway, Gateway.Dependencies stores) {
    SimulatedProcess.current().put(Gateway.class, gateway);
    SimulatedProcess.current().put(Gateway.Dependencies.class, stores);
  }

  @After("coffer.node.start.MemberStart#start")
  static void keepComponents(Object components) {
    var process = SimulatedProcess.current();
    process.put(IndexNode.class, Internals.get(components, "index"));
    process.put(Drives.class, Internals.get(components, "disk"));
    process.put(ActorSystem.class, Internals.get(components, "system"));
  }

  @Replace(HTTP + "#bind")
  static CompletionStage<HttpServer.Bound> openClientPort() {
    var process = SimulatedProcess.current();
    var port = new ClientPort(process);
    process.put(ClientPort.class, port);
    process.onDeath(port::close);
    return CompletableFuture.completedStage(Internals.create(HttpServer.Bound.class, null, null));
  }

  @Replace(HTTP + "$Bound#terminate")
  static CompletionStage<Void> closeClientPort() {
    SimulatedProcess.current().get(ClientPort.class).close();
    return CompletableFuture.completedStage(null);
  }

  @Replace(HTTP + "$Bound#port")
  static int clientPort() {
    return 9000;
  }

  @Replace(HTTP + "#traffic")
  static Object noTraffic() {
    return Internals.create(coffer.http.server.Traffic.class);
  }

  @Replace("coffer.node.cluster.presence.PortProbes#probe")
  static Duration probePorts(Object probes) {
    var type = probes.getClass();
    CompletableFuture<?> round = Internals.call(Internals.method(type, "beginRound", 0), probes);
    Supplier<Map<Object, InetSocketAddress>> targets = Internals.get(probes, "targets");
    var network = Host.current().network();
    var failing = new HashMap<>(targets.get());
    failing
        .values()
        .removeIf(to -> network.accepts(network.route(to.getHostString(), to.getPort())));
    Internals.set(Internals.field(type, "failing"), probes, Set.copyOf(failing.keySet()));
    round.complete(null);
    return Internals.get(probes, failing.isEmpty() ? "IDLE_PAUSE" : "FRESH");
  }

  @Replace("coffer.node.runtime.clock.MachineUptime#boot")
  static long bootId() {
    return Host.current().bootNanos();
  }

  @Replace("coffer.node.runtime.clock.MachineUptime#millis")
  static long uptimeMillis() {
    return Scheduler.current()
        .suspended()
        .plusNanos(Scheduler.current().nanos() - Host.current().bootNanos())
        .toMillis();
  }

  /** No run lasts for the hour that passes between two sweeps. */
  @Replace("coffer.node.storage.quarantine.PastGrace#again")
  static Optional<Duration> pauseOfSweep() {
    return Optional.of(Duration.ofSeconds(30));
  }

  /** Garbage that a slow clock has dated would otherwise wait for an hour too. */
  @Replace("coffer.node.runtime.clock.QueueHead#date")
  static Instant headOfQueue() {
    return Instant.EPOCH;
  }

  /** The native library has a source of randomness of its own. */
  @Replace("coffer.kms.asymmetric.CryptoLibrary#load")
  static CryptoLibrary cryptoOfTheJdk() {
    return new CryptoLibrary(Optional.empty());
  }

  @Replace("coffer.node.storage.file.WriteTrial#of")
  static WriteMode writeMode() {
    return WriteMode.CACHED;
  }

  @Replace({"coffer.node.storage.file.Inodes#link", "coffer.node.storage.file.PageCache#link"})
  static Optional<?> noSystemCalls() {
    return Optional.empty();
  }

  @Replace({
    HTTP + "$Bound#disableKeepAlive",
    "coffer.node.runtime.dispatch.CarrierWatch#check",
    "coffer.node.start.JitWarmup#run",
    "coffer.node.start.SettingsTrial#requireFree"
  })
  static void skip() {}
}
