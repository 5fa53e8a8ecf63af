package coffer.node.importer.verify;

import coffer.node.client.listing.Listing;
import coffer.node.client.listing.Version;
import coffer.node.importer.hidden.HiddenKeySearch;
import coffer.node.importer.report.PrintedReport;
import coffer.node.importer.report.Tally;
import coffer.node.importer.report.VersionTable;
import coffer.node.importer.side.Limits;
import coffer.node.importer.side.Workers;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The comparison of buckets: every key that either side shows goes to a {@link KeyComparison}. */
public record Comparison(
    Workers workers,
    Limits limits,
    HiddenKeySearch search,
    PrintedReport report,
    VersionTable table) {
  /**
   * @param isOtherSource whether versions that were imported under a name are no concern of this
   *     run
   */
  public Tally of(PlainBucket source, PlainBucket target, Predicate<String> isOtherSource) {
    var hidden = search.in(source.side(), source.name(), source.isVersioned());
    var ofSource = source.listing().including(hidden.readable());
    var ofTarget = target.listing();
    var tally = new Tally();
    for (var key = least(ofSource, ofTarget); key.isPresent(); key = least(ofSource, ofTarget)) {
      var there = ofSource.first(key.get());
      var here = ofTarget.first(key.get());
      var comparison = new KeyComparison(this, source, target, isOtherSource, tally);
      workers.submit(
          there.versions().size() + here.versions().size(), () -> comparison.run(there, here));
    }
    workers.await();
    return tally;
  }

  private static Optional<String> least(Listing one, Listing other) {
    return Stream.concat(one.peek().stream(), other.peek().stream()).min(Version.KEY_ORDER);
  }
}
