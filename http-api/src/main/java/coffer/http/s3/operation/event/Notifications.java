package coffer.http.s3.operation.event;

import coffer.store.event.TargetAccess;
import java.util.List;

/**
 * Those who can get the events of a bucket.
 *
 * @param targets one for each kind
 * @param listeners of this node
 */
public record Notifications(List<TargetAccess> targets, Listeners listeners) {
  public Notifications {
    targets = List.copyOf(targets);
  }
}
