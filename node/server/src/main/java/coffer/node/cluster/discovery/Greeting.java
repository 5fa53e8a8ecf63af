package coffer.node.cluster.discovery;

import coffer.node.peer.Member;
import coffer.node.peer.Roster;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What two nodes tell each other of their addresses, as JSON.
 *
 * @param run random for each start, since two addresses may lead to one process
 * @param members in an answer: all nodes, where the answering one dials them
 * @param twin in an answer: where another process runs as the caller
 * @param roster the members in the sender's rows; absent while it starts
 */
record Greeting(
    Member self, String run, List<Member> members, @Nullable Member twin, @Nullable Roster roster) {
  Greeting {
    members = List.copyOf(members);
  }
}
