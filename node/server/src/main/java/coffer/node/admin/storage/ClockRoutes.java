package coffer.node.admin.storage;

import coffer.admin.AdminApi;
import coffer.admin.AdminException;
import coffer.admin.AdminRoute;
import coffer.node.runtime.clock.NodeClock;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The operation by which an operator confirms a node's clock, so that expiry resumes. */
public record ClockRoutes(NodeClock clock) {
  /**
   * A confirmation.
   *
   * @param time by the caller's clock, in ms since 1970; null if the caller has read the node's
   */
  public record Confirm(@Nullable Long time) {}

  /** The node, and the time that it trusts now, in ms since 1970. */
  public record Confirmed(String node, long time) {}

  public static final AdminRoute<Confirm, Confirmed> CONFIRM =
      AdminRoute.post("clock/confirm", "ConfirmClock", Confirm.class, Confirmed.class);

  public void addTo(AdminApi api) {
    api.add(
        CONFIRM,
        (asked, call) -> {
          if (asked.time() != null) {
            requireNear(
                Instant.ofEpochMilli(clock.reading().now()), Instant.ofEpochMilli(asked.time()));
          }
          return new Confirmed(call.self().name(), clock.confirm().toEpochMilli());
        });
  }

  /** A wrong clock that is confirmed lets objects and keys expire early. */
  static void requireNear(Instant node, Instant caller) {
    if (Duration.between(node, caller).abs().compareTo(NodeClock.APART_MAX) > 0) {
      throw AdminException.conflict(
          "the node's clock says %s, but yours says %s: first correct the one that is wrong"
              .formatted(node, caller));
    }
  }
}
