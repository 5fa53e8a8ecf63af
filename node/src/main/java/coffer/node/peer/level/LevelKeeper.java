package coffer.node.peer.level;

import coffer.node.peer.Member;
import coffer.node.peer.Members;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The task that has the region's leader find out and store the levels of the members. It asks those
 * that hold the level back, and one of the others in turn, which may have been put back from a
 * copy. On every node it ends a release that the cluster has left behind.
 */
public final class LevelKeeper {
  private static final Logger LOG = LoggerFactory.getLogger(LevelKeeper.class);
  private static final int OWN = FeatureLevel.OWN.number();

  /** The region's group and its nodes. */
  public interface Region {
    /** Whether this node leads it. */
    boolean leads();

    /** The level of another node; fails if the node does not tell. */
    CompletionStage<Integer> ask(Member member);

    /** Stores the answers and raises the level, if this node still leads. */
    CompletionStage<?> note(List<Sighting> sightings);
  }

  private final ClusterLevel level;
  private final Members members;
  private final Region region;
  private final Runnable restart;
  private int turn;
  private int logged;

  /**
   * @param restart restarts the node, which refuses a level that it does not know
   */
  public LevelKeeper(ClusterLevel level, Members members, Region region, Runnable restart) {
    this.level = level;
    this.members = members;
    this.region = region;
    this.restart = restart;
    logged = level.levels().cluster();
  }

  /** One run of a worker. */
  public void check() {
    var levels = level.levels();
    if (levels.cluster() > logged) {
      logged = levels.cluster();
      LOG.info("the cluster has feature level {}", logged);
    }
    if (levels.refusal(OWN).isPresent()) {
      restart.run();
    } else if (region.leads()) {
      var news = news(levels);
      if (!news.isEmpty() || !levels.raised().equals(levels)) {
        region.note(news).toCompletableFuture().join();
      }
    }
  }

  private List<Sighting> news(Levels levels) {
    var all = members.all().stream().filter(each -> levels.has(each.nodeId())).toList();
    var answers = new ArrayList<CompletableFuture<Sighting>>();
    turn = (turn + 1) % Math.max(1, all.size());
    for (int place = 0; place < all.size(); place++) {
      var member = all.get(place);
      int known = levels.of(member.nodeId());
      if (known < OWN || place == turn) {
        answers.add(
            ask(member)
                .exceptionally(silent -> known)
                .thenApply(answered -> new Sighting(member.nodeId(), known, answered))
                .toCompletableFuture());
      }
    }
    return answers.stream()
        .map(CompletableFuture::join)
        .filter(seen -> seen.answered() != seen.known())
        .toList();
  }

  private CompletionStage<Integer> ask(Member member) {
    return member.nodeId().equals(members.self().nodeId())
        ? CompletableFuture.completedStage(OWN)
        : region.ask(member);
  }
}
