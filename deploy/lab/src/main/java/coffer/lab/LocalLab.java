package coffer.lab;

import coffer.lab.cluster.LocalCluster;
import coffer.lab.cluster.ProductCommand;
import coffer.lab.cluster.RootClient;
import coffer.lab.cluster.Topology;
import coffer.lab.fault.FaultInjector;
import coffer.lab.fault.FaultSyntax;
import coffer.lab.fault.Faults;
import coffer.lab.fault.InjectedFault;
import coffer.lab.fault.Injection;
import coffer.lab.gateway.Gateway;
import coffer.lab.gateway.LocalPages;
import coffer.lab.gateway.RequestListener;
import coffer.lab.gateway.Traffic;
import coffer.lab.gateway.Tunnel;
import coffer.lab.proxy.AwsHosts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** A lab whose nodes are processes of this one. It has a directory bucket in each zone. */
public final class LocalLab implements Lab, AutoCloseable {
  private static final Duration HEALED_MAX = Duration.ofMinutes(2);
  private static final Duration HEALED_STEP = Duration.ofSeconds(2);

  private static final String[] NODE_OPTIONS = {
    // Killed nodes would leave files.
    "-XX:-UsePerfData",
    // Nodes that start at the same time, and serve for minutes, have other work for the processor.
    "-Dcoffer.warming-rounds=0",
    // By default a node begins by compiling all that was busy when its cache was trained.
    "-XX:+UnlockDiagnosticVMOptions",
    "-XX:-AOTReplayTraining",
    // The second compiler takes only very busy code, and no profile is collected for it.
    // The launcher's options still put the ciphers first.
    "-XX:-C1UpdateMethodData",
    "-XX:CICompilerCount=6",
    "-XX:Tier4InvocationThreshold=50000",
    "-XX:Tier4MinInvocationThreshold=6000",
    "-XX:Tier4CompileThreshold=150000",
    "-XX:Tier4BackEdgeThreshold=1000000",
    // All nodes map the ahead-of-time cache at one address, and so share its pages.
    "-XX:ArchiveRelocationMode=0"
  };

  /**
   * These keep the first compiler from code that runs only at the start. The nodes of a cluster do
   * without, as they would answer each other too slowly.
   */
  private static final String[] LONE_NODE_OPTIONS = {
    "-XX:CICompilerCount=2",
    "-XX:Tier3InvocationThreshold=1000",
    "-XX:Tier3MinInvocationThreshold=500",
    "-XX:Tier3CompileThreshold=10000"
  };

  private final Topology topology;
  private final LocalCluster cluster;
  private final FaultInjector injector;
  private final Faults faults;
  private final Traffic traffic;
  private final Gateway gateway;
  private final LabClock clock;
  private final FaultSyntax syntax;
  private final RequestListener requests;
  private volatile long seed;

  /** Whether the cluster may have to recover from a fault. */
  private volatile boolean disturbed;

  /**
   * @param folder for everything that the lab writes
   * @param product the command that runs a node
   * @param port of the endpoint for all zones; 0 for a free one
   * @param seed decides which requests the faults between clients and zones touch
   */
  public record Settings(
      Topology topology, Path folder, ProductCommand product, int port, long seed) {}

  /**
   * Receivers of what happens in a lab.
   *
   * @param requests receives each attempt of a request
   * @param faults receives each fault when it has begun and when it has ended
   * @param pages answers below {@code /-/lab/} of the endpoint for all zones
   */
  public record Observers(
      RequestListener requests, Consumer<InjectedFault> faults, Function<Lab, LocalPages> pages) {}

  private LocalLab(Settings settings, LocalCluster cluster, Observers observers)
      throws IOException {
    this.topology = settings.topology();
    this.cluster = cluster;
    this.clock = new LabClock(cluster);
    this.syntax = new FaultSyntax(topology, cluster.zones());
    this.requests = observers.requests();
    this.seed = settings.seed();
    this.traffic = new Traffic(settings.seed());
    this.injector = new FaultInjector(cluster, traffic);
    this.faults = new Faults(injector::begin, observers.faults(), Clock.systemUTC());
    var pages = observers.pages().apply(this);
    this.gateway =
        Gateway.start(
            cluster.zones().stream().map(this::zone).toList(),
            settings.port(),
            traffic,
            observers.requests(),
            pages);
  }

  /**
   * Starts a lab and waits until it serves.
   *
   * @param setup the nodes' mode, names and configuration
   * @throws IllegalArgumentException if the zone IDs do not fit the topology
   * @throws IOException if it does not serve; no process remains
   */
  public static LocalLab start(Settings settings, Observers observers, LabSetup setup)
      throws IOException, InterruptedException {
    var region = setup.expectedRegion();
    var product = settings.product().small().with(NODE_OPTIONS);
    var cluster =
        LocalCluster.start(
            new LocalCluster.Settings(
                settings.topology(),
                settings.folder(),
                settings.topology().isStandalone() ? product.with(LONE_NODE_OPTIONS) : product,
                Optional.empty(),
                0,
                setup.region().map(given -> Map.of("COFFER_REGION", given)).orElse(Map.of()),
                false),
            nodeOptions(setup, region),
            setup.zonesOf(settings.topology()));
    try {
      requireUsable(cluster, region);
      // Before all replicas are there, the loss of one node could stop the others.
      awaitHealed(cluster);
      createBuckets(cluster);
      return new LocalLab(settings, cluster, observers);
    } catch (IOException | RuntimeException failed) {
      cluster.close();
      throw failed;
    }
  }

