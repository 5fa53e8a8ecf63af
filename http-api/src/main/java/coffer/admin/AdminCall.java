package coffer.admin;

import java.util.List;
import java.util.function.Consumer;

/** A call in progress, as its handler sees it. Safe for use by several threads. */
public final class AdminCall {
  private final AdminApi api;
  private final AdminCaller caller;
  private final AdminApi.Permissions permissions;
  private final AdminAnswer answer;
  private final boolean local;

  AdminCall(
      AdminApi api,
      AdminCaller caller,
      AdminApi.Permissions permissions,
      AdminAnswer answer,
      boolean local) {
    this.local = local;
    this.api = api;
    this.caller = caller;
    this.permissions = permissions;
    this.answer = answer;
  }

  public AdminCaller caller() {
    return caller;
  }

  /** Whether the call came by this node's own socket: not by the S3 port, and not forwarded. */
  public boolean isLocal() {
    return local;
  }

  public AdminNode self() {
    return api.nodes().self();
  }

  /** All nodes, including this one. */
  public List<AdminNode> nodes() {
    return api.nodes().all();
  }

  /** False once the client has left or the node stops. */
  public boolean isOpen() {
    return answer.isOpen();
  }

  /** Blocks while the call {@link #isOpen}. */
  public void awaitEnd() {
    answer.awaitEnd();
  }

  /**
   * Calls an operation on a node, which may be this one, as a part of this call: it is neither
   * authorized nor audited again. Blocks.
   *
   * @throws AdminException if it fails, or the node is down or starting
   */
  public <I, O> O ask(AdminNode node, AdminRoute<I, O> route, I input) {
    try (var reader = api.within(caller, node, route, input)) {
      return AdminJson.output(reader.whole(), route.output());
    }
  }

  /** As {@link #ask}, for a stream. Blocks until that ends, or this call is no longer open. */
  public <I, O> void follow(AdminNode node, AdminRoute<I, O> route, I input, Consumer<O> lines) {
    try (var reader = api.within(caller, node, route, input)) {
      reader.forEach(this::isOpen, json -> lines.accept(AdminJson.output(json, route.output())));
    }
  }

  boolean allows(AdminRoute<?, ?> route) {
    return (local || !route.is(AdminRoute.Trait.LOCAL_ONLY))
        && permissions.denial(route.action()).isEmpty();
  }

  void send(byte[] json) {
    if (!answer.send(json)) {
      throw AdminException.unavailable("the client has left");
    }
  }
}
