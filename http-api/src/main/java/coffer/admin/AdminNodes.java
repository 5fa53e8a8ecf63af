package coffer.admin;

import java.util.List;

/** The nodes of a store, and the way to the others. */
public interface AdminNodes {
  AdminNode self();

  /** All nodes, including this one. Does not block. */
  List<AdminNode> all();

  /**
   * Passes an authorized request on. Blocks until the answer begins.
   *
   * @throws AdminException if the node is down or has no admin API
   */
  AdminReader forward(AdminNode to, AdminRequest request);

  /** The nodes of a standalone store. */
  record Standalone(AdminNode self) implements AdminNodes {
    @Override
    public List<AdminNode> all() {
      return List.of(self);
    }

    @Override
    public AdminReader forward(AdminNode to, AdminRequest request) {
      throw AdminException.unreachable("this node has no peers");
    }
  }
}
