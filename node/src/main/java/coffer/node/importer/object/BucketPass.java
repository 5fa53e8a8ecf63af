package coffer.node.importer.object;

import coffer.node.client.listing.Listing;
import coffer.node.client.listing.Listing.History;
import coffer.node.client.listing.Version;
import coffer.node.importer.hidden.HiddenKeys;
import coffer.node.importer.report.Tally;
import coffer.node.importer.side.Listings;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * One pass over a bucket: the listings of both sides, merged key by key, feed the workers. If
 * versions are to be deleted, a second pass does that.
 */
public final class BucketPass {
  private final Job job;
  private final SourceBucket source;
  private final boolean exists;
  private final KeyWork work;
  private boolean probed;

  private BucketPass(Job job, SourceBucket source, HiddenKeys hidden, boolean exists) {
    this.job = job;
    this.source = source;
    this.exists = exists;
    work =
        new KeyWork(
            job,
            source,
            hidden,
            new Deletions(job.deletionsMax(), hidden.isComplete()),
            new Tally());
  }

  /**
   * @param exists whether the target has the bucket; in a dry run it may not
   */
  public static Tally run(Job job, SourceBucket source, HiddenKeys hidden, boolean exists) {
    var pass = new BucketPass(job, source, hidden, exists);
    pass.merge(pass::plan);
    pass.delete();
    return pass.work.tally();
  }

  private void delete() {
    var deletions = work.deletions();
    if (!deletions.areDue()) {
      return;
    }
    var obstacle = deletions.obstacle();
    if (obstacle.isEmpty()) {
      merge(this::planDeletions);
      return;
    }
    for (var subject : deletions.named()) {
      job.report().note(subject, "the source does not list it, and the target keeps it");
    }
    job.report().leftBehind("bucket " + source.name(), obstacle.get());
  }

  private void planDeletions(History ofSource, History ofTarget) {
    if (ofSource.isWhole() && ofTarget.isWhole()) {
      var plan = KeyPlan.of(ofSource.versions(), ofTarget.versions(), source.ownership());
      if (!plan.surplus().isEmpty()) {
        job.workers().submit(plan.surplus().size(), () -> work.remove(plan));
      }
    }
  }

  /**
   * @param keys is given the versions of each key in the source and in the target
   */
  private void merge(BiConsumer<History, History> keys) {
    var ofSource = source.listing().including(work.hidden().readable());
    var ofTarget = exists ? Listings.ofTarget(job.target(), source.name()) : Listing.empty();
    Consumer<History> onlyInTarget = own -> keys.accept(History.none(own.key()), own);
    var last = "";
    for (var next = ofSource.next(); next.isPresent(); next = ofSource.next()) {
      var key = next.get().key();
      if (Version.KEY_ORDER.compare(key, last) <= 0) {
        // A store that does not sort as S3 does: the target's listing has passed this key.
        keys.accept(
            next.get(),
            exists ? Listings.inTarget(job.target(), source.name(), key) : History.none(key));
        continue;
      }
      last = key;
      while (ofTarget.peek().filter(own -> Version.KEY_ORDER.compare(own, key) < 0).isPresent()) {
        onlyInTarget.accept(ofTarget.next().orElseThrow());
      }
      boolean both = ofTarget.peek().filter(key::equals).isPresent();
      keys.accept(next.get(), both ? ofTarget.next().orElseThrow() : History.none(key));
    }
    for (var rest = ofTarget.next(); rest.isPresent(); rest = ofTarget.next()) {
      onlyInTarget.accept(rest.get());
    }
    job.workers().await();
  }

  private void plan(History ofSource, History ofTarget) {
    if (!ofSource.isWhole() || !ofTarget.isWhole()) {
      job.report()
          .leftBehind(
              source.name() + "/" + ofSource.key(), "the key has more than 100,000 versions");
      work.tally().add(Tally.Outcome.LEFT_BEHIND, 0);
      return;
    }
    if (!probed) {
      var object = ofSource.versions().stream().filter(version -> !version.isMarker()).findFirst();
      probed = object.isPresent() && source.requireReadableState(object.get());
    }
    var plan = KeyPlan.of(ofSource.versions(), ofTarget.versions(), source.ownership());
    if (job.deletes()) {
      work.deletions()
          .countImported(
              ofTarget.versions().stream()
                  .filter(own -> source.ownership().of(own) == Ownership.Writer.THIS_SOURCE)
                  .count());
    }
    if (work.isSettled(plan)) {
      work.run(plan);
    } else {
      job.workers().submit(plan.steps().size() + plan.surplus().size(), () -> work.run(plan));
    }
  }
}
