package coffer.node.importer;

import coffer.node.client.listing.Listing;
import coffer.node.config.StartException;
import coffer.node.importer.bucket.BucketSettings;
import coffer.node.importer.bucket.Settings;
import coffer.node.importer.bucket.SettingsWriter;
import coffer.node.importer.bucket.TargetBucket;
import coffer.node.importer.hidden.HiddenKeySearch;
import coffer.node.importer.object.BucketPass;
import coffer.node.importer.object.Job;
import coffer.node.importer.object.Ownership;
import coffer.node.importer.object.SourceBucket;
import coffer.node.importer.report.Tally;
import coffer.node.importer.side.Listings;
import coffer.node.importer.side.Side;
import coffer.node.importer.side.SideFailure;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketNames;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * The import of buckets: all are examined before the first is written. Each then gets what its
 * objects need, the objects, and the rest of its settings.
 *
 * @param source empty if only an export's settings are imported
 * @param origin the source's name
 * @param account the target's
 * @param merges whether a bucket may have objects from elsewhere
 * @param publicBuckets those that may be opened to everyone
 */
record BucketImport(
    Job job,
    Optional<Side> source,
    Optional<String> origin,
    String account,
    boolean merges,
    Set<String> publicBuckets,
    HiddenKeySearch search) {
  private record Planned(
      Settings settings, TargetBucket inTarget, Optional<SourceBucket> objects) {}

  /**
   * @param chosen empty for all
   */
  Tally run(List<String> chosen, Map<String, Settings> exported, PrintStream progress) {
    var planned = new ArrayList<Planned>();
    var failures = new BucketFailures(job.workers(), job.report()::leftBehind);
    for (var name : names(chosen, exported)) {
      failures.guard(name, () -> examine(name, exported).ifPresent(planned::add));
    }
    var all = new Tally();
    var sources =
        planned.stream()
            .flatMap(one -> one.objects().stream())
            .<Supplier<Listing>>map(bucket -> bucket::listing)
            .toList();
    try (var _ = new Census(sources, job.progress(), progress)) {
      for (var bucket : planned) {
        failures.guard(bucket.settings().bucket(), () -> all.addAll(carryOut(bucket)));
      }
    }
    return all;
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
    var names = Listings.buckets(source.get());
    TargetBucket.orphans(job.target(), origin.orElseThrow(), names, job.report())
        .forEach(this::reportOrphan);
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

  private void reportOrphan(String name) {
    var reason = "the source no longer lists it, and an import deletes no bucket";
    if (job.deletes()) {
      job.report().leftBehind("bucket " + name, reason);
    } else {
      job.report().note("bucket " + name, reason);
    }
  }

  private Optional<Planned> examine(String name, Map<String, Settings> exported) {
    var subject = "bucket " + name;
    if (!BucketNames.valid(name) || BucketNames.kindOf(name) != BucketKind.GENERAL_PURPOSE) {
      job.report().leftBehind(subject, "a general purpose bucket cannot have this name");
      return Optional.empty();
    }
    var saved = Optional.ofNullable(exported.get(name));
    var located = source.map(side -> side.forBucket(name));
    var settings =
        located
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
    var conflict = merges ? Optional.<String>empty() : inTarget.conflict(origin());
    if (conflict.isPresent()) {
      job.report().leftBehind(subject, conflict.get());
      return Optional.empty();
    }
    origin.ifPresent(own -> inTarget.noteOtherSources(own, job.report()));
    // Release 0.3.0 recorded the source only for the bucket, and only that of the last run.
    boolean adopts =
        job.overwrites() || !merges && inTarget.sources().equals(origin.stream().toList());
    var objects =
        located.map(
            side ->
                new SourceBucket(
                    side,
                    name,
                    settings.isVersioned(),
                    settings.isLocked(),
                    settings.ofMinio(),
                    new Ownership(origin.orElseThrow(), adopts)));
    return Optional.of(new Planned(settings, inTarget, objects));
  }

  private Tally carryOut(Planned bucket) {
    var subject = "bucket " + bucket.settings().bucket();
    boolean ofMinio = bucket.settings().ofMinio();
    var settings =
        new BucketSettings(
            bucket.settings(), account, key -> job.keys().of(key, ofMinio), job.report());
    var titles = settings.titles();
    job.report().planned(subject + (titles.isEmpty() ? "" : " with " + String.join(", ", titles)));
    var writer =
        new SettingsWriter(
            bucket.inTarget(),
            origin,
            job.overwrites(),
            publicBuckets.contains(bucket.settings().bucket()),
            job.mode() == Job.Mode.DRY_RUN,
            job.report());
    settings.writeEarly(writer);
    var tally = pass(bucket, bucket.inTarget().exists());
    settings.writeLate(writer);
    return tally;
  }

  private Tally pass(Planned bucket, boolean exists) {
    if (bucket.objects().isEmpty()) {
      return new Tally();
    }
    var objects = bucket.objects().get();
    var hidden = search.in(objects.side(), objects.name(), objects.versioned());
    var tally = BucketPass.run(job, objects, hidden, exists);
    job.report()
        .line(
            "bucket "
                + bucket.settings().bucket()
                + ": "
                + tally.text(job.mode() == Job.Mode.DRY_RUN));
    return tally;
  }
}
