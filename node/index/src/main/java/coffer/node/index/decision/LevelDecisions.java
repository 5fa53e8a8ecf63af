package coffer.node.index.decision;

import coffer.node.index.row.IndexView;
import coffer.node.index.row.LevelCodec;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.peer.Member;
import coffer.node.peer.level.Levels;
import coffer.node.peer.level.Sighting;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The decisions about the cluster's feature level. Joins and rises are decided on the same rows, in
 * the order of the region's log: a node is either refused, or holds the level back. Pure functions.
 */
public final class LevelDecisions {
  private LevelDecisions() {}

  /** The row as it is stored. */
  public static Levels stored(IndexView view) {
    return view.get(LevelCodec.key()).map(LevelCodec::decode).orElse(Levels.NONE);
  }

  /**
   * As {@link MemberDecisions#announce}, for a node that the level admits.
   *
   * @param stated the node's level; a node that states none is refused
   */
  static Decision<String> announce(IndexView view, Member member, Optional<Integer> stated) {
    var stored = stored(view);
    int level = stated.orElse(Levels.FIRST);
    var refusal = stored.refusal(level);
    if (refusal.isPresent()) {
      throw new StoreException(Failure.INVALID_REQUEST, refusal.get());
    }
    var announced = MemberDecisions.announce(view, member);
    var changes = announced.changes();
    var remaining = new ArrayList<>(nodeIds(view));
    // The node that it replaces at its address.
    remaining.removeIf(nodeId -> changes.rows().containsKey(RowKeys.member(nodeId)));
    store(changes, stored, stored.among(remaining).with(member.nodeId(), level));
    return announced;
  }

  /** Stores what members have answered, and raises the level as far as all members have it. */
  static Decision<Void> note(IndexView view, List<Sighting> sightings) {
    var stored = stored(view);
    var levels = stored.among(nodeIds(view));
    for (var seen : sightings) {
      if (levels.has(seen.nodeId()) && levels.of(seen.nodeId()) == seen.known()) {
        levels = levels.with(seen.nodeId(), seen.answered());
      }
    }
    var changes = new RowChanges();
    store(changes, stored, levels);
    return BucketDecisions.done(changes);
  }

  private static List<String> nodeIds(IndexView view) {
    return MemberDecisions.all(view).stream().map(Member::nodeId).toList();
  }

  private static void store(RowChanges changes, Levels before, Levels after) {
    var raised = after.raised();
    if (!raised.equals(before)) {
      changes.put(LevelCodec.key(), LevelCodec.encode(raised));
    }
  }
}
