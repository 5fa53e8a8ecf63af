package coffer.node.admin;

import coffer.admin.AdminApi;
import coffer.admin.AdminRoute;
import coffer.store.event.Outboxes;
import coffer.store.event.Site;
import coffer.store.event.Targets;

/** The operation by which the operator takes note of dropped events, which ends their report. */
public record DropRoutes(Outboxes outboxes, Targets<Site> sites) {
  public static final AdminRoute<AdminRoute.None, Acknowledged> ACKNOWLEDGE =
      AdminRoute.post(
          "targets/acknowledge", "AcknowledgeDrops", AdminRoute.None.class, Acknowledged.class);

  /** The number of dropped events that nobody had acknowledged before. */
  public record Acknowledged(long events) {}

  public void addTo(AdminApi api) {
    api.add(ACKNOWLEDGE, (_, _) -> acknowledge());
  }

  /** Blocks. */
  private Acknowledged acknowledge() {
    long events = 0;
    for (var backlog : outboxes.backlogs().toCompletableFuture().join()) {
      if (backlog.dropped() > backlog.settled() && !catchesUp(backlog.outbox())) {
        outboxes.settle(backlog.outbox(), backlog.dropped()).toCompletableFuture().join();
        events += backlog.dropped() - backlog.settled();
      }
    }
    return new Acknowledged(events);
  }

  /** A site makes up for its drops by a scan, which would not begin once they are settled. */
  private boolean catchesUp(String outbox) {
    var target = Outboxes.targetOf(outbox);
    return target.equals(Site.KIND + Site.LOCAL)
        || (target.startsWith(Site.KIND) && sites.find(target).isPresent());
  }
}
