package coffer.node.importer.object;

import coffer.node.client.listing.State;
import coffer.store.object.TagSet;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * The tags and the lock that a version gets when its source has others. A pure function. Unless
 * asked to, it removes nothing that may have been set in the target, and it never shortens a
 * retention.
 *
 * @param conflicts why the result is not the source's state
 */
record StateMerge(State result, List<String> conflicts) {
  /**
   * @param hasOriginalTags whether the target's tags are those that the version was imported with
   */
  static StateMerge of(
      State source, State target, boolean hasOriginalTags, boolean overwrites, Instant now) {
    var conflicts = new ArrayList<String>();
    var tags = new LinkedHashMap<>(source.tags().tags());
    if (!overwrites && !hasOriginalTags) {
      tags.putAll(target.tags().tags());
    }
    if (!tags.equals(source.tags().tags())) {
      conflicts.add(
          "the target keeps tags that the source does not have (--overwrite replaces them)");
    }
    var lock = source.lock();
    if (target.lock().isHeld() && !lock.isHeld() && !overwrites) {
      lock = lock.withLegalHold(true);
      conflicts.add(
          "the target keeps a legal hold that the source does not have (--overwrite lifts it)");
    }
    var inForce = target.lock().retention().filter(present -> present.until().isAfter(now));
    if (inForce.isPresent()
        && lock.retention().filter(wanted -> State.covers(wanted, inForce.get())).isEmpty()) {
      lock = lock.withRetention(inForce);
      conflicts.add("the target keeps a retention that is longer or stricter than the source's");
    } else if (lock.retention().filter(wanted -> !wanted.until().isAfter(now)).isPresent()) {
      // It protects nothing, and cannot be set.
      lock = lock.withRetention(target.lock().retention());
    }
    return new StateMerge(
        new State(tags.size() > TagSet.OF_OBJECT_MAX ? target.tags() : new TagSet(tags), lock),
        conflicts);
  }
}
