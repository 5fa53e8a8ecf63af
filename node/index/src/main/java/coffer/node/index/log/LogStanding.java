package coffer.node.index.log;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The state of a replica's log at one moment.
 *
 * @param leads in {@code term}
 * @param last its last entry, if the log has any
 * @param applied the last entry that it has passed, also one without changes; term 0 once purged
 * @param voters old and new ones while they change
 * @param held by Raft peer id, an index up to which that replica has stored committed entries
 */
public record LogStanding(
    long term,
    boolean leads,
    LogPosition last,
    LogPosition applied,
    Set<String> voters,
    Map<String, Long> held) {
  /** A running log. Never blocks for long. */
  @FunctionalInterface
  public interface Source {
    /**
     * Empty while the replica is closed.
     *
     * @param appliedMax the highest index to give as {@code applied}
     */
    Optional<LogStanding> standing(long appliedMax);
  }
}
