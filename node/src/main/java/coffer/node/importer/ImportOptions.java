package coffer.node.importer;

import coffer.node.importer.object.Job;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * What {@code coffer import} was asked to do.
 *
 * @param sourceName empty for its host and port
 * @param buckets empty for all
 * @param publicBuckets those that may be opened to everyone
 * @param deletionsMax for each bucket; empty for the usual limit
 * @param bytesPerSecond 0 for no limit, as for {@code versionsPerSecond}
 * @param patience for how long a side may fail before the run ends
 */
public record ImportOptions(
    Optional<String> from,
    Optional<String> sourceName,
    List<String> buckets,
    Set<String> publicBuckets,
    Optional<Path> iamExport,
    Optional<Path> bucketExport,
    Optional<Path> versionTable,
    Job.Mode mode,
    boolean deletes,
    OptionalLong deletionsMax,
    boolean merges,
    boolean rechecks,
    boolean overwrites,
    boolean skipsHiddenKeys,
    boolean verbose,
    long bytesPerSecond,
    long versionsPerSecond,
    int concurrency,
    Duration patience) {}
