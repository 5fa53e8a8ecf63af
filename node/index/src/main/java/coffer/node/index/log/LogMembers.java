package coffer.node.index.log;

import java.util.List;

/**
 * The replicas of a log.
 *
 * @param listeners replicas that receive every entry but do not vote
 */
public record LogMembers(List<LogPeer> voters, List<LogPeer> listeners) {
  public LogMembers {
    voters = List.copyOf(voters);
    listeners = List.copyOf(listeners);
  }
}
