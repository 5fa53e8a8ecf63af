package coffer.node.index.log.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A segment file of a Ratis log: {@code log_<first>-<last>}, or {@code log_inprogress_<first>}
 * while entries are appended. For its content see {@link LogSegment}.
 *
 * @param first index of its first entry
 * @param last index of its last entry; -1 while entries are appended
 */
public record SegmentFile(Path path, long first, long last) {
  private static final Pattern NAME = Pattern.compile("log_(?:(\\d+)-(\\d+)|inprogress_(\\d+))");
  private static final long NO_LAST = -1;

  static SegmentFile inProgress(Path folder, long first) {
    return new SegmentFile(folder.resolve("log_inprogress_" + first), first, NO_LAST);
  }

  /** The non-empty segments in a folder, oldest first; none if the folder does not exist. */
  public static List<SegmentFile> in(Path folder) throws IOException {
    var found = new ArrayList<SegmentFile>();
    for (var segment : named(folder)) {
      if (Files.size(segment.path) > 0) {
        found.add(segment);
      }
    }
    return found;
  }

  /** As {@link #in}, by their names alone: it does not fail when a running log renames one. */
  public static List<SegmentFile> named(Path folder) throws IOException {
    var found = new ArrayList<SegmentFile>();
    if (Files.isDirectory(folder)) {
      try (var files = Files.newDirectoryStream(folder, "log_*")) {
        for (var file : files) {
          var name = NAME.matcher(file.getFileName().toString());
          if (name.matches()) {
            found.add(
                name.group(3) == null
                    ? new SegmentFile(
                        file, Long.parseLong(name.group(1)), Long.parseLong(name.group(2)))
                    : new SegmentFile(file, Long.parseLong(name.group(3)), NO_LAST));
          }
        }
      }
    }
    found.sort(Comparator.comparingLong(SegmentFile::first));
    return found;
  }

  public boolean open() {
    return last == NO_LAST;
  }

  /** Renames the segment, which gets no more entries; the folder is not synced. */
  SegmentFile closed(long lastEntry) throws IOException {
    var named = path.resolveSibling("log_" + first + "-" + lastEntry);
    Files.move(path, named, StandardCopyOption.ATOMIC_MOVE);
    return new SegmentFile(named, first, lastEntry);
  }
}
