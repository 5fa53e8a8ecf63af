package coffer.node.importer.object;

import coffer.node.importer.report.PrintedReport;
import coffer.node.importer.report.Progress;
import coffer.node.importer.report.VersionTable;
import coffer.node.importer.side.Limits;
import coffer.node.importer.side.Side;
import coffer.node.importer.side.Workers;
import java.util.OptionalLong;

/**
 * What the work on all buckets shares.
 *
 * @param deletes whether imported versions that the source no longer has are deleted
 * @param deletionsMax for each bucket; empty for the usual limit of {@link Deletions}
 * @param rechecks whether tags and locks are read version by version where listings lack them
 * @param overwrites whether the source's tags, legal holds and settings replace those of the target
 */
public record Job(
    Mode mode,
    boolean deletes,
    OptionalLong deletionsMax,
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
