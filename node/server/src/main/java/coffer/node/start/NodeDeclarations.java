package coffer.node.start;

import coffer.http.declared.Declaration;
import coffer.http.declared.Declarations;
import coffer.http.declared.Declarer;
import coffer.http.declared.Refusal;
import coffer.node.config.StartException;
import coffer.stage.Backoff;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketNames;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The part of a start that applies the node's declarations, and holds back its readiness. */
final class NodeDeclarations {
  private static final Logger LOG = LoggerFactory.getLogger(NodeDeclarations.class);
  private static final Backoff PAUSES = new Backoff(Duration.ofMillis(250), Duration.ofSeconds(10));

  /** After this time the start ends, and the node turns ready when the declarations are applied. */
  private static final Duration WAIT_MAX = Duration.ofSeconds(30);

  private final Declarations declared;
  private final OpenedStore store;
  private final String zone;
  private final CountDownLatch decided = new CountDownLatch(1);
  private volatile @Nullable Declarer declarer;
  private volatile @Nullable StartException mistake;
  private volatile boolean inPlace;

  /** From then on a mistake can only be logged. */
  private volatile boolean startEnded;

  NodeDeclarations(OpenedStore store) {
    this.store = store;
    declared = store.settings().declarations();
    zone = store.settings().zone();
  }

  /** Whether the node may be ready. */
  boolean inPlace() {
    return inPlace;
  }

  /** Begins to apply the declarations. A standalone node waits for that here, before it listens. */
  void start(Supplier<Set<String>> accounts, Function<Declarer.Host, Declarer> gateway) {
    if (declared.all().isEmpty()) {
      release();
      return;
    }
    var index = store.index();
    if (index.isReadOnly()) {
      LOG.warn("the declarations are not applied, because the node runs for reading only");
      release();
      return;
    }
    Runnable catchUp = () -> index.regionCaughtUp().toCompletableFuture().join();
    var own =
        gateway.apply(
            new Declarer.Host(
                store.data().nodeId(), index.keyRing(), catchUp, accounts, LOG::warn));
    declarer = own;
    var tasks = store.run().workers("declarations");
    tasks.once("declarations", () -> attempt(own)).retrying(PAUSES).wake();
    if (store.role() instanceof StandaloneRole) {
      await(() -> false);
    }
  }

  private void attempt(Declarer own) {
    try {
      apply();
      release();
    } catch (StartException refused) {
      mistake = refused;
      decided.countDown();
      if (startEnded) {
        LOG.error("{}; correct the declaration and restart the node", refused.getMessage());
      }
    } catch (RuntimeException unavailable) {
      // An outage elsewhere must not keep a node that merely restarts from serving what it can.
      if (own.hasAccepted(declared, chosen(own))) {
        release();
      }
      throw unavailable;
    }
  }

  private void release() {
    inPlace = true;
    decided.countDown();
  }

  /**
   * Waits for the outcome, but not without end, since it may take other nodes.
   *
   * @throws StartException for a declaration that is refused
   */
  void await(BooleanSupplier giveUp) {
    long deadline = System.nanoTime() + WAIT_MAX.toNanos();
    try {
      while (!decided.await(20, TimeUnit.MILLISECONDS) && !giveUp.getAsBoolean()) {
        if (System.nanoTime() - deadline > 0) {
          LOG.warn("the declarations are not applied yet; the node is not ready until they are");
          break;
        }
      }
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    }
    startEnded = true;
    var refused = mistake;
    if (refused != null) {
      throw refused;
    }
  }

  /**
   * Applies the declarations once. Blocks.
   *
   * @throws StartException for a declaration that is refused
   */
  synchronized void apply() {
    var own = declarer;
    if (own == null) {
      return;
    }
    if (store.role() instanceof MemberRole) {
      // A node that has just joined may not know the other nodes of its zone yet.
      store.index().regionCaughtUp().toCompletableFuture().join();
    }
    try {
      own.apply(declared, chosen(own));
    } catch (Refusal refused) {
      throw new StartException(refused.sentence());
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the node is stopping", stopping);
    }
    for (var later : declared.buckets()) {
      if (!isPossible(later)) {
        LOG.warn(
            "{}: {} is not created until a node of its zone starts with this declaration",
            later.place(),
            later.title());
      } else if (lacksSecondNode(later, own)) {
        LOG.warn(
            "{}: {} is not created until a second node of its zone starts with this declaration,"
                + " or single-node-zones is true",
            later.place(),
            later.title());
      }
    }
  }

  /** The buckets of other zones are last, so that the outage of a zone holds back nothing else. */
  private List<Declaration> chosen(Declarer own) {
    return declared.all().stream()
        .filter(one -> isPossible(one) && !lacksSecondNode(one, own))
        .sorted(Comparator.comparing(one -> !zoneOf(one).orElse(zone).equals(zone)))
        .toList();
  }

  /** The first node of a cluster must not wait for zones that have yet to join it. */
  private boolean isPossible(Declaration one) {
    return store.role() instanceof StandaloneRole
        || zoneOf(one)
            .map(own -> own.equals(zone) || store.role().zones().contains(own))
            .orElse(true);
  }

  /** Nor must the first node of a zone fail because it is still alone. */
  private boolean lacksSecondNode(Declaration one, Declarer own) {
    return zoneOf(one).isPresent()
        && store.index().singleNodeZones().refusal(one.name()).isPresent()
        && !own.knows(one);
  }

  private static Optional<String> zoneOf(Declaration one) {
    return one.kind() == Declaration.Kind.BUCKET
            && BucketNames.kindOf(one.name()) == BucketKind.DIRECTORY
        ? BucketNames.zone(one.name())
        : Optional.empty();
  }
}
