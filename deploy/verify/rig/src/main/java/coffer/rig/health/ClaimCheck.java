package coffer.rig.health;

import coffer.lab.cluster.NodeId;
import coffer.rig.check.Finding;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** The check that a store survives what it says can fail, and that it regains its target. */
public final class ClaimCheck {
  private static final String NAME = "what is said to be able to fail can fail";
  private static final Duration POLL = Duration.ofMillis(200);

  /** The store whose claims are tested. */
  public interface Store {
    List<NodeId> nodes();

    /** Empty if the node does not answer. */
    Optional<Claim> claim(NodeId node);

    Holdings holdings();

    /**
     * Takes drives away, reads every object, gives them back, and returns the reads that failed.
     */
    List<String> readWithout(Holdings.Loss loss, RandomGenerator random)
        throws IOException, InterruptedException;
  }

  private final Store store;
  private final Consumer<String> log;
  private final List<String> offences = new ArrayList<>();
  private int losses;
  private int repairs;

  public ClaimCheck(Store store, Consumer<String> log) {
    this.store = store;
    this.log = log;
  }

  /**
   * Takes the first node at its word that says that anything can fail.
   *
   * @return false if none has said so in time
   */
  public boolean test(String when, Duration patience, RandomGenerator random)
      throws InterruptedException {
    var nodes = new ArrayList<>(store.nodes());
    Collections.shuffle(nodes, random);
    long deadline = System.nanoTime() + patience.toNanos();
    do {
      for (var node : nodes) {
        var figure = store.claim(node).flatMap(Claim::now).orElse(Claim.Figure.NOTHING);
        if (!figure.equals(Claim.Figure.NOTHING)) {
          lose("%s: %s says that %s can fail".formatted(when, node, figure), figure, random);
          return true;
        }
      }
    } while (pausedBefore(deadline));
    return false;
  }

  private void lose(String claim, Claim.Figure figure, RandomGenerator random)
      throws InterruptedException {
    var loss = store.holdings().worst(figure, random);
    var step = claim + "; without " + loss.drives();
    log.accept(step);
    losses++;
    try {
      store.readWithout(loss, random).forEach(read -> offences.add(step + ": " + read));
    } catch (IOException failed) {
      offences.add(step + ": " + failed.getMessage());
    }
  }

  /** Requires that each node reports its target. To be called when repair has ended. */
  public void requireTarget(String when, Duration patience) throws InterruptedException {
    repairs++;
    long deadline = System.nanoTime() + patience.toNanos();
    for (var node : store.nodes()) {
      var claim = store.claim(node);
      while (claim.filter(Claim::reachesTarget).isEmpty()) {
        if (!pausedBefore(deadline)) {
          offences.add(
              "%s: repair has ended, but %s says %s"
                  .formatted(when, node, claim.map(Claim::toString).orElse("nothing")));
          return;
        }
        claim = store.claim(node);
      }
    }
  }

  private static boolean pausedBefore(long deadline) throws InterruptedException {
    if (System.nanoTime() >= deadline) {
      return false;
    }
    Thread.sleep(POLL);
    return true;
  }

  /** To be called after the thread that tests has ended. */
  public Finding finding() {
    return losses == 0 && offences.isEmpty()
        ? Finding.notChecked(NAME, "nothing was taken away")
        : Finding.of(
            NAME, "%d losses; the target after %d repairs".formatted(losses, repairs), offences);
  }
}
