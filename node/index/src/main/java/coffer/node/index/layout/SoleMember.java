package coffer.node.index.layout;

import coffer.node.peer.Member;
import coffer.node.peer.Members;
import java.util.List;

/** The members of a standalone node: itself, without an address. */
record SoleMember(Member self) implements Members {
  static SoleMember of(String nodeId, String zone) {
    return new SoleMember(new Member(nodeId, zone, "", 0, "", Member.State.ACTIVE, ""));
  }

  @Override
  public List<Member> all() {
    return List.of(self);
  }
}
