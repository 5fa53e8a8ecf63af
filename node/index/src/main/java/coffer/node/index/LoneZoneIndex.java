package coffer.node.index;

import coffer.durable.DurableFile;
import coffer.node.index.database.StoppedRows;
import coffer.node.index.log.DamagedLogException;
import coffer.node.index.log.LogMembers;
import coffer.node.index.log.LogPeer;
import coffer.node.index.log.file.LogFiles;
import coffer.node.index.log.raft.ForcedQuorum;
import coffer.node.index.log.raft.RaftFolder;
import coffer.node.index.log.raft.RatisServer;
import coffer.node.index.log.standalone.StoppedLog;
import coffer.node.runtime.BadInodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The closed index of a node that is alone in its zone. Other zones can refill its replica of the
 * region, but its zone's group must be kept. All methods block.
 */
public final class LoneZoneIndex {
  private final RaftFolder raft;
  private final Path index;
  private final String zoneGroup;

  public LoneZoneIndex(Path data, String zone) {
    raft = new RaftFolder(data.resolve("raft"));
    index = data.resolve("index");
    zoneGroup = BucketGroups.ofZone(zone);
  }

  /** Whether the zone's log and rows are there, which shows that their disks are mounted. */
  public boolean hasZone() {
    return raft.formed(RaftFolder.groupId(zoneGroup))
        && Files.exists(index.resolve("zone/CURRENT"));
  }

  /** Whether the zone's log agrees that it has no other member. */
  public boolean isAlone() throws IOException {
    return !zoneLog().hasOtherMembers();
  }

  /** Throws a {@link DamagedLogException} unless the zone's log and rows can be opened. */
  public void verifyZone() throws IOException {
    var rows = index.resolve("zone");
    StoppedRows.requireEntries(rows, zoneLog().entries().purged());
    zoneLog().verifyFiles(StoppedRows.position(rows));
    new StoppedRows(rows).close();
  }

  private StoppedLog zoneLog() {
    return new StoppedLog(raft.directory(), zoneGroup);
  }

  /**
   * Deletes the region's log and rows. The node must then vote under a new id, and since its groups
   * share one id, that becomes the zone's only voter. After a crash, the next start finds the
   * region's log missing, and repeats this.
   */
  public void discardRegion() throws IOException {
    raft.forget(RaftFolder.groupId(BucketGroups.REGION));
    BadInodes.deleteOrSetAside(index.resolve(BucketGroups.REGION));
    DurableFile.forceFolder(index);
    var vote = LogFiles.readVote(raft.log(RaftFolder.groupId(zoneGroup)));
    long term = Long.parseLong(vote.getProperty("term"));
    var voter = new LogPeer(RatisServer.peerId(raft.directory()), "", 0);
    ForcedQuorum.request(
        raft.directory(), zoneGroup, term + 1, new LogMembers(List.of(voter), List.of()));
  }
}
