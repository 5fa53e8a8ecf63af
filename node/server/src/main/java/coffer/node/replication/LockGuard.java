package coffer.node.replication;

import coffer.node.client.listing.State;
import coffer.store.lock.ObjectLock;
import coffer.store.replication.Omission;
import java.time.Instant;
import java.util.function.Consumer;

/**
 * Keeps an update from weakening the lock of a replica, which the destination's own users may have
 * placed. Only the change of a version's hold lifts the replica's, and only that of its retention
 * shortens the replica's. A resync or a change of tags does neither.
 *
 * @param kept hears if the replica keeps more than its version has
 */
record LockGuard(Task.Need need, Consumer<Omission> kept) {
  boolean mayShorten() {
    return need == Task.Need.RETENTION_CHANGED;
  }

  /**
   * The lock to send. Without a hold, it leaves the replica's as it is.
   *
   * @param there that of the replica
   */
  ObjectLock toSend(ObjectLock own, ObjectLock there) {
    var hold = own.legalHold().filter(isOn -> isOn || need == Task.Need.HOLD_CHANGED);
    var stronger =
        there
            .retention()
            .filter(present -> !mayShorten() && present.until().isAfter(Instant.now()))
            .filter(present -> own.retention().filter(one -> State.covers(one, present)).isEmpty());
    if (stronger.isPresent() && own.retention().isPresent() || there.isHeld() && hold.isEmpty()) {
      kept.accept(Omission.LOCK_KEPT);
    }
    if (stronger.isPresent() && own.retention().isEmpty()) {
      kept.accept(Omission.RETENTION_KEPT);
    }
    return new ObjectLock(stronger.or(own::retention), hold);
  }
}
