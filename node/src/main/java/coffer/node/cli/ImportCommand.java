package coffer.node.cli;

import coffer.node.cli.option.StoreOptions;
import coffer.node.config.Quantities;
import coffer.node.config.StartException;
import coffer.node.importer.Import;
import coffer.node.importer.ImportOptions;
import coffer.node.importer.object.Job;
import coffer.node.importer.report.PrintedReport;
import coffer.store.object.ImportSource;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code coffer import}. */
@Command(
    name = "import",
    customSynopsis =
        "coffer import [--from URL] [--iam-export FILE] [--bucket-export FILE] [OPTIONS]",
    description = {
      "Copies buckets with all versions, and MinIO's users and policies, into a running Coffer.",
      "A repeated run copies only what has changed. The source is only read. Exits with 1 if"
          + " anything is not carried over."
    },
    footerHeading = "%nEnvironment:%n",
    footer = {
      "  AWS_ENDPOINT_URL, AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_PROFILE, AWS_CA_BUNDLE",
      "                       the target, as for the AWS CLI",
      "  COFFER_SOURCE_ACCESS_KEY_ID, COFFER_SOURCE_SECRET_ACCESS_KEY, COFFER_SOURCE_SESSION_TOKEN",
      "                       credentials for the source",
      "  COFFER_SOURCE_REGION, COFFER_SOURCE_CA_BUNDLE",
      "                       the region to try first (default: us-east-1), and its CA certificates"
    })
final class ImportCommand implements Runnable {
  private static final int CONCURRENCY_MAX = 256;

  @Option(
      names = "--from",
      paramLabel = "URL",
      description = "the S3 endpoint of MinIO or another store")
  private @Nullable String from;

  @Option(
      names = "--source-name",
      paramLabel = "NAME",
      description =
          "recorded with each version; give the old one if the source has moved (default: its"
              + " HOST:PORT)")
  private @Nullable String sourceName;

  @Option(
      names = "--bucket",
      paramLabel = "NAME",
      description = "imports only this bucket; can be repeated")
  private List<String> buckets = new ArrayList<>();

  @Option(
      names = "--public-bucket",
      paramLabel = "NAME",
      description = "lets the source's policy make this bucket public; can be repeated")
  private List<String> publicBuckets = new ArrayList<>();

  @Option(
      names = "--iam-export",
      paramLabel = "FILE",
      description = "the archive of mc admin cluster iam export")
  private @Nullable Path iamExport;

  @Option(
      names = "--bucket-export",
      paramLabel = "FILE",
      description = "takes bucket settings from the archive of mc admin cluster bucket export")
  private @Nullable Path bucketExport;

  @Option(
      names = "--dry-run",
      description = "prints what would be copied and what cannot be, and writes nothing")
  private boolean dryRun;

  @Option(names = "--verify", description = "compares every version by content, and writes nothing")
  private boolean verify;

  @Option(
      names = "--delete",
      description = "deletes versions that came from this source, and that it no longer has")
  private boolean delete;

  @Option(
      names = "--max-delete",
      paramLabel = "N",
      description =
          "deletes nothing in a bucket if more versions would go (default: a tenth of them, or 10,"
              + " but not all)")
  private @Nullable Long maxDelete;

  @Option(
      names = "--merge",
      description = "imports into buckets that have other objects, and keeps those")
  private boolean merge;

  @Option(
      names = "--recheck",
      description = "asks the source for the tags and the lock of every version")
  private boolean recheck;

  @Option(
      names = "--overwrite",
      description =
          "settles conflicts in favor of the source: replaces tags and bucket settings, lifts legal"
              + " holds, and takes versions of an unrecorded source for its own")
  private boolean overwrite;

  @Option(
      names = "--skip-hidden-keys",
      description =
          "does not search for keys that MinIO leaves out of its listings, and so deletes nothing")
  private boolean skipHiddenKeys;

