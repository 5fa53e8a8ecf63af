package coffer.admin;

import coffer.admin.AdminRoute.Trait;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The operations of a node's admin API, and the course of every call: it is routed, authorized,
 * carried out here or forwarded, and audited. Transports authenticate, and move bytes.
 *
 * <p>Each call has a thread of its own, so that a handler may block and waits for no request of S3.
 * Each channel has its own limits, so that callers on the network cannot keep the operator from the
 * socket.
 */
public final class AdminApi implements AutoCloseable {
  static final int CALLS_MAX = 24;
  static final int STREAMS_MAX = 8;
  private static final Duration STOP_MAX = Duration.ofSeconds(3);

  /** The actions that the caller may use; empty for a tenant. */
  public record Allowed(List<String> allowed) {}

  /** Tells callers what they may do, so that they need not try. */
  public static final AdminRoute<AdminRoute.None, Allowed> PERMISSIONS =
      AdminRoute.get("permissions", "GetPermissions", AdminRoute.None.class, Allowed.class)
          .with(Trait.UNRESTRICTED);

  /** The nodes of a store, and the id of the one that answers. */
  public record Nodes(String self, List<AdminNode> nodes) {}

  /** Lists the nodes without asking any. */
  public static final AdminRoute<AdminRoute.None, Nodes> NODES =
      AdminRoute.get("nodes", "ListNodes", AdminRoute.None.class, Nodes.class);

  private final String operator;
  private final AdminNodes nodes;
  private final Consumer<AdminRecord> audit;
  private final Map<String, Operation<?>> operations = new ConcurrentSkipListMap<>();
  private final Map<Quota, Semaphore> permits = new ConcurrentHashMap<>();
  private final Map<Thread, AdminAnswer> running = new ConcurrentHashMap<>();
  private volatile boolean closed;

  /**
   * The handler of an operation with one answer. It may block, and refuses with {@link
   * AdminException}.
   */
  @FunctionalInterface
  public interface Handler<I, O> {
    O handle(I input, AdminCall call) throws IOException;
  }

  /** The handler of a stream, which ends when it returns. */
  @FunctionalInterface
  public interface StreamHandler<I, O> {
    /**
     * Sends the lines.
     *
     * @param lines blocks while the client is behind, and throws {@link AdminException} once it has
     *     left. Safe for use by several threads
     */
    void handle(I input, AdminCall call, Consumer<O> lines) throws IOException;
  }

  /** What a caller may do. */
  @FunctionalInterface
  public interface Permissions {
    /** Those of the socket's user, and of a node that has authorized a call itself. */
    Permissions ALL = action -> Optional.empty();

    /** The reason why an action is refused; empty if it is allowed. */
    Optional<String> denial(String action);
  }

  private enum Channel {
    SOCKET,
    PORT,
    PEER
  }

  /** What any tenant may call counts apart, or a flood of it would shut the operator out. */
  private record Quota(Channel channel, boolean stream, boolean unrestricted) {}

  private record Operation<I>(AdminRoute<I, ?> route, StreamHandler<I, byte[]> handler) {}

  /**
   * How a request came.
   *
   * @param by the id of the node that forwarded it
   * @param inner whether a handler made it, as a part of a call that is audited
   */
  private record Arrival(
      Channel channel, Permissions permissions, @Nullable String by, boolean inner) {}

  /**
   * Creates the API with the operations that need nothing else.
   *
   * @param operator the id of the operator's account
   */
  public AdminApi(String operator, AdminNodes nodes, Consumer<AdminRecord> audit) {
    this.operator = operator;
    this.nodes = nodes;
    this.audit = audit;
    add(NODES, (_, call) -> new Nodes(call.self().id(), call.nodes()));
    add(
        PERMISSIONS,
        (_, call) ->
            new Allowed(
                routes().stream()
                    .filter(route -> call.allows(route))
                    .map(AdminRoute::action)
                    .distinct()
                    .toList()));
  }

  /** Adds an operation with one answer. */
  public <I, O> void add(AdminRoute<I, O> route, Handler<I, O> handler) {
    put(
        route,
        false,
        (input, call, out) -> out.accept(AdminJson.bytes(handler.handle(input, call))));
  }

  /** Adds an operation that is declared as a stream. */
  public <I, O> void addStream(AdminRoute<I, O> route, StreamHandler<I, O> handler) {
    put(
        route,
        true,
        (input, call, out) ->
            handler.handle(input, call, line -> out.accept(AdminJson.bytes(line))));
  }

