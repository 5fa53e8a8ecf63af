package coffer.node.importer.object;

import coffer.node.importer.report.PrintedReport;
import coffer.node.importer.report.Progress;
import coffer.node.importer.report.VersionTable;
import coffer.node.importer.side.Limits;
import coffer.node.importer.side.Side;
import coffer.node.importer.side.Workers;

/**
 * What the work on all buckets shares.
 *
 * @param deletes whether imported versions that the source no longer has are deleted
 * @param rechecks whether tags and locks are read version by version where listings lack them
 * @param overwrites whether the source's tags, legal holds and settings replace those of the target
 */
public record Job(
    Mode mode,
    boolean deletes,
    boolean rechecks,
    boolean overwrites,
    boolean verbose,
    Side target,
    KmsKeys keys,
    Limits limits,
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
}
