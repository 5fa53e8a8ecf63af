package coffer.node.cli.importer.object;

import coffer.node.cli.importer.side.SideFailure;
import coffer.node.config.remote.copy.StateChange;
import coffer.node.config.remote.listing.State;
import coffer.node.config.remote.listing.Version;
import coffer.store.lock.Retention;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/** A version that both sides have: its comparison, and the update of its tags and lock. */
record Counterpart(Job job, SourceBucket bucket, Version source, Version target) {
  private String path() {
    return bucket.path(target.key());
  }

  private State present() {
    return target.state().orElse(State.NONE);
  }

  /** Whether tags or lock differ, or may. */
  boolean needsRequests() {
    return !source.isMarker()
        && source
            .state()
            .map(state -> !state.equals(present()))
            .orElse(job.rechecks() || bucket.locked());
  }

  /** Gives the target the source's tags and lock; returns whether they differed. */
  boolean update() {
    var wanted = source.state().orElseGet(() -> bucket.state(source, bucket.headers(source)));
    var present = present();
    if (job.mode() == Job.Mode.COPY) {
      if (!wanted.tags().equals(present.tags())) {
        send(StateChange.tags(wanted.tags()));
      }
      if (wanted.lock().isHeld() != present.lock().isHeld()) {
        send(StateChange.legalHold(wanted.lock().isHeld()));
      }
      if (!wanted.lock().retention().equals(present.lock().retention())) {
        retain(wanted.lock().retention());
      }
    }
    return !wanted.equals(present);
  }

  /** An import bypasses no retention: one that the source has shortened is reported. */
  private void retain(Optional<Retention> wanted) {
    try {
      send(StateChange.retention(wanted));
    } catch (SideFailure failed) {
      if (failed.status() != 403 || failed.isGeneral()) {
        throw failed;
      }
      throw new VersionCopy.Unfit("its retention has changed, and " + failed.getMessage());
    }
  }

  private void send(StateChange change) {
    var side = job.target();
    side.repeated(() -> side.once(() -> change.send(side.client(), path(), target.id())));
  }

  /** Reads the version from both sides; returns the first difference. */
  Optional<String> difference() {
    return source.isMarker() ? Optional.empty() : job.target().repeated(this::compare);
  }

  private Optional<String> compare() {
    var side = job.target();
    var query = Map.of("versionId", target.id());
    try (var there = bucket.open(source);
        var here = side.once(() -> side.client().download(path(), query, Map.of()))) {
      int length = (int) Math.min(source.size(), Relay.BUFFER_BYTES);
      var expected = new byte[length];
      var found = new byte[length];
      for (long at = 0; at < source.size(); at += length) {
        int count = (int) Math.min(length, source.size() - at);
        Relay.read(bucket.side(), there.body(), expected, count);
        Relay.read(side, here.body(), found, count);
        job.read(count);
        int mismatch = Arrays.mismatch(expected, 0, count, found, 0, count);
        if (mismatch >= 0) {
          return Optional.of("the content differs at byte " + (at + mismatch));
        }
      }
      if (!Metadata.kept(there.headers()).equals(Metadata.kept(here.headers()))) {
        return Optional.of("the metadata differs");
      }
      var state = bucket.state(source, there.headers());
      return state.equals(present())
          ? Optional.empty()
          : Optional.of(
              state.tags().equals(present().tags()) ? "the lock differs" : "the tags differ");
    }
  }
}