  @Option(
      names = "--version-table",
      paramLabel = "FILE",
      description = "writes old and new version ids to this CSV file")
  private @Nullable Path versionTable;

  @Option(
      names = "--rate",
      paramLabel = "SIZE",
      description = "reads at most so much per second, for example 100MiB")
  private @Nullable String rate;

  @Option(
      names = "--object-rate",
      paramLabel = "N",
      description = "copies at most so many versions per second")
  private @Nullable Integer objectRate;

  @Option(
      names = "--concurrency",
      paramLabel = "N",
      description = "keys that are copied at a time (default: 32)")
  private int concurrency = 32;

  @Option(
      names = "--retry-for",
      paramLabel = "TIME",
      description = "how long a server may fail before the run ends (default: 5min)")
  private String retryFor = "5min";

  @Option(names = "--verbose", description = "prints every version that is copied or deleted")
  private boolean verbose;

  @Mixin private StoreOptions store = new StoreOptions();

  @Override
  public void run() {
    // Keys are UTF-8, whatever the locale.
    var out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    var report = new PrintedReport(out, dryRun, store.json());
    new Import(options(), System.getenv(), report, System.err).run(store.awsFirst()::signed);
  }

  private ImportOptions options() {
    refuse(
        from == null && iamExport == null && bucketExport == null,
        "coffer import needs --from, --iam-export or --bucket-export");
    refuse(
        from == null
            && (verify
                || delete
                || recheck
                || versionTable != null
                || rate != null
                || objectRate != null),
        "--verify, --delete, --recheck, --version-table and the rates need --from");
    refuse(
        from == null && bucketExport == null && (merge || !buckets.isEmpty()),
        "--bucket and --merge need --from or --bucket-export");
    refuse(
        verify && (dryRun || delete || merge || iamExport != null || bucketExport != null),
        "--verify only compares objects: leave out --dry-run, --delete, --merge and the exports");
    refuse(
        from == null && (sourceName != null || skipHiddenKeys),
        "--source-name and --skip-hidden-keys need --from");
    refuse(
        sourceName != null && !ImportSource.NAME.matcher(sourceName).matches(),
        "--source-name needs 1 to 256 letters, digits and ._:-");
    refuse(
        overwrite && (verify || from == null && bucketExport == null),
        "--overwrite needs --from or --bucket-export, and no --verify");
    refuse(
        maxDelete != null && (!delete || maxDelete < 0),
        "--max-delete needs --delete, and a number from 0");
    refuse(
        !publicBuckets.isEmpty() && (verify || from == null && bucketExport == null),
        "--public-bucket needs --from or --bucket-export, and no --verify");
    refuse(dryRun && versionTable != null, "--dry-run writes no --version-table");
    refuse(
        concurrency < 1 || concurrency > CONCURRENCY_MAX,
        "--concurrency needs a number from 1 to " + CONCURRENCY_MAX);
    refuse(objectRate != null && objectRate < 1, "--object-rate needs a number above 0");
    return new ImportOptions(
        Optional.ofNullable(from),
        Optional.ofNullable(sourceName),
        List.copyOf(buckets),
        Set.copyOf(publicBuckets),
        Optional.ofNullable(iamExport),
        Optional.ofNullable(bucketExport),
        Optional.ofNullable(versionTable),
        verify ? Job.Mode.VERIFY : dryRun ? Job.Mode.DRY_RUN : Job.Mode.COPY,
        delete,
        maxDelete == null ? OptionalLong.empty() : OptionalLong.of(maxDelete),
        merge,
        recheck,
        overwrite,
        skipHiddenKeys,
        verbose,
        rate == null ? 0 : Quantities.rate("--rate", rate),
        objectRate == null ? 0 : objectRate,
        concurrency,
        Quantities.duration("--retry-for", retryFor));
  }

  private static void refuse(boolean wrong, String message) {
    if (wrong) {
      throw new StartException(message);
    }
  }
}
