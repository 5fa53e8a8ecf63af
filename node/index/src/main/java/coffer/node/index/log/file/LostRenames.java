package coffer.node.index.log.file;

import coffer.node.index.log.LogPosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats the renames and deletions of segments that a power cut has undone. Btrfs can keep a new
 * segment and lose such steps before it, unless the folder was flushed in between. A purge is never
 * flushed, and releases up to 0.5.0 flushed none of these steps. Whatever else is wrong stays as it
 * is, for {@link LogFiles#check} to report.
 */
final class LostRenames {
  private static final Logger LOG = LoggerFactory.getLogger(LostRenames.class);
  private static final long NO_TERM = -1;

  private LostRenames() {}

  /**
   * @param durable the last entry that the state machine holds without the log
   */
  static void repeat(Path folder, LogPosition durable) throws IOException {
    var segments = SegmentFile.in(folder);
    // With two overlaps, a truncation's deletions are lost too, and no name tells which are stale.
    int overlaps = 0;
    var lasts = new long[segments.size()];
    for (int at = 0; at + 1 < segments.size(); at++) {
      lasts[at] = lastEntry(segments.get(at));
      overlaps += lasts[at] >= segments.get(at + 1).first() ? 1 : 0;
    }
    for (int at = 0; overlaps <= 1 && at + 1 < segments.size(); at++) {
      var segment = segments.get(at);
      var next = segments.get(at + 1);
      if ((segment.open() || segment.last() >= next.first())
          && continues(next, segment, lasts[at])) {
        LOG.info("{} ends before {}, and is renamed", segment.path(), next.path().getFileName());
        segment.closed(next.first() - 1);
      }
    }
    dropPurged(SegmentFile.in(folder), durable);
  }

  private static long lastEntry(SegmentFile segment) throws IOException {
    return segment.open()
        ? segment.first()
            + LogFiles.readable(segment.path(), file -> LogSegment.read(file, segment.first()))
                .entries()
            - 1
        : segment.last();
  }

  /** Whether {@code next} follows a segment, or has replaced its last entries in a later term. */
  private static boolean continues(SegmentFile next, SegmentFile segment, long last)
      throws IOException {
    if (next.first() <= segment.first()) {
      return false;
    }
    long before = termOf(segment, next.first() - 1);
    if (before == NO_TERM) {
      return false;
    }
    long term = termOf(next, next.first());
    return last < next.first()
        ? term == NO_TERM || term >= before
        : term > Math.max(before, termOf(segment, next.first()));
  }

  private static long termOf(SegmentFile segment, long index) throws IOException {
    var term = new AtomicLong(NO_TERM);
    LogFiles.readable(
        segment.path(),
        file ->
            LogSegment.read(
                file,
                segment.first(),
                (at, _) -> {
                  if (at.index() == index) {
                    term.set(at.term());
                  }
                }));
    return term.get();
  }

  /** Deletes the segments before a gap, if the state machine has all entries up to its end. */
  private static void dropPurged(List<SegmentFile> segments, LogPosition durable)
      throws IOException {
    for (int at = segments.size() - 1; at > 0; at--) {
      long first = segments.get(at).first();
      if (first <= durable.index() + 1 && lastEntry(segments.get(at - 1)) < first - 1) {
        for (var purged : segments.subList(0, at)) {
          LOG.info("deleting {}, which was purged before", purged.path());
          Files.delete(purged.path());
        }
        return;
      }
    }
  }
}
