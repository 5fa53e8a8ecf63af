package coffer.node.index.log.standalone;

import coffer.durable.DurableFile;
import coffer.node.index.log.DamagedLogException;
import coffer.node.index.log.LogApplier;
import coffer.node.index.log.ReplicatedLog;
import coffer.node.index.log.ReplicatedLogs;
import coffer.node.index.log.file.SegmentFile;
import coffer.node.index.log.file.SegmentWriter;
import coffer.node.index.log.raft.RaftFolder;
import coffer.node.index.log.raft.RatisServer;
import coffer.node.runtime.DiskAccess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The logs of a standalone node. Its own disk is the quorum, so the proposing thread writes, syncs
 * and applies an entry ({@link StandaloneLog}). The files are the same as those of a {@link
 * RatisServer}, which can take them over at a later start, when the node becomes part of a cluster.
 */
public final class StandaloneLogs implements ReplicatedLogs {
  private final Map<String, StandaloneLog> logs;

  private StandaloneLogs(Map<String, StandaloneLog> logs) {
    this.logs = logs;
  }

  /**
   * Opens the logs, or creates them, and replays the entries that the state machines lack.
   *
   * @param directory on the data disk; created if missing
   * @param groups the state machines by the name of the group, which never changes
   * @throws UncheckedIOException when the logs cannot be opened
   * @throws DamagedLogException when one has lost acknowledged entries
   */
  public static StandaloneLogs open(
      Path directory, Map<String, ? extends LogApplier> groups, DiskAccess disks) {
    var opened = new StandaloneLogs(new LinkedHashMap<>());
    try {
      var folder = RaftFolder.made(directory);
      for (var group : groups.entrySet()) {
        opened.logs.put(
            group.getKey(), StandaloneLog.open(folder, group.getKey(), group.getValue(), disks));
      }
      return opened;
    } catch (IOException e) {
      opened.close();
      throw new UncheckedIOException("cannot open the log in " + directory, e);
    } catch (RuntimeException e) {
      opened.close();
      throw e;
    }
  }

  /**
   * Creates what is missing of the groups' logs, for an operator who has given that up. The next
   * start continues behind the state machines.
   */
  public static void formMissing(Path directory, List<String> groups) throws IOException {
    var folder = RaftFolder.made(directory);
    for (var group : groups) {
      var id = RaftFolder.groupId(group);
      var files = folder.log(id);
      DurableFile.createFolders(files);
      var first = StandaloneVote.form(files, folder.peer());
      if (SegmentFile.in(files).isEmpty()) {
        Files.deleteIfExists(folder.mark(id));
        try (var writer = new SegmentWriter(files, first.getIndex())) {
          writer.append(first);
        }
      }
      folder.setFormed(id);
    }
  }

  @Override
  public ReplicatedLog replicatedLog(String group) {
    var log = logs.get(group);
    if (log == null) {
      throw new IllegalArgumentException("no group " + group);
    }
    return log;
  }

  @Override
  public void close() {
    logs.values().forEach(StandaloneLog::close);
  }
}
