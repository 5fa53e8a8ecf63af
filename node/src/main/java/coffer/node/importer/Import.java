package coffer.node.importer;

import coffer.node.client.S3Access;
import coffer.node.client.SignedClient;
import coffer.node.config.StartException;
import coffer.node.importer.bucket.BucketExport;
import coffer.node.importer.bucket.Settings;
import coffer.node.importer.bucket.TargetBucket;
import coffer.node.importer.hidden.HiddenKeySearch;
import coffer.node.importer.iam.IamImport;
import coffer.node.importer.object.Job;
import coffer.node.importer.object.KmsKeys;
import coffer.node.importer.report.PrintedReport;
import coffer.node.importer.report.Progress;
import coffer.node.importer.report.Tally;
import coffer.node.importer.report.Tally.Outcome;
import coffer.node.importer.report.VersionTable;
import coffer.node.importer.side.Limits;
import coffer.node.importer.side.Listings;
import coffer.node.importer.side.Side;
import coffer.node.importer.side.SideFailure;
import coffer.node.importer.side.Workers;
import coffer.node.importer.verify.Comparison;
import coffer.node.runtime.pace.Throttle;
import coffer.stage.Reason;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** One run of {@code coffer import}. It keeps nothing: the next compares both sides again. */
public final class Import {
  private static final String SOURCE = "COFFER_SOURCE_";

  private final ImportOptions options;
  private final Map<String, String> environment;
  private final PrintedReport report;
  private final PrintStream progress;

  /**
   * @param environment with the source's credentials
   */
  public Import(
      ImportOptions options,
      Map<String, String> environment,
      PrintedReport report,
      PrintStream progress) {
    this.options = options;
    this.environment = environment;
    this.report = report;
    this.progress = progress;
  }

  /**
   * @throws StartException if the run ends early, leaves something behind or finds a difference
   */
  public void run(Supplier<SignedClient> ofTarget) {
    long start = System.nanoTime();
    var exported =
        options
            .bucketExport()
            .<Map<String, Settings>>map(file -> BucketExport.read(file, report))
            .orElse(Map.of());
    var identities = options.iamExport().map(IamImport::read);
    try (var from = options.from().map(this::sourceClient).orElse(null);
        var to = ofTarget.get();
        var workers = new Workers(options.concurrency());
        var table = VersionTable.open(options.versionTable())) {
      var target = new Side("target", to, options.patience());
      var source =
          Optional.ofNullable(from)
              .map(client -> greet(new Side("source", client, options.patience()), to));
      var origin =
          Optional.ofNullable(from)
              .map(client -> options.sourceName().orElse(TargetBucket.origin(client.endpoint())));
      var account = account(target);
      var limits =
          new Limits(
              limit(options.bytesPerSecond()),
              limit(options.versionsPerSecond()),
              new Progress(start));
      boolean verifies = options.mode() == Job.Mode.VERIFY;
      var search =
          new HiddenKeySearch(
              options.skipsHiddenKeys(),
              workers,
              limits,
              report,
              verifies ? report::unverified : report::leftBehind);
      Tally tally;
      if (verifies) {
        var comparison = new Comparison(workers, limits, search, report, table);
        tally =
            new Verification(source.orElseThrow(), target, origin.orElseThrow(), comparison)
                .run(options.buckets(), progress);
      } else {
        tally =
            new BucketImport(
                    job(target, account, limits, workers, table),
                    source,
                    origin,
                    account,
                    options.merges(),
                    options.publicBuckets(),
                    search)
                .run(options.buckets(), exported, progress);
      }
      table.commit();
      // Last, so that no application finds a bucket before its policy is in force.
      identities.ifPresent(export -> identities(export, to));
      conclude(tally, source.isPresent(), Duration.ofNanos(System.nanoTime() - start));
    } catch (SideFailure failed) {
      throw new StartException(Reason.of(failed));
    }
  }

  private Job job(Side target, String account, Limits limits, Workers workers, VersionTable table) {
    return new Job(
        options.mode(),
        options.deletes(),
        options.deletionsMax(),
        options.rechecks(),
        options.overwrites(),
        options.verbose(),
        target,
        new KmsKeys(target, account, options.mode() == Job.Mode.DRY_RUN, report),
        limits,
        workers,
        report,
        limits.progress(),
        table);
  }

  private void identities(IamImport export, SignedClient target) {
    var root = environment.get(SOURCE + "ACCESS_KEY_ID");
    (root == null ? export : export.withRoot(root))
        .run(target, options.mode() == Job.Mode.DRY_RUN, report);
  }

  private SignedClient sourceClient(String url) {
    return SignedClient.of(S3Access.ofSource(url, environment));
  }

  /** Returns the source in its region. A wrong address or credential fails at once. */
  private Side greet(Side source, SignedClient target) {
    if (TargetBucket.origin(source.client().endpoint())
        .equals(TargetBucket.origin(target.endpoint()))) {
      throw new StartException(
          "--from names the target itself: --url or AWS_ENDPOINT_URL must name Coffer");
    }
    if (options.buckets().isEmpty()) {
      return source.inRegionOf("/", Map.of());
    }
    var bucket = "/" + options.buckets().getFirst();
    try {
      source
          .inRegionOf(bucket, Listings.ONE_KEY)
          .get(bucket, Listings.ONE_KEY)
          .xml("ListBucketResult");
    } catch (SideFailure failed) {
      // A bucket that is missing is reported with the others.
      if (!failed.remote().code().equals("NoSuchBucket")) {
        throw failed;
      }
    }
    return source;
  }

  private static String account(Side target) {
    try {
      return target
          .once(() -> target.client().query("sts", "GetCallerIdentity", Map.of()))
          .childText("Account")
          .orElse("");
    } catch (SideFailure failed) {
      boolean other = failed.status() != 0 && failed.status() != 403;
      throw new StartException(
          failed.getMessage() + (other ? " (is " + target.client().endpoint() + " Coffer?)" : ""));
    }
  }

  private static Throttle limit(long perSecond) {
    return perSecond == 0 ? count -> {} : Throttle.of(perSecond, Duration.ZERO);
  }

  private void conclude(Tally tally, boolean withObjects, Duration taken) {
    boolean dryRun = options.mode() == Job.Mode.DRY_RUN;
    if (withObjects) {
      report.line("total: " + tally.text(dryRun) + "; " + Progress.duration(taken.toSeconds()));
    }
    if (tally.count(Outcome.OVERTAKEN) > 0) {
      report.line(
          "The source is still in use: run the import again after its writers have stopped.");
    }
    if (tally.count(Outcome.GONE) > 0) {
      report.line("To delete the versions that are gone from the source, add --delete.");
    }
    // The last pass leaves nothing to a later one.
    long left = report.leftBehindCount() + (options.deletes() ? tally.count(Outcome.OVERTAKEN) : 0);
    long findings = report.differenceCount() + report.unverifiedCount();
    if (findings > 0) {
      throw new StartException(
          (report.differenceCount() > 0
                  ? "source and target differ"
                  : "not everything could be verified")
              + "; findings: "
              + findings);
    }
    if (left > 0) {
      throw new StartException(
          "not everything " + (dryRun ? "can be" : "was") + " carried over; findings: " + left);
    }
  }
}
