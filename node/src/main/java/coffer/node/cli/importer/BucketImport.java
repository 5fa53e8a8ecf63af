package coffer.node.cli.importer;

import coffer.node.cli.importer.bucket.BucketSettings;
import coffer.node.cli.importer.bucket.Settings;
import coffer.node.cli.importer.bucket.TargetBucket;
import coffer.node.cli.importer.object.BucketPass;
import coffer.node.cli.importer.object.Job;
import coffer.node.cli.importer.object.SourceBucket;
import coffer.node.cli.importer.report.Tally;
import coffer.node.cli.importer.side.Side;
import coffer.node.cli.importer.side.SideFailure;
import coffer.node.config.StartException;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketNames;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The import of buckets: all are examined before the first is written. Each then gets what its
 * objects need, the objects, and the rest of its settings.
 *
 * @param source empty if only an export's settings are imported
 * @param account the target's
 * @param merges whether a bucket may have objects from elsewhere
 */
record BucketImport(Job job, Optional<Side> source, String account, boolean merges) {
  private record Planned(
      Settings settings, TargetBucket inTarget, Optional<SourceBucket> objects) {}

  /**
   * @param chosen empty for all
   */
  Tally run(List<String> chosen, Map<String, Settings> exported, PrintStream progress) {
    var planned = new ArrayList<Planned>();
    for (var name : names(chosen, exported)) {
      inBucket(name, () -> examine(name, exported).ifPresent(planned::add));
    }
    var all = new Tally();
    var sources = planned.stream().flatMap(one -> one.objects().stream()).toList();
    try (var _ = new Census(sources, job.progress(), progress)) {
      for (var bucket : planned) {
        inBucket(bucket.settings().bucket(), () -> all.addAll(carryOut(bucket)));
      }
    }
    return all;
  }

  private static void inBucket(String name, Runnable work) {
    try {
      work.run();
    } catch (SideFailure failed) {
      throw new StartException("bucket " + name + ": " + failed.getMessage());
    }
  }

  private Set<String> names(List<String> chosen, Map<String, Settings> exported) {
    if (source.isEmpty()) {
      for (var name : chosen) {
        if (!exported.containsKey(name)) {
          throw new StartException("the export has no bucket " + name);
        }
      }
      return new TreeSet<>(chosen.isEmpty() ? exported.keySet() : chosen);
    }
    if (!chosen.isEmpty()) {
      return new TreeSet<>(chosen);
    }
    var names = list(source.get());
    exported.keySet().stream()
        .filter(name -> !names.contains(name))
        .forEach(
            name ->
                job.report().note("bucket " + name, "it is in the export, but not in the source"));
    if (names.isEmpty()) {
      job.report().note("the source", "it shows no buckets to these credentials");
    }
    return names;
  }

  private static Set<String> list(Side source) {
    var names = new TreeSet<String>();
    var query = Map.<String, String>of();
    while (true) {
      var page = source.get("/", query).xml("ListAllMyBucketsResult");
      int before = names.size();
      page.children("Buckets").stream()
          .flatMap(buckets -> buckets.children("Bucket").stream())
          .forEach(bucket -> bucket.childText("Name").ifPresent(names::add));
      var token = page.childText("ContinuationToken").filter(text -> !text.isEmpty());
      if (token.isEmpty() || names.size() == before) {
        return names;
      }
      query = Map.of("continuation-token", token.get());
    }
  }

  private Optional<String> origin() {
    return source.map(side -> TargetBucket.origin(side.client().endpoint()));
  }

  private Optional<Planned> examine(String name, Map<String, Settings> exported) {
    var subject = "bucket " + name;
    if (!BucketNames.valid(name) || BucketNames.kindOf(name) != BucketKind.GENERAL_PURPOSE) {
      job.report().leftBehind(subject, "a general purpose bucket cannot have this name");
      return Optional.empty();
    }
    var saved = Optional.ofNullable(exported.get(name));
    var settings =
        source
            .map(side -> Settings.read(side, name, job.report()))
            .map(live -> saved.map(live::with).orElse(live))
            .or(() -> saved)
            .orElseThrow();
    TargetBucket inTarget;
    try {
      inTarget = TargetBucket.find(job.target(), name);
    } catch (SideFailure failed) {
      if (failed.status() != 403 || failed.isGeneral()) {
        throw failed;
      }
      job.report()
          .leftBehind(
              subject, "the name exists, perhaps in another account: " + failed.getMessage());
      return Optional.empty();
    }
    var conflict =
        merges || job.mode() == Job.Mode.VERIFY
            ? Optional.<String>empty()
            : inTarget.conflict(origin());
    if (conflict.isPresent()) {
      job.report().leftBehind(subject, conflict.get());
      return Optional.empty();
    }
    var objects =
        source.map(
            side -> new SourceBucket(side, name, settings.isVersioned(), settings.isLocked()));
    return Optional.of(new Planned(settings, inTarget, objects));
  }

  private Tally carryOut(Planned bucket) {
    var subject = "bucket " + bucket.settings().bucket();
    if (job.mode() == Job.Mode.VERIFY) {
      if (!bucket.inTarget().exists()) {
        job.report().differs(subject, "the target lacks it");
        return new Tally();
      }
      return pass(bucket, true);
    }
    var settings = new BucketSettings(bucket.settings(), account, job.keys()::of, job.report());
    var titles = settings.titles();
    job.report().planned(subject + (titles.isEmpty() ? "" : " with " + String.join(", ", titles)));
    if (job.mode() == Job.Mode.DRY_RUN) {
      return pass(bucket, bucket.inTarget().exists());
    }
    var prepared = settings.writeEarly(bucket.inTarget(), origin());
    var tally = pass(bucket, true);
    settings.writeLate(job.target(), prepared);
    return tally;
  }

  private Tally pass(Planned bucket, boolean exists) {
    if (bucket.objects().isEmpty()) {
      return new Tally();
    }
    var tally = BucketPass.run(job, bucket.objects().get(), exists);
    job.report()
        .line(
            "bucket "
                + bucket.settings().bucket()
                + ": "
                + tally.text(job.mode() == Job.Mode.DRY_RUN));
    return tally;
  }
}
