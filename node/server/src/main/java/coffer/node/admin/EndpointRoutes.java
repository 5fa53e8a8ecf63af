package coffer.node.admin;

import coffer.admin.AdminApi;
import coffer.admin.AdminRoute;
import coffer.node.config.NodeConfiguration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** The operation by which a command that knows only a node's folder or id finds its S3 port. */
public final class EndpointRoutes {
  public static final AdminRoute<AdminRoute.None, Endpoint> ENDPOINT =
      AdminRoute.get("endpoint", "GetEndpoint", AdminRoute.None.class, Endpoint.class);

  /**
   * The S3 port of a node.
   *
   * @param url at which a program on the node's machine reaches it
   * @param ready as {@code /-/ready} tells
   */
  public record Endpoint(String url, String region, boolean ready) {}

  private EndpointRoutes() {}

  /** Adds the operation, for settings with the port that the node has bound. */
  public static void addTo(AdminApi api, NodeConfiguration settings, BooleanSupplier ready) {
    api.add(
        ENDPOINT, (_, _) -> new Endpoint(url(settings), settings.region(), ready.getAsBoolean()));
  }

  /** Returns the URL at which a program on its machine reaches a node with these settings. */
  public static String url(NodeConfiguration settings) {
    var host =
        List.of("0.0.0.0", "::", "[::]").contains(settings.host()) ? "127.0.0.1" : settings.host();
    return (settings.tls() ? "https://" : "http://")
        + (host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host)
        + ":"
        + settings.port();
  }
}
