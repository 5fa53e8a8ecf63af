package coffer.simulation.check;

import coffer.simulation.jvm.Patch;
import coffer.simulation.jvm.Site;
import coffer.simulation.jvm.hook.Hooks;

/** Methods that run only after a fault. A report names those that no seed has reached. */
public enum RareBranch {
  PIECE_REWRITTEN("coffer.node.storage.disk.Disk#replace"),
  SURPLUS_BESIDE_AN_EMPTY_SLOT("coffer.node.storage.rebuild.Surplus#hasArrived"),
  DRIVE_TAKEN_OUT("coffer.node.storage.drive.Drive#takeOut"),
  UNNAMED_FILE_AFTER_A_CRASH("coffer.node.storage.file.BlobFiles#whole"),
  COMMIT_WITH_A_REMOVED_HOLDER("coffer.node.peer.placement.PlacedBlob#mostInOneDomain"),
  RAFT_ENTRIES_REPLACED("coffer.node.index.log.raft.FlushedAppends#isOver"),
  REPLICA_BEHIND_THE_LOG("coffer.node.index.log.raft.SnapshotInstall#start"),
  FOLLOWER_WENT_BACK("coffer.node.index.log.raft.FollowerProgress#lowerMatch"),
  STALLED_LEADER_RESIGNED("coffer.node.index.log.raft.StalledLeader#resign"),
  REPLICA_REOPENED("coffer.node.index.log.raft.RaftRoleMonitor#reopen"),
  INDEX_REFILLED("coffer.node.start.Refill#discardReplicas"),
  NODE_RESTARTED_ITSELF("coffer.node.start.Node#startAgain");

  private final Site site;

  RareBranch(String method) {
    site = new Site(method, Site.Point.START);
  }

  public Patch countedIn(Coverage coverage) {
    return new Patch(
        site,
        _ -> {
          coverage.reached(label());
          return Hooks.PROCEED;
        });
  }

  String label() {
    return "branch: " + name();
  }
}