  private <I> void put(AdminRoute<I, ?> route, boolean stream, StreamHandler<I, byte[]> handler) {
    if (route.is(Trait.STREAM) != stream) {
      throw new IllegalArgumentException(route.name() + " is declared otherwise");
    }
    if (route.name().matches("(Get|List).*") && !route.is(Trait.READ_ONLY)) {
      throw new IllegalArgumentException("the policy for monitoring would allow " + route.name());
    }
    if (operations.putIfAbsent(route.path() + " " + route.method(), new Operation<>(route, handler))
        != null) {
      throw new IllegalArgumentException("two operations have the route " + route.path());
    }
  }

  /** All operations, sorted by path. */
  public List<AdminRoute<?, ?>> routes() {
    return operations.values().stream().<AdminRoute<?, ?>>map(Operation::route).toList();
  }

  /** The operation that a request is for. */
  public Optional<AdminRoute<?, ?>> route(AdminRequest request) {
    return Optional.ofNullable(operations.get(request.path() + " " + request.method()))
        .map(Operation::route);
  }

  /** The id of the only account whose identities can be allowed anything. */
  public String operator() {
    return operator;
  }

  public AdminNodes nodes() {
    return nodes;
  }

  /**
   * Begins a call of whoever may enter the data folder. Like the others, it neither blocks nor
   * fails.
   */
  public AdminAnswer fromSocket(AdminRequest request) {
    return begin(request, new Arrival(Channel.SOCKET, Permissions.ALL, null, false));
  }

  /** Begins a call whose signature is verified. */
  public AdminAnswer fromPort(AdminRequest request, Permissions permissions) {
    return begin(request, new Arrival(Channel.PORT, permissions, null, false));
  }

  /** Begins a call that the node with this id has authorized and audited. */
  public AdminAnswer fromPeer(AdminRequest request, String nodeId) {
    return begin(request, new Arrival(Channel.PEER, Permissions.ALL, nodeId, false));
  }

  <I> AdminReader within(AdminCaller caller, AdminNode node, AdminRoute<I, ?> route, I input) {
    var request =
        new AdminRequest(
            route.method(),
            route.path(),
            AdminJson.query(route, input),
            AdminJson.body(route, input),
            null,
            caller);
    return isSelf(node)
        ? begin(request, new Arrival(Channel.PEER, Permissions.ALL, null, true))
        : nodes.forward(node, request);
  }

  private boolean isSelf(AdminNode node) {
    return node.id().equals(nodes.self().id());
  }

  private AdminAnswer begin(AdminRequest request, Arrival arrival) {
    var operation = operations.get(request.path() + " " + request.method());
    return operation != null
        ? new Course<>(operation, request, arrival).begin()
        : AdminAnswer.of(unknown(request));
  }

  private AdminException unknown(AdminRequest request) {
    for (var route : routes()) {
      if (route.path().equals(request.path())) {
        return new AdminException(
            405, "MethodNotAllowed", route.path() + " takes " + route.method());
      }
    }
    return AdminException.notSupported(
        "this node has no operation at " + AdminRoute.PREFIX + request.path());
  }

  /** One call, from its authorization to its audit record. */
  private final class Course<I> {
    private final Operation<I> operation;
    private final AdminRoute<I, ?> route;
    private final AdminRequest request;
    private final Arrival arrival;
    private final Map<String, String> details = new TreeMap<>();
    private @Nullable Object parameters;

    Course(Operation<I> operation, AdminRequest request, Arrival arrival) {
      this.operation = operation;
      this.route = operation.route();
      this.request = request;
      this.arrival = arrival;
      details.put("channel", arrival.channel().name().toLowerCase(Locale.ROOT));
      if (arrival.by() != null) {
        details.put("forwardedBy", arrival.by());
      }
    }

    AdminAnswer begin() {
      try {
        var node = authorized();
        var input = AdminJson.input(route, request);
        parameters = AdminJson.audited(route, input);
        return start(node, input);
      } catch (RuntimeException failure) {
        var refusal = AdminException.of(failure);
        record(refusal.body());
        return AdminAnswer.of(refusal);
      }
    }

