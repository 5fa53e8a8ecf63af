package coffer.node.index.log;

import java.io.IOException;
import java.io.InputStream;

/**
 * The configuration of a Raft group that this process is a member of.
 *
 * @param founder whether to form the group, with this replica as the only voter, if it was never
 *     formed here; other replicas wait until the leader adds them
 * @param snapshots for a replica that lacks entries which the leader has purged
 * @param terms for read barriers at a leader
 * @param catchUp tried before {@code snapshots}
 */
public record LogGroup(
    LogApplier applier,
    boolean founder,
    SnapshotSource snapshots,
    VoterTerms terms,
    CatchUp catchUp,
    LogGate gate) {

  /** A group whose replicas catch up by snapshots alone. */
  public LogGroup(LogApplier applier, boolean founder, SnapshotSource snapshots, VoterTerms terms) {
    this(applier, founder, snapshots, terms, CatchUp.NONE, LogGate.OPEN);
  }

  public LogGroup behind(LogGate other) {
    return new LogGroup(applier, founder, snapshots, terms, catchUp, other);
  }

  /** The source of snapshots. */
  @FunctionalInterface
  public interface SnapshotSource {
    /**
     * Opens a snapshot of the leader, for {@link LogApplier#installSnapshot}. Blocks.
     *
     * @param leader the id of the group's leader
     */
    InputStream fetch(String group, String leader) throws IOException;
  }
}
