package coffer.node.index.erasure;

import coffer.node.index.database.FolderSwap;
import coffer.node.runtime.Folders;
import coffer.node.runtime.Waiter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The old files of the index that a node keeps for others: checkpoints for backups, mirrors and
 * replicas that catch up, and the log for those replicas. Files are told apart by their inodes,
 * since they are hard links and get renamed. Blocks.
 *
 * @param data the folder that the node runs from
 */
record Checkpoints(Path data) {
  /** Returns once all such files that exist now are gone. */
  void awaitRelease(Waiter waiter) throws IOException {
    var databases = Folders.list(data.resolve("index"));
    var forBackups = List.of(data.resolve("backup"));
    var forReplicas = new ArrayList<>(databases.stream().map(FolderSwap::transfers).toList());
    Folders.list(data.resolve("raft")).forEach(group -> forReplicas.add(group.resolve("kept")));

    var old = inodes(forBackups, Integer.MAX_VALUE);
    old.addAll(inodes(forReplicas, Integer.MAX_VALUE));
    // The files that the databases still use have been erased already.
    old.removeAll(inodes(databases, 1));
    waiter.until(
        "a backup or restore to end",
        () -> Collections.disjoint(old, inodes(forBackups, Integer.MAX_VALUE)));
    waiter.until(
        "a replica or mirror to catch up",
        () -> Collections.disjoint(old, inodes(forReplicas, Integer.MAX_VALUE)));
  }

  private static Set<Object> inodes(List<Path> paths, int depth) throws IOException {
    var inodes = new HashSet<Object>();
    for (var path : paths) {
      try {
        if (Files.isRegularFile(path)) {
          inodes.add(Files.readAttributes(path, BasicFileAttributes.class).fileKey());
        } else if (depth > 0 && !path.endsWith("lost+found")) {
          inodes.addAll(inodes(Folders.list(path), depth - 1));
        }
      } catch (NoSuchFileException released) {
        // Its owner has deleted it meanwhile.
      }
    }
    return inodes;
  }
}
