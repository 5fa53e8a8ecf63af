package coffer.node.cli;

import coffer.http.console.ConsoleRedirect;
import coffer.leniency.Strictness;
import coffer.node.admin.EndpointRoutes;
import coffer.node.cluster.local.LocalCluster;
import coffer.node.config.MirrorPaths;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.NodeOptions;
import coffer.node.config.RememberedStore;
import coffer.node.config.RootCredentials;
import coffer.node.start.EndpointHosts;
import coffer.node.start.Node;
import coffer.node.start.NodeSupervisor;
import coffer.node.start.Platform;
import coffer.policy.Loopback;
import java.io.Console;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The command {@code coffer serve}. */
@Command(
    name = "serve",
    description = "Runs a standalone node, or with --cluster-host a node of a cluster.")
public final class ServeCommand implements Runnable {
  /** Whether a log keeps what the process prints even to a terminal, as that of a container. */
  private static final boolean OUTPUT_KEPT = Boolean.getBoolean("coffer.output-kept");

  @Mixin private NodeOptions options;
  private final Platform platform;

  ServeCommand() {
    this(new NodeOptions());
  }

  private ServeCommand(NodeOptions options) {
    this(options, Platform.ofMachine(Clock.systemUTC()));
  }

  /** For a node that is given other parts than its machine's, as that of a lab is. */
  public ServeCommand(NodeOptions options, Platform platform) {
    this.options = options;
    this.platform = platform;
  }

  /**
   * Parses a plain {@code serve} command line without picocli; empty if {@link CofferCommand} has
   * to parse it.
   */
  public static Optional<Runnable> parsePlain(List<String> words) {
    return words.isEmpty() || !words.getFirst().equals("serve")
        ? Optional.empty()
        : NodeOptions.parsePlain(words.subList(1, words.size())).map(ServeCommand::new);
  }

  @Override
  public void run() {
    var remembered = new RememberedStore(NodeConfiguration.of(options, System.getenv()));
    var settings = remembered.configuration();
    System.out.println("coffer: zone " + settings.zone());
    System.out.println("coffer: data in " + settings.data());
    var systemd = SystemdNotifier.ofThisProcess();
    var running = new NodeSupervisor(settings, platform, NodeSupervisor.Exit.HALT);
    var started = remembered.open(() -> start(running, systemd), with -> with.node().folder());
    BoundedWaitOutput.wrapStandardError();
    var drain = settings.endpoint().drain().total();
    Runtime.getRuntime()
        .addShutdownHook(new Thread(() -> stop(running, systemd, drain), "coffer-stop"));
    started
        .rootCredentials()
        .filter(kept -> kept.fresh() && !systemd.isPresent() && isTerminal() && kept.isCurrent())
        .ifPresent(ServeCommand::showNew);
    // In one write: whoever waits for the ready line has the hints too, with no log line between.
    System.out.println(String.join(System.lineSeparator(), readyLines(settings, started)));
    systemd.ready();
  }

  private static List<String> readyLines(NodeConfiguration settings, Node.Started started) {
    var scheme = settings.tls() ? "https://" : "http://";
    var host = settings.clients().certificate().map(own -> own.host(settings.host()));
    var url =
        host.map(name -> scheme + name + ":" + started.port())
            .orElseGet(() -> EndpointRoutes.url(settings.withPort(started.port())));
    var lines = new ArrayList<String>();
    lines.add(readyLine(scheme, settings.host(), started.port(), url));
    var folder = started.node().folder();
    if (MirrorPaths.isMirror(folder)) {
      lines.add(
          "coffer: WARNING: the data folder cannot be used; running from the mirror " + folder);
    }
    if (settings.clients().strictness() == Strictness.STRICT) {
      lines.add(LocalCluster.STRICT_LINE);
    }
    lines.add(consoleLine(url));
    lines.add("coffer: to use it with the AWS CLI and SDKs:");
    lines.add("  export AWS_ENDPOINT_URL=" + url + " AWS_DEFAULT_REGION=" + settings.region());
    started
        .rootCredentials()
        .ifPresent(kept -> lines.add("  set -a; . " + kept.file() + "; set +a"));
    started.authority().ifPresent(file -> lines.add("  export AWS_CA_BUNDLE=" + file));
    if (started.authority().isPresent() && !Loopback.isHost(settings.host())) {
      lines.add(
          "coffer: copy that file to the clients on other machines. It is the certificate of the"
              + " built-in authority, and no secret");
    }
    return lines;
  }

  /** No certificate covers the address of all interfaces, so the clients' URL stands for it. */
  static String readyLine(String scheme, String host, int port, String url) {
    return "coffer ready " + (EndpointHosts.isWildcard(host) ? url : scheme + host + ":" + port);
  }

  /** The line that tells where the console of the node at this URL is. */
  static String consoleLine(String url) {
    return "coffer: console at " + url + ConsoleRedirect.PATH;
  }

  private static Node.Started start(NodeSupervisor node, SystemdNotifier systemd) {
    try (var _ = StartProgress.reportedTo(systemd)) {
      return node.start();
    }
  }

  /** Whether a person reads the output, rather than a file, a pipe or a service's log. */
  private static boolean isTerminal() {
    return !OUTPUT_KEPT
        && Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
  }

  private static void showNew(RootCredentials created) {
    System.out.println("coffer: new root credentials, shown only once:");
    System.out.println("  AWS_ACCESS_KEY_ID=" + created.credentials().accessKeyId());
    System.out.println("  AWS_SECRET_ACCESS_KEY=" + created.credentials().secret());
  }

  /** Exits with 0: the JVM would exit with 143 after SIGTERM, but a requested stop is a success. */
  private static void stop(NodeSupervisor node, SystemdNotifier systemd, Duration drain) {
    System.out.println("coffer: stopping");
    systemd.stopping(drain);
    node.close();
    System.out.println("coffer: stopped");
    System.out.flush();
    Runtime.getRuntime().halt(0);
  }
}
