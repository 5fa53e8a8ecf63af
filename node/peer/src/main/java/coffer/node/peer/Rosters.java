package coffer.node.peer;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides which nodes this one talks to, by the newest {@link Roster} that it knows.
 *
 * <p>Its own rows are not enough. A node that was down while others joined would refuse a leader
 * that is new to it, and so never get the row of that leader. Nodes therefore send their rosters
 * with each greeting. A removed node gains nothing by that: every roster that lists it is older
 * than its removal.
 *
 * <p>Only rosters that list this node belong here. Safe for use by several threads; never blocks.
 */
public final class Rosters {
  /**
   * A peer's roster expires unless it is repeated. Otherwise one from a history that the operator
   * has discarded could overrule this node's rows until the next restart.
   */
  static final Duration RECEIVED_LIFETIME = Duration.ofSeconds(30);

  private record Received(Roster roster, long atNanos) {}

  private final LongSupplier nanoTime;
  private volatile @Nullable Roster own;
  private volatile @Nullable Received received;

  public Rosters(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Takes the roster of this node's rows. */
  public void applied(Roster roster) {
    own = roster;
  }

  /** Takes the roster of another node's rows. */
  public synchronized void received(Roster roster) {
    var previous = received;
    if (previous == null || hasExpired(previous) || !previous.roster.isNewerThan(roster)) {
      received = new Received(roster, nanoTime.getAsLong());
    }
  }

  /** The roster to send to peers; empty until this node's rows list it. */
  public Optional<Roster> own() {
    return Optional.ofNullable(own);
  }

  /** Whether the node is known not to be a member. */
  public boolean excludes(String nodeId) {
    var roster = newest();
    return roster != null && !roster.lists(nodeId);
  }

  private @Nullable Roster newest() {
    var local = own;
    var remote = received;
    if (remote == null || (local != null && !remote.roster.isNewerThan(local))) {
      return local;
    }
    return local != null && hasExpired(remote) ? local : remote.roster;
  }

  private boolean hasExpired(Received remote) {
    return nanoTime.getAsLong() - remote.atNanos > RECEIVED_LIFETIME.toNanos();
  }
}
