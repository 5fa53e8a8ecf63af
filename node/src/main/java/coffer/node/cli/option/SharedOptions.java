package coffer.node.cli.option;

import coffer.admin.AdminApi;
import coffer.admin.AdminException;
import coffer.admin.AdminNode;
import coffer.node.admin.AdminClient;
import coffer.node.admin.EndpointRoutes;
import coffer.node.admin.StatusRoutes;
import coffer.node.client.SignedClient;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.config.StartException;
import coffer.node.peer.route.WireJson;
import coffer.stage.Reason;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Which running store a command talks to, and how it prints the answer. The first of these counts:
 *
 * <ol>
 *   <li>{@code --url} or {@code --profile}: a node's S3 port, with the credentials of the AWS CLI.
 *   <li>{@code --data}, {@code --config} or {@code --drive}: the node of that folder.
 *   <li>The default data folder or the server of the AWS variables, whichever there is. With both,
 *       the folder, or the server after {@link #awsFirst}.
 * </ol>
 */
public abstract sealed class SharedOptions permits StoreOptions, SharedOptions.WithoutUrl {
  static final String URL = "S3 endpoint of any node (default: AWS_ENDPOINT_URL, or the profile's)";

  /** For a command whose {@code --url} is that of something else. */
  public static final class WithoutUrl extends SharedOptions {
    @Option(names = "--store-url", paramLabel = "URL", description = URL)
    private @Nullable String url;

    @Override
    public Optional<String> url() {
      return Optional.ofNullable(url);
    }
  }

  @Option(
      names = "--profile",
      paramLabel = "NAME",
      description = "AWS profile with the endpoint and the credentials (default: AWS_PROFILE)")
  private @Nullable String profile;

  @Option(
      names = "--ca-bundle",
      paramLabel = "FILE",
      description = "authorities to trust for HTTPS (default: AWS_CA_BUNDLE, or the profile's)")
  private @Nullable Path caBundle;

  @Mixin private FolderOptions folder = new FolderOptions();

  @Option(
      names = "--node",
      paramLabel = "ID",
      description = "the node concerned, by any name that coffer status shows")
  private @Nullable String node;

  @Option(names = "--json", description = "prints JSON instead of text")
  private boolean json;

  private Route usual = Route.FOLDER;
  private @Nullable Route chosen;

  /** For the commands on accounts, buckets and targets, which prefer the AWS variables. */
  public SharedOptions awsFirst() {
    usual = Route.SERVER;
    return this;
  }

  /** Returns the store's URL, if the command line has it. */
  public abstract Optional<String> url();

  /** Returns {@code --node} as it was typed; see {@link NodeNames}. */
  public Optional<String> node() {
    return Optional.ofNullable(node);
  }

  public boolean json() {
    return json;
  }

  public FolderOptions folderOptions() {
    return folder;
  }

  /** Returns the route that the command line names, if it names one. */
  public Optional<Route> named() {
    if (url().isPresent() || profile != null) {
      return Optional.of(Route.SERVER);
    }
    return folder.isGiven() ? Optional.of(Route.FOLDER) : Optional.empty();
  }

  /** Whether any option says which store or node is meant. */
  public boolean hasOptions() {
    return folder.isGiven() || !isOfFolder();
  }

  /** Whether no option leads away from the data folder, be it named or the default. */
  public boolean isOfFolder() {
    return url().isEmpty() && profile == null && caBundle == null && node == null;
  }

  /** Whether the default data folder or the AWS variables lead to a store. */
  public boolean hasDefault() {
    return folder.hasStore() || server().isNamed();
  }

  /** Returns the folder that the node runs from; empty if the command goes to a URL. */
  public Optional<Path> folder() {
    return isLocal() ? Optional.of(folder.settings().data()) : Optional.empty();
  }

  /** Whether the command goes to a data folder on this machine. */
  public boolean isLocal() {
    return route() == Route.FOLDER;
  }

  /** Returns a client whose calls go to the node of {@code --node}. The caller closes it. */
  public AdminClient admin() {
    return adminOfAnyNode().on(node);
  }

  /** As {@link #admin}, for a verb in which {@code --node} is the subject, and may be down. */
  public AdminClient adminOfAnyNode() {
    return folder().map(AdminClient::ofFolder).orElseGet(() -> AdminClient.of(server().signed()));
  }

  /**
   * Returns the status as the node of {@code --node} sees it, or else the node that is reached.
   *
   * @throws StartException if there is none
   */
  public ClusterStatus status() {
    if (node == null) {
      return statusOfAnyNode();
    }
    try (var admin = admin()) {
      return admin.call(StatusRoutes.STATUS);
    } catch (AdminException failed) {
      throw new StartException(Reason.of(failed));
    }
  }

  /** As {@link #status}, whatever {@code --node} names. */
  public ClusterStatus statusOfAnyNode() {
    try {
      return isLocal() ? new LocalNode(folder).status() : server().status();
    } catch (AdminException failed) {
      throw new StartException(Reason.of(failed));
    }
  }

  /** Asks the node whether it can serve a bucket. */
  public boolean isReady() {
    if (node == null) {
      return isLocal() ? new LocalNode(folder).isReady() : server().isReady();
    }
    try (var admin = admin()) {
      return admin.call(EndpointRoutes.ENDPOINT).ready();
    }
  }

  /** Returns a client for any request to the S3 port. The caller closes it. */
  public SignedClient signed() {
    boolean local = isLocal();
    if (node == null) {
      return local ? new LocalNode(folder).signed(Optional.empty()) : server().signed();
    }
    Optional<String> url;
    try (var admin = adminOfAnyNode()) {
      var named = AdminNode.named(node, admin.call(AdminApi.NODES).nodes());
      url = Optional.of(named.url()).filter(one -> !one.isEmpty());
    }
    return local
        ? new LocalNode(folder).signed(url)
        : url.map(server()::at).orElse(server()).signed();
  }

  /** Returns the options that name the store and the node, to repeat them in an advice. */
  public String asText() {
    return Stream.of(
            url().map(value -> "--url " + value),
            Optional.ofNullable(profile).map(value -> "--profile " + value),
            Optional.ofNullable(caBundle).map(value -> "--ca-bundle " + value),
            Optional.of(folder.asText()).filter(text -> !text.isEmpty()),
            node().map(value -> "--node " + value))
        .flatMap(Optional::stream)
        .collect(Collectors.joining(" "));
  }

  /** Prints a value as one line of JSON, or else its text as it is. */
  public void print(Object value, Supplier<String> text) {
    System.out.print(json ? WireJson.text(value) + "\n" : text.get());
  }

  /** Prints a value as one line of JSON, or else a sentence about what was done. */
  public void confirm(Object value, String sentence) {
    print(value, () -> "coffer: " + sentence + "\n");
  }

  /** Decides once, so that a command that waits stays with its store. */
  private Route route() {
    var route = chosen;
    if (route == null) {
      route = named().orElseGet(() -> usual.orTheOther(folder::hasStore, server()::isNamed));
      if (caBundle != null && (route == Route.FOLDER || !server().hasTls())) {
        throw new StartException("--ca-bundle needs a URL that begins with https://");
      }
      if (route == Route.SERVER && folder.isGiven() && !server().hasTls()) {
        System.err.println(
            "coffer: warning: %s has no effect: beside a URL, a folder only gives its certificate authority for HTTPS"
                .formatted(folder.asText()));
      }
      if (route == Route.FOLDER && named().isEmpty()) {
        tellOfLocalChoice();
      }
      chosen = route;
    }
    return route;
  }

  /** Tells whoever has variables for another machine that the command does not go there. */
  public void tellOfLocalChoice() {
    if (server().isElsewhereByVariables()) {
      System.err.println(
          "coffer: asking the node on this machine; --url or --profile names another store");
    }
  }

  private Server server() {
    return new Server(
        url(),
        Optional.ofNullable(profile),
        Optional.ofNullable(caBundle),
        System.getenv(),
        folder);
  }
}