    /** Returns the node that is to answer. Whoever is denied learns nothing about nodes. */
    private AdminNode authorized() {
      var denial = arrival.permissions().denial(route.action());
      if (denial.isPresent() && !route.is(Trait.UNRESTRICTED)) {
        throw AdminException.denied(denial.get());
      }
      var word = request.node();
      if (word != null && route.is(Trait.UNRESTRICTED)) {
        throw AdminException.invalid(route.name() + " has no parameter " + AdminRoute.NODE);
      }
      var node =
          word == null || arrival.channel() == Channel.PEER
              ? nodes.self()
              : AdminNode.named(word, nodes.all());
      if (route.is(Trait.LOCAL_ONLY) && (arrival.channel() != Channel.SOCKET || !isSelf(node))) {
        throw new AdminException(
            403,
            "LocalOnly",
            route.name()
                + " is served only on a node's own socket: run the command on its machine, with"
                + " --data");
      }
      if (!isSelf(node)) {
        details.put("forwardedTo", node.id());
      }
      return node;
    }

    private AdminAnswer start(AdminNode node, I input) {
      if (closed) {
        throw stopping();
      }
      boolean stream = route.is(Trait.STREAM);
      int max = stream ? STREAMS_MAX : CALLS_MAX;
      var permit =
          permits.computeIfAbsent(
              new Quota(arrival.channel(), stream, route.is(Trait.UNRESTRICTED)),
              _ -> new Semaphore(max));
      if (!permit.tryAcquire()) {
        throw new AdminException(
            503,
            "SlowDown",
            "this node already serves %d %s; try again later"
                .formatted(max, stream ? "streams" : "calls"));
      }
      var answer = new AdminAnswer(stream);
      var thread =
          Thread.ofPlatform()
              .daemon()
              .name("coffer-admin")
              .unstarted(
                  () -> {
                    AdminPart end = new AdminPart.Failed(stopping().body());
                    try {
                      end = run(node, input, answer);
                    } finally {
                      permit.release();
                      answer.end(end);
                      running.remove(Thread.currentThread());
                    }
                  });
      running.put(thread, answer);
      thread.start();
      return answer;
    }

    /** The record precedes the answer, so that whoever has an answer is in the log. */
    private AdminPart run(AdminNode node, I input, AdminAnswer answer) {
      var call =
          new AdminCall(
              AdminApi.this,
              request.caller(),
              arrival.permissions(),
              answer,
              arrival.channel() == Channel.SOCKET);
      boolean stream = answer.isStream();
      var whole = new ArrayList<byte[]>();
      Consumer<byte[]> out =
          stream
              ? call::send
              : json -> whole.add(ObjectNames.redact(route, arrival.permissions(), json));
      if (stream) {
        record(null);
      }
      try {
        if (isSelf(node)) {
          operation.handler().handle(input, call, out);
        } else {
          try (var reader = nodes.forward(node, request)) {
            reader.forEach(() -> !stream || call.isOpen(), out);
          }
        }
      } catch (IOException | RuntimeException failure) {
        var error = AdminException.of(failure).body();
        if (!stream || call.isOpen()) {
          record(error);
        }
        return new AdminPart.Failed(error);
      }
      if (!stream) {
        record(null);
        whole.forEach(answer::send);
      }
      return new AdminPart.End();
    }

    /**
     * The node that a client reached records every call; the one that acts also records a change.
     */
    private void record(AdminException.@Nullable Body error) {
      boolean readOnly = route.is(Trait.READ_ONLY);
      if (!arrival.inner() && (arrival.channel() != Channel.PEER || !readOnly)) {
        audit.accept(
            new AdminRecord(route.name(), readOnly, request.caller(), parameters, details, error));
      }
    }
  }

  private static AdminException stopping() {
    return AdminException.unavailable("the node is stopping");
  }

  /** Ends the streams, and gives the other calls a moment to finish. Blocks. */
  @Override
  public void close() {
    closed = true;
    var stopped = new AdminPart.Failed(stopping().body());
    running.values().stream().filter(AdminAnswer::isStream).forEach(stream -> stream.end(stopped));
    long deadline = System.nanoTime() + STOP_MAX.toNanos();
    try {
      for (var thread : running.keySet()) {
        while (running.containsKey(thread) && System.nanoTime() - deadline < 0) {
          thread.join(10);
        }
      }
    } catch (InterruptedException hurried) {
      Thread.currentThread().interrupt();
    }
    running.values().forEach(answer -> answer.end(stopped));
  }
}
