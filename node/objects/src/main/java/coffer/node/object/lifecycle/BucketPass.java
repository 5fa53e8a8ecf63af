package coffer.node.object.lifecycle;

import coffer.store.bucket.Bucket;
import coffer.store.bucket.LifecycleConfiguration.Rule;
import coffer.store.object.LifecycleRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * One pass of a bucket's lifecycle rules over its objects, versions and uploads, a page at a time.
 * It belongs to one version of the bucket's configuration and to one moment: what expires later is
 * left for the next pass. After a failure, a new one goes on from its {@link #position}.
 */
final class BucketPass {
  private final Deletions deletions;
  private final DueRules due;

  /** Each begins a scan after a key. Saved positions count them, so their order must stay. */
  private final List<Function<String, RuleScan>> scans = new ArrayList<>();

  private Optional<RuleScan> scan = Optional.empty();
  private Position position;

  BucketPass(Deletions deletions, DueRules due, Position from) {
    this.deletions = deletions;
    this.due = due;
    this.position = from;
    var rules = LifecycleRules.of(deletions.bucket());
    if (rules.refusal().isPresent()) {
      throw rules.refusal().get();
    }
    RulesOfPrefix.group(rules.enabled().all()).forEach(this::plan);
  }

  private void plan(RulesOfPrefix group) {
    var index = deletions.index();
    var bucket = deletions.bucket();
    var ofObjects =
        only(group, rule -> rule.expirationDays().isPresent() || rule.expirationDate().isPresent());
    if (bucket.versioning().isPresent() && group.rules().stream().anyMatch(VersionExpiry::asked)) {
      scans.add(after -> new VersionScan(index, bucket, group, due, after));
    } else if (!ofObjects.rules().isEmpty()) {
      scans.add(after -> new ObjectScan(index, bucket, ofObjects, due, after));
    }
    var ofUploads = only(group, rule -> rule.abortDays().isPresent());
    if (!ofUploads.rules().isEmpty()) {
      scans.add(after -> new UploadScan(index, bucket, ofUploads, due, after));
    }
  }

  private static RulesOfPrefix only(RulesOfPrefix group, Predicate<Rule> wanted) {
    return new RulesOfPrefix(group.prefix(), group.rules().stream().filter(wanted).toList());
  }

  Bucket bucket() {
    return deletions.bucket();
  }

  DueRules due() {
    return due;
  }

  /** Everything up to here is done. */
  Position position() {
    return position;
  }

  boolean ended() {
    return position.scan() >= scans.size();
  }

  /**
   * Reads a page, or several short ones, and deletes what is due in them. Blocks.
   *
   * @return false if the bucket has changed, which voids the step and this pass
   */
  boolean step() {
    var reached = position;
    int examined = 0;
    while (examined < RuleScan.PAGE && reached.scan() < scans.size()) {
      var present =
          scan.isPresent() ? scan.get() : scans.get(reached.scan()).apply(reached.after());
      var page = present.next();
      deletions.progress().examined(page.examined());
      examined += page.examined();
      int deleted = deletions.carryOut(page.first()) + deletions.carryOut(page.then());
      scan = page.more() ? Optional.of(present) : Optional.empty();
      reached = reached.past(page, page.examined() - deleted);
    }
    if (!deletions.isCurrent().toCompletableFuture().join()) {
      return false;
    }
    position = reached;
    return true;
  }
}
