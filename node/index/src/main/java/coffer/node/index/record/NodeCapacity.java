package coffer.node.index.record;

import java.util.Collections;
import java.util.List;

/**
 * What a node's drives hold and can hold.
 *
 * @param driveBytes for each drive that works: what it holds, and what it can still take
 * @param drives as configured, with the data folder, without those that are drained
 * @param full whether none of them has room for new blobs
 */
public record NodeCapacity(List<Long> driveBytes, long usedBytes, int drives, boolean full) {
  public NodeCapacity {
    driveBytes = List.copyOf(driveBytes);
    if (usedBytes < 0
        || drives < Math.max(1, driveBytes.size())
        || driveBytes.stream().anyMatch(bytes -> bytes < 0)) {
      throw new IllegalArgumentException("not the capacity of a node");
    }
  }

  /** That of an empty node with drives of one size. */
  public static NodeCapacity even(long bytes, int drives) {
    return new NodeCapacity(Collections.nCopies(drives, bytes / drives), 0, drives, false);
  }

  public long bytes() {
    return driveBytes.stream().mapToLong(Long::longValue).sum();
  }

  public int workingDrives() {
    return driveBytes.size();
  }
}
