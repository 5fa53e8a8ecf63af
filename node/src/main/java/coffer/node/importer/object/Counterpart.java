package coffer.node.importer.object;

import coffer.node.client.copy.StateChange;
import coffer.node.client.listing.State;
import coffer.node.client.listing.Version;
import coffer.store.lock.Retention;
import coffer.store.object.ImportSource;
import java.time.Instant;

/** A version that both sides have, and the update of its tags and lock. */
record Counterpart(Job job, SourceBucket bucket, Version source, Version target) {
  /** Whether tags or lock differ, or may. */
  boolean needsRequests() {
    if (source.isMarker()) {
      return false;
    }
    if (job.rechecks()) {
      return true;
    }
    return source.state().isPresent()
        ? !source.state().equals(target.state())
        : bucket.locked() || bucket.isMinio() || source.metadata().isPresent();
  }

  /**
   * Returns whether the target's tags or lock have changed.
   *
   * @throws VersionCopy.Unfit if they still differ from the source's
   */
  boolean update() {
    var present =
        target
            .state()
            .orElseThrow(
                () ->
                    new VersionCopy.Unfit(
                        "the target's credentials may not read its tags and lock"));
    var ofSource =
        source
            .state()
            .filter(_ -> !job.rechecks())
            .orElseGet(() -> bucket.state(source, bucket.headers(source), job.rechecks()));
    boolean originalTags = target.source().filter(ImportSource::hasOriginalTags).isPresent();
    var merge = StateMerge.of(ofSource, present, originalTags, job.overwrites(), Instant.now());
    if (job.mode() == Job.Mode.COPY) {
      change(present, merge.result());
    }
    if (!merge.conflicts().isEmpty()) {
      throw new VersionCopy.Unfit(String.join("; ", merge.conflicts()));
    }
    return !merge.result().equals(present);
  }

  /** A hold is placed first and lifted last, so that a refusal leaves the version protected. */
  private void change(State present, State wanted) {
    if (wanted.lock().isHeld() && !present.lock().isHeld()) {
      send(StateChange.legalHold(true));
    }
    if (!wanted.lock().retention().equals(present.lock().retention())) {
      var change = StateChange.retention(wanted.lock().retention());
      // Even a change to the stricter mode counts as a bypass.
      boolean tightens =
          hasMode(present, Retention.Mode.GOVERNANCE) && hasMode(wanted, Retention.Mode.COMPLIANCE);
      send(tightens ? change.bypassingGovernance() : change);
    }
    if (!wanted.tags().equals(present.tags())) {
      send(StateChange.tags(wanted.tags()));
    }
    if (!wanted.lock().isHeld() && present.lock().isHeld()) {
      send(StateChange.legalHold(false));
      job.report().note(source.nameIn(bucket.name()), "its legal hold was lifted");
    }
  }

  private static boolean hasMode(State state, Retention.Mode mode) {
    return state.lock().retention().filter(retention -> retention.mode() == mode).isPresent();
  }

  private void send(StateChange change) {
    var side = job.target();
    side.repeated(
        () -> side.once(() -> change.send(side.client(), bucket.path(target.key()), target.id())));
  }
}