  private static void requireUsable(LocalCluster cluster, String region) throws IOException {
    if (cluster.servesHttps()) {
      throw new IOException("a lab's nodes serve plain HTTP: remove tls from the configuration");
    }
    if (!cluster.region().equals(region)) {
      throw new IOException(
          "the configuration has the region %1$s: give the lab --region %1$s too"
              .formatted(cluster.region()));
    }
  }

  private static List<String> nodeOptions(LabSetup setup, String region) {
    // For the proxy: nodes learn that a client has used HTTPS, and find the bucket in AWS's names.
    var options = new ArrayList<>(List.of("--trusted-proxy", Tunnel.source()));
    AwsHosts.bucketDomains(region).forEach(domain -> options.addAll(List.of("--domain", domain)));
    setup.config().ifPresent(file -> options.addAll(List.of("--config", file.toString())));
    if (setup.strict()) {
      options.add("--strict");
    }
    return options;
  }

  private static void createBuckets(LocalCluster cluster) throws IOException {
    var client = new RootClient(cluster.endpoints(), cluster.credentials(), cluster.region());
    for (var zone : cluster.zones()) {
      var answer = client.s3("PUT", "/" + bucketIn(zone), directoryIn(zone));
      // The configuration may declare it too.
      if (answer.failed() && !answer.body().contains("BucketAlreadyOwnedByYou")) {
        throw new IOException("no bucket in " + zone + ": " + answer.body());
      }
    }
  }

  private static String directoryIn(String zone) {
    return "<CreateBucketConfiguration><Location><Type>AvailabilityZone</Type><Name>"
        + zone
        + "</Name></Location><Bucket><Type>Directory</Type>"
        + "<DataRedundancy>SingleAvailabilityZone</DataRedundancy></Bucket>"
        + "</CreateBucketConfiguration>";
  }

  /** Returns the name of the directory bucket that the lab has in a zone. */
  public static String bucketIn(String zone) {
    return "lab--" + zone + "--x-s3";
  }

  private coffer.lab.gateway.Zone zone(String name) {
    return new coffer.lab.gateway.Zone(
        name,
        topology.nodes().stream()
            .filter(node -> cluster.zoneOf(node).equals(name))
            .map(
                node ->
                    new InetSocketAddress(
                        cluster.network().host(node), cluster.network().s3Port(node)))
            .toList());
  }

  @Override
  public Topology topology() {
    return topology;
  }

  @Override
  public URI endpoint() {
    return gateway.endpoint();
  }

  @Override
  public List<Zone> zones() {
    return cluster.zones().stream().map(name -> new Zone(name, gateway.endpoint(name))).toList();
  }

  @Override
  public Credentials credentials() {
    var root = cluster.credentials();
    return new Credentials(root.accessKey(), root.secretKey());
  }

  @Override
  public InjectedFault inject(Injection injection) throws IOException {
    disturbed = true;
    boolean usualNames = cluster.zones().equals(topology.zoneNames());
    // It may have been read without the zone IDs.
    return faults.inject(usualNames ? injection : syntax.parse(injection.toString()));
  }

  @Override
  public InjectedFault inject(String fault) throws IOException {
    return inject(syntax.parse(fault));
  }

  @Override
  public List<InjectedFault> faults() {
    return faults.underWay();
  }

  @Override
  public void end(int number) throws IOException {
    faults.end(number);
  }

  @Override
  public void heal() throws IOException {
    faults.endAll();
    awaitHealed(cluster);
  }

  @Override
  public String region() {
    return cluster.region();
  }

  @Override
  public synchronized void reset() throws IOException {
    if (disturbed || !topology.nodes().stream().allMatch(cluster::running)) {
      heal();
      disturbed = false;
    }
    clock.setBack();
    new StoreReset(cluster).run();
    createBuckets(cluster);
    traffic.restart(seed);
    requests.reset();
  }

  @Override
  public synchronized void advance(Duration time) throws IOException {
    clock.advance(time);
  }

  @Override
  public Instant now() {
    return clock.now();
  }

  private static void awaitHealed(LocalCluster cluster) throws IOException {
    try {
      long deadline = System.nanoTime() + HEALED_MAX.toNanos();
      while (!cluster.awaitHealed(HEALED_STEP)
          && !LastingDamage.isAllThatIsWrong(cluster.endpoints())) {
        for (var node : cluster.nodesByZone().nodes()) {
          if (!cluster.alive(node)) {
            throw new IOException(node + " has exited; its log is " + cluster.log(node));
          }
        }
        if (System.nanoTime() > deadline) {
          throw new IOException(
              "the cluster did not become ready within " + HEALED_MAX.toSeconds() + " s");
        }
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", interrupted);
    }
  }

  @Override
  public void seed(long seed) {
    this.seed = seed;
    traffic.restart(seed);
  }

  /** Kills all nodes. Their folder remains. */
  @Override
  public void close() {
    gateway.close();
    faults.close();
    injector.close();
    cluster.close();
  }
}
