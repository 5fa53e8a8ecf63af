package coffer.node.cli.importer.object;

import coffer.node.cli.importer.report.PrintedReport;
import coffer.node.cli.importer.report.Progress;
import coffer.node.cli.importer.report.VersionTable;
import coffer.node.cli.importer.side.Side;
import coffer.node.runtime.pace.Throttle;

/**
 * What the work on all buckets shares.
 *
 * @param deletes whether imported versions that the source no longer has are deleted
 * @param rechecks whether tags and locks are read version by version where listings lack them
 * @param bytes the limit of bytes read from the source
 * @param requests the limit of versions that are copied or compared
 */
public record Job(
    Mode mode,
    boolean deletes,
    boolean rechecks,
    boolean verbose,
    Side target,
    KmsKeys keys,
    Throttle bytes,
    Throttle requests,
    Workers workers,
    PrintedReport report,
    Progress progress,
    VersionTable table) {
  /** Only a copy writes. */
  public enum Mode {
    COPY,
    DRY_RUN,
    VERIFY
  }

  /** Counts bytes that were read, and waits until they fit the limit. */
  void read(int count) {
    progress.moved(count);
    take(bytes, count);
  }

  /** Waits until one more version fits the limit. */
  void begin() {
    take(requests, 1);
  }

  private static void take(Throttle limit, long count) {
    try {
      limit.take(count);
    } catch (InterruptedException stopped) {
      throw Side.interrupted();
    }
  }
}
