package coffer.node.peer.level;

import coffer.node.peer.Member;
import coffer.node.peer.Members;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The task that finds out the levels of the members. Every node asks those that it refuses as
 * outdated. The region's leader also asks those that hold the level back, and one of the others in
 * turn, which may have been put back from a copy, and stores the answers. The task ends a node
 * whose release the cluster has left behind. One worker owns its state.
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
  private final Set<String> reported = new HashSet<>();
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
      return;
    }
    boolean leads = region.leads();
    var news = ask(levels, leads ? dueForLeader(levels) : outdated());
    if (leads && (!news.isEmpty() || !levels.raised().equals(levels))) {
      region.note(news).toCompletableFuture().join();
    }
  }

  private List<Member> outdated() {
    return members.all().stream().filter(each -> level.isOutdated(each.nodeId())).toList();
  }

  private List<Member> dueForLeader(Levels levels) {
    var all = members.all().stream().filter(each -> levels.has(each.nodeId())).toList();
    turn = (turn + 1) % Math.max(1, all.size());
    return IntStream.range(0, all.size())
        .filter(place -> place == turn || levels.of(all.get(place).nodeId()) < OWN)
        .mapToObj(all::get)
        .toList();
  }

  /** Returns the answers that differ from the stored levels. */
  private List<Sighting> ask(Levels levels, List<Member> due) {
    var asked = due.stream().map(member -> ask(member, levels.of(member.nodeId()))).toList();
    var answers = asked.stream().flatMap(answer -> answer.join().stream()).toList();
    answers.forEach(seen -> report(seen, levels.required()));
    return answers.stream().filter(seen -> seen.answered() != seen.known()).toList();
  }

  private CompletableFuture<Optional<Sighting>> ask(Member member, int known) {
    var nodeId = member.nodeId();
    var answer =
        nodeId.equals(members.self().nodeId())
            ? CompletableFuture.completedStage(OWN)
            : region.ask(member);
    return answer
        .thenApply(
            answered -> {
              level.answered(nodeId, answered);
              return Optional.of(new Sighting(nodeId, known, answered));
            })
        .exceptionally(_ -> Optional.empty())
        .toCompletableFuture();
  }

  private void report(Sighting seen, int required) {
    if (seen.answered() >= required) {
      reported.remove(seen.nodeId());
    } else if (reported.add(seen.nodeId())) {
      LOG.warn(
          "refusing node {}: its release is too old for this cluster, which needs feature level {}."
              + " Stop that node and upgrade it",
          seen.nodeId(),
          required);
    }
  }
}
