package coffer.node.importer.verify;

import coffer.node.client.listing.Listing.History;
import coffer.node.client.listing.Version;
import coffer.node.importer.report.Tally;
import coffer.node.importer.report.Tally.Outcome;
import coffer.node.importer.side.Listings;
import coffer.node.importer.side.SideFailure;
import coffer.stage.Reason;
import coffer.store.object.ImportSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The comparison of one key: each version of either side, their order, and which one is current.
 */
final class KeyComparison {
  private final Comparison run;
  private final PlainBucket source;
  private final PlainBucket target;
  private final Predicate<String> isOtherSource;
  private final Tally tally;
  private final ObjectComparison objects;
  private boolean hasFindings;

  KeyComparison(
      Comparison run,
      PlainBucket source,
      PlainBucket target,
      Predicate<String> isOtherSource,
      Tally tally) {
    this.run = run;
    this.source = source;
    this.target = target;
    this.isOtherSource = isOtherSource;
    this.tally = tally;
    objects = new ObjectComparison(source, target, run.limits());
  }

  /** A side that lacks the key is asked again, since not every store sorts its listings. */
  void run(History there, History here) {
    var key = there.key();
    var subject = source.name() + "/" + key;
    guarded(
        subject,
        () ->
            compare(
                subject,
                there.versions().isEmpty() ? source.history(key) : there,
                here.versions().isEmpty() ? target.history(key) : here));
  }

  private void compare(String subject, History there, History here) {
    if (!there.isWhole() || !here.isWhole()) {
      unverified(subject, "the key has more than 100,000 versions");
      return;
    }
    var pairing = Pairing.of(there.versions(), here.versions());
    for (var pair : pairing.pairs()) {
      guarded(name(pair.source()), () -> onBothSides(pair));
      run.limits().progress().done(1, pair.source().size());
    }
    for (var version : pairing.missing()) {
      onlyInSource(version);
      run.limits().progress().done(1, version.size());
    }
    var imported = withoutThoseOfOthers(pairing.extra());
    imported.forEach(version -> guarded(name(version), () -> onlyInTarget(version, there)));
    if (hasFindings || there.versions().isEmpty() && imported.isEmpty()) {
      return;
    }
    if (!pairing.isInOrder()) {
      differs(subject, "its versions are in another order");
    } else if (source.isVersioned() || target.isVersioned() || here.versions().size() > 1) {
      // In other buckets the object was read without a version id.
      compareCurrent(subject, there.key());
    }
  }

  private void onBothSides(Pairing.Pair pair) {
    var version = pair.source();
    var found =
        version.isMarker() ? List.<String>of() : objects.differences(version.id(), pair.target());
    conclude(
        version,
        found.isEmpty() && !pair.isListedAlike()
            ? List.of("the listed time, ETag or size differs")
            : found);
    run.table().add(source.name(), version.key(), version.id(), pair.target().id());
  }

  private void onlyInSource(Version version) {
    var reason = "the target lacks it";
    if (!version.isMarker()) {
      run.limits().begin();
      try {
        source.get(version.key(), version.id(), Map.of()).close();
      } catch (SideFailure failed) {
        reason += ", and " + cause(failed);
      }
    }
    differs(name(version), reason);
  }

  /**
   * Counts what clients and other sources wrote, and returns the rest with their old ids. Delete
   * markers do not show their writer, and pass only beside an object of others.
   */
  private List<Version> withoutThoseOfOthers(List<Version> extra) {
    if (extra.isEmpty()) {
      return extra;
    }
    var recorded =
        Listings.inTarget(target.side(), target.name(), extra.getFirst().key()).versions().stream()
            .collect(Collectors.toMap(Version::id, version -> version, (one, _) -> one));
    var ofOthers =
        recorded.values().stream()
            .filter(this::isObjectOfOthers)
            .map(Version::id)
            .collect(Collectors.toSet());
    var rest = new ArrayList<Version>();
    for (var version : extra) {
      if (version.isMarker() ? !ofOthers.isEmpty() : ofOthers.contains(version.id())) {
        run.report().onlyInTarget(name(version));
        tally.add(Outcome.FOREIGN, 0);
      } else {
        rest.add(recorded.getOrDefault(version.id(), version));
      }
    }
    return rest;
  }

  private boolean isObjectOfOthers(Version version) {
    return !version.isMarker()
        && (version.sourceId().isEmpty()
            || version.source().map(ImportSource::name).filter(isOtherSource).isPresent());
  }

  /** A source that does not list a key may still serve it. */
  private void onlyInTarget(Version version, History there) {
    if (there.versions().isEmpty() && version.sourceId().isPresent()) {
      var found = objects.differences(version.sourceId().get(), version);
      if (found.isEmpty()) {
        unverified(
            name(version), "the source serves it but does not list it, so others may be missing");
      } else {
        conclude(version, found);
      }
    } else {
      differs(
          name(version),
          "the source does not list this " + (version.isMarker() ? "delete marker" : "version"));
    }
  }

  private void compareCurrent(String subject, String key) {
    var there = source.current(key);
    var here = target.current(key);
    if (there.isPresent() != here.isPresent()) {
      differs(
          subject,
          "a read without a version id finds it only in "
              + (there.isPresent() ? source : target).side());
    } else if (!there
        .map(answer -> answer.header("x-amz-version-id").orElse(Version.NULL))
        .equals(here.flatMap(answer -> answer.header("x-coffer-source-version-id")))) {
      differs(subject, "a read without a version id gets another version in the target");
    }
  }

  private void guarded(String subject, Runnable requests) {
    try {
      requests.run();
    } catch (Listings.Unreadable failed) {
      unverified(subject, Reason.of(failed));
    } catch (SideFailure failed) {
      failed.throwIfGeneral(source.name());
      if (failed.remote().isPassing()) {
        // Fails if it is the whole store that is down, and not one object that is damaged.
        var side = failed.side();
        side.once(() -> side.client().send("GET", "/" + source.name(), Listings.ONE_KEY));
      }
      if (failed.isAbsence()) {
        differs(subject, failed.side() + " no longer has it");
      } else {
        unverified(subject, cause(failed));
      }
    }
  }

  private static String cause(SideFailure failed) {
    return failed.needsCustomerKey()
        ? failed.side() + " serves it only with its owner's SSE-C key"
        : Reason.of(failed);
  }

  private String name(Version version) {
    return version.nameIn(source.name());
  }

  private void conclude(Version version, List<String> differences) {
    if (differences.isEmpty()) {
      tally.add(Outcome.EQUAL, version.size());
    } else {
      differs(name(version), String.join("; ", differences));
    }
  }

  private void differs(String subject, String reason) {
    hasFindings = true;
    run.report().differs(subject, reason);
    tally.add(Outcome.DIFFERENT, 0);
  }

  private void unverified(String subject, String reason) {
    hasFindings = true;
    run.report().unverified(subject, reason);
    tally.add(Outcome.UNVERIFIED, 0);
  }
}
