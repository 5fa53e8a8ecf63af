package coffer.node.importer;

import coffer.node.client.listing.Listing;
import coffer.node.importer.bucket.TargetBucket;
import coffer.node.importer.report.Tally;
import coffer.node.importer.side.Listings;
import coffer.node.importer.side.Side;
import coffer.node.importer.verify.Comparison;
import coffer.node.importer.verify.PlainBucket;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A run with {@code --verify}: which buckets each side has, and the comparison of each.
 *
 * @param origin the source's name
 */
record Verification(Side source, Side target, String origin, Comparison comparison) {
  private record Both(PlainBucket source, PlainBucket target, Predicate<String> isOtherSource) {}

  /**
   * @param chosen empty for all
   */
  Tally run(List<String> chosen, PrintStream progress) {
    var report = comparison.report();
    var failures = new BucketFailures(comparison.workers(), report::unverified);
    var buckets = new ArrayList<Both>();
    for (var name : chosen.isEmpty() ? allBuckets() : new TreeSet<>(chosen)) {
      failures.guard(name, () -> open(name).ifPresent(buckets::add));
    }
    var all = new Tally();
    var listings = buckets.stream().<Supplier<Listing>>map(both -> both.source()::listing).toList();
    try (var _ = new Census(listings, comparison.limits().progress(), progress)) {
      for (var both : buckets) {
        var name = both.source().name();
        failures.guard(
            name,
            () -> {
              var tally = comparison.of(both.source(), both.target(), both.isOtherSource());
              report.line("bucket " + name + ": " + tally.text(false));
              all.addAll(tally);
            });
      }
    }
    report.line("Bucket settings, ACLs, unfinished uploads and users are not compared.");
    return all;
  }

  private Set<String> allBuckets() {
    var report = comparison.report();
    var names = Listings.buckets(source);
    if (names.isEmpty()) {
      report.unverified("the source", "it shows no buckets to these credentials");
    }
    TargetBucket.orphans(target, origin, names, report)
        .forEach(name -> report.differs("bucket " + name, "the source no longer lists it"));
    return names;
  }

  private Optional<Both> open(String name) {
    var located = source.forBucket(name);
    var inTarget = TargetBucket.find(target, name);
    if (!inTarget.exists()) {
      comparison.report().differs("bucket " + name, "the target lacks it");
      return Optional.empty();
    }
    inTarget.noteOtherSources(origin, comparison.report());
    // A source that the bucket does not know may be any of its sources under a new address.
    boolean isKnown = inTarget.sources().contains(origin);
    return Optional.of(
        new Both(
            PlainBucket.open(located, name),
            PlainBucket.open(target, name),
            other -> isKnown && !other.equals(origin)));
  }
}
