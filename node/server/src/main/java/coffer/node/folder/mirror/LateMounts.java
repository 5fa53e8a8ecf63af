package coffer.node.folder.mirror;

import coffer.node.config.NodeConfiguration;
import coffer.node.storage.drive.DriveTimeouts;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The wait at a start for drives that are mounted late, and may have newer writes than the rest.
 */
public final class LateMounts {
  private static final Logger LOG = LoggerFactory.getLogger(LateMounts.class);
  private static final Duration POLL = Duration.ofMillis(250);

  private LateMounts() {}

  /** Blocks until most drives and most current folders are there, or the time is up. */
  public static void await(NodeConfiguration settings) {
    await(settings, Duration.ofMillis(Long.getLong("coffer.mount.wait.ms", 30_000)));
  }

  static void await(NodeConfiguration settings, Duration limit) {
    long deadline = System.nanoTime() + limit.toNanos();
    var told = "";
    while (System.nanoTime() - deadline < 0 && !Thread.currentThread().isInterrupted()) {
      var awaited = awaited(RosterSearch.mending(settings, DriveTimeouts.USUAL));
      if (awaited.isEmpty()) {
        return;
      }
      if (!awaited.equals(told)) {
        LOG.warn(
            "waiting up to {} s for {}, which may have newer writes", limit.toSeconds(), awaited);
        told = awaited;
      }
      LockSupport.parkNanos(Math.min(POLL.toNanos(), deadline - System.nanoTime()));
    }
  }

  private static String awaited(RosterSearch.Result found) {
    var present =
        found.drives().stream().map(each -> each.file().drive()).collect(Collectors.toSet());
    return Choice.names(
        found.newest().stream()
            .filter(roster -> !found.isMember() && !roster.isMajority(present))
            .flatMap(roster -> roster.drives().entrySet().stream())
            .filter(drive -> !present.contains(drive.getKey()))
            .map(Map.Entry::getValue)
            .filter(path -> !found.origin().uncopied().contains(path)));
  }
}
