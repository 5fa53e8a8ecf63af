package coffer.node.admin;

import coffer.admin.AdminException;
import coffer.admin.AdminJson;
import coffer.admin.AdminReader;
import coffer.admin.AdminRoute;
import coffer.node.client.Answer;
import coffer.node.client.SignedClient;
import coffer.node.cluster.join.ClusterAccess;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.config.DataFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.peer.PeerNetwork;
import coffer.store.text.XmlElement;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The client of the admin API, by a data folder's socket or a node's S3 port. It needs no class of
 * the AWS SDK. Calls block, are never repeated, and fail with {@link AdminException}.
 */
public final class AdminClient implements AutoCloseable {
  private final AdminTransport transport;
  private final @Nullable String node;

  private AdminClient(AdminTransport transport, @Nullable String node) {
    this.transport = transport;
    this.node = node;
  }

  /** For the node that serves a data folder. Each call connects. */
  public static AdminClient ofFolder(Path data) {
    return new AdminClient(new SocketTransport(data), null);
  }

  /**
   * For any other node of a folder's cluster, in the name of that folder's node, which need not
   * run. It needs the root key. A call that gets no answer is sent to the next node.
   */
  public static AdminClient ofPeers(NodeConfiguration settings) {
    var folder = DataFolder.openUnlocked(settings.data());
    var others =
        folder.peers().stream().filter(node -> !node.nodeId().equals(folder.nodeId())).toList();
    if (others.isEmpty()) {
      throw AdminException.unreachable(
          "the folder " + settings.data() + " knows of no other nodes");
    }
    return new AdminClient(
        new PeerTransport(ClusterAccess.open(settings, folder, PeerNetwork.SOCKETS), others), null);
  }

  /** For the node at the endpoint of a client, which is closed with this one. */
  public static AdminClient of(SignedClient client) {
    return new AdminClient(new PortTransport(client), null);
  }

  /** The status from the node that serves a data folder. Blocks. */
  public static ClusterStatus statusOf(Path data) {
    try (var admin = ofFolder(data)) {
      return admin.call(StatusRoutes.STATUS);
    }
  }

  /**
   * A client with the same connections, whose calls are forwarded.
   *
   * @param word see {@link coffer.admin.AdminNode#named}; null for the node that is asked
   */
  public AdminClient on(@Nullable String word) {
    return new AdminClient(transport, word);
  }

  /** Calls an operation that has no input. */
  public <O> O call(AdminRoute<AdminRoute.None, O> route) {
    return call(route, AdminRoute.NONE);
  }

  public <I, O> O call(AdminRoute<I, O> route, I input) {
    return AdminJson.output(whole(route, input), route.output());
  }

  /** Calls an operation with the members of its input as texts. */
  <O> O callWith(AdminRoute<?, O> route, Map<String, String> members) {
    return AdminJson.output(whole(route, members), route.output());
  }

  /**
   * Calls an action of IAM on accounts, targets or the dependents of a key; see {@link
   * DelegatedCalls} and {@link SignedClient#query}.
   */
  public XmlElement iam(String action, Map<String, String> parameters) {
    return delegated().iam(action, parameters);
  }

  /**
   * Sends a request of S3 on a quota, sessions or replication, or for the list of directory
   * buckets; see {@link DelegatedCalls} and {@link SignedClient#send}.
   */
  public Answer s3(String method, String path, Map<String, String> query, byte[] body) {
    return delegated().s3(method, path, query, body);
  }

  /** As {@link #s3(String, String, Map, byte[])}, without a body. */
  public Answer s3(String method, String path, Map<String, String> query) {
    return s3(method, path, query, new byte[0]);
  }

  private DelegatedCalls delegated() {
    return new DelegatedCalls(
        this,
        node == null && transport instanceof PortTransport(var signed)
            ? Optional.of(signed)
            : Optional.empty());
  }

  /** The answer as the node wrote it, with members that this release does not know. */
  public <I> String json(AdminRoute<I, ?> route, I input) {
    return new String(whole(route, input), StandardCharsets.UTF_8);
  }

  private byte[] whole(AdminRoute<?, ?> route, Object input) {
    try (var answer = open(route, input)) {
      return answer.whole();
    }
  }

  /** Passes on the lines of a stream until it ends. An exception of {@code lines} leaves it. */
  public <I, O> void follow(AdminRoute<I, O> route, I input, Consumer<O> lines) {
    follow(route, input, () -> true, lines);
  }

  /** As {@link #follow}, but leaves once {@code wanted} is false, which is asked every second. */
  public <I, O> void follow(
      AdminRoute<I, O> route, I input, BooleanSupplier wanted, Consumer<O> lines) {
    try (var answer = open(route, input)) {
      answer.forEach(wanted, json -> lines.accept(AdminJson.output(json, route.output())));
    }
  }

  private AdminReader open(AdminRoute<?, ?> route, Object input) {
    var query = new HashMap<>(AdminJson.query(route, input));
    if (node != null) {
      query.put(AdminRoute.NODE, node);
    }
    return transport.open(route, query, AdminJson.body(route, input));
  }

  @Override
  public void close() {
    transport.close();
  }
}
