package coffer.node.cluster.rotation;

import coffer.node.peer.Member;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The choice of nodes to ask whether this one has missed a rotation: those that have never
 * answered, and one of the others in turn. No rotation goes on without a member that runs, so an
 * answer seldom changes, and the calls of an idle cluster need not grow with the square of its
 * size. For one thread.
 */
final class PeerRounds {
  private final Set<String> answered = new HashSet<>();
  private long round;

  List<Member> next(List<Member> others) {
    var asked = new ArrayList<Member>();
    var known = new ArrayList<Member>();
    others.forEach(member -> (answered.contains(member.nodeId()) ? known : asked).add(member));
    if (!known.isEmpty()) {
      asked.add(known.get(Math.floorMod(round++, known.size())));
    }
    return asked;
  }

  /**
   * @param answers in the order of {@code asked}
   */
  void record(List<Member> asked, PeerKeys answers) {
    for (int i = 0; i < asked.size(); i++) {
      if (!(answers.peers().get(i) instanceof PeerKeys.Silent)) {
        answered.add(asked.get(i).nodeId());
      }
    }
  }
}
