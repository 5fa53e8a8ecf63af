package coffer.node.index.log;

import java.util.List;

/**
 * The end of a replica's log, which decides how advanced the replica is.
 *
 * @param term the replica's current term
 * @param applied the last applied entry; it and all before it are committed
 * @param ends of the entries after it, the last one of each term, in order
 * @param voters the ids of the voters: one list, or two while the members change; none in a replica
 *     that no leader has reached yet
 */
public record LogTail(
    long term, LogPosition applied, List<LogPosition> ends, List<List<String>> voters) {
  public LogTail {
    ends = List.copyOf(ends);
    voters = voters.stream().map(List::copyOf).toList();
  }

  /** The last entry of the log. */
  public LogPosition last() {
    return ends.isEmpty() ? applied : ends.getLast();
  }

  /** Whether the log has an entry that another replica has applied. */
  public boolean has(LogPosition committed) {
    return committed.index() <= applied.index()
        || ends.stream()
            .filter(end -> end.index() >= committed.index())
            .findFirst()
            .filter(end -> end.term() == committed.term())
            .isPresent();
  }
}
