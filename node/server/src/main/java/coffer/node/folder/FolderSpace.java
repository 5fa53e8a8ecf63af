package coffer.node.folder;

import coffer.node.folder.part.Part;
import coffer.node.storage.disk.FreeSpace;
import coffer.node.storage.file.Inodes;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Whether the disks with a folder's keys, log and index have room for writes. Methods block. */
public final class FolderSpace {
  /** With fewer bytes or inodes, a start would run out of them half way, or soon after. */
  private static final long START_BYTES = 8L << 20;

  private static final long START_INODES = 16;

  /** Far more than the files that a start creates. */
  private static final long WRITE_INODES = 128;

  private FolderSpace() {}

  /**
   * Whether so little is free that a start for writing is not worth a try. A new process does not
   * wait for the count of inodes, and learns of their lack when its start fails.
   */
  public static boolean isExhausted(Path home) {
    return parts(home)
        .anyMatch(part -> lacksBytes(part, START_BYTES) || areFewer(Inodes.of(part), START_INODES));
  }

  /** Whether a node could start, and its index would then take changes. */
  public static boolean allowsWrites(Path home) {
    return shortage(home).isEmpty();
  }

  /** What must be freed before the folder {@link #allowsWrites}, in words for the operator. */
  static Optional<String> shortage(Path home) {
    return parts(home).flatMap(part -> shortageOf(part).stream()).findFirst();
  }

  private static Optional<String> shortageOf(Path part) {
    long bytes = bytesForWrites(part.toFile().getTotalSpace());
    if (lacksBytes(part, bytes)) {
      return Optional.of(
          "the disk of %s is full. Remove other files or enlarge it, until %d MiB are free"
              .formatted(part, Math.ceilDiv(bytes, 1 << 20)));
    }
    if (areFewer(Inodes.await(part), WRITE_INODES)) {
      return Optional.of(
          "the disk of %s is out of inodes. Remove other files, until %d are free"
              .formatted(part, WRITE_INODES));
    }
    return Optional.empty();
  }

  static long bytesForWrites(long totalBytes) {
    return Math.max(START_BYTES, FreeSpace.lastPartOf(totalBytes));
  }

  private static boolean lacksBytes(Path part, long bytes) {
    // A folder that is missing or cannot be measured has a size of 0.
    var disk = part.toFile();
    return disk.getTotalSpace() > 0 && disk.getUsableSpace() < bytes;
  }

  private static boolean areFewer(Optional<Inodes> inodes, long wanted) {
    return inodes.filter(counted -> counted.free() < wanted).isPresent();
  }

  private static Stream<Path> parts(Path home) {
    return Stream.of(Part.KEYS, Part.LOG, Part.INDEX).map(part -> part.in(home));
  }
}
