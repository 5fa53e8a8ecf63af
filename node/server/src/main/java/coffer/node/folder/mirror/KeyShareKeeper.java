package coffer.node.folder.mirror;

import coffer.kms.rootkey.RootKey;
import coffer.node.folder.mirror.MirrorDrive.Use;
import coffer.node.storage.drive.DriveTimeouts;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * The keeper of the shares of a running node's root key, by which its drives together replace a
 * lost host folder. It renews them whenever the drives in service change, so that the share on a
 * drive that has left fits no other.
 */
@NullMarked
public final class KeyShareKeeper implements AutoCloseable {
  private static final Duration VERIFICATION = Duration.ofSeconds(30);

  /**
   * What the shares follow.
   *
   * @param sole whether the key is a generated one that no other node has
   * @param dataShards the number of drives that the large objects need; 1 for copies
   */
  public record Plan(List<MirrorDrive> drives, boolean sole, int dataShards) {
    public Plan {
      drives = List.copyOf(drives);
    }

    int threshold() {
      return Math.max(2, dataShards);
    }

    boolean wantsShares() {
      return sole && drives.size() - paths(Use.DRAINED).size() > 1;
    }

    /** A drive that is being drained has a share only while the others are too few. */
    List<Path> holders() {
      if (!wantsShares()) {
        return List.of();
      }
      var serving = paths(Use.SERVING);
      return serving.size() < threshold() ? paths(Use.SERVING, Use.LEAVING) : serving;
    }

    private List<Path> paths(Use... uses) {
      return drives.stream()
          .filter(drive -> List.of(uses).contains(drive.use()))
          .map(MirrorDrive::path)
          .toList();
    }
  }

  private final KeyShares shares;
  private final RootKey key;
  private final Supplier<Plan> plans;
  private final Worker worker;
  private Plan last = new Plan(List.of(), false, 1);
  private long verified = System.nanoTime();
  private volatile boolean keyAtRisk;

  private KeyShareKeeper(String store, RootKey key, Supplier<Plan> plans, Workers workers) {
    shares = new KeyShares(store, DriveTimeouts.USUAL.answer());
    this.key = key;
    this.plans = plans;
    worker = workers.add("shares of the root key", this::run).retrying(VERIFICATION);
  }

  /** Brings the shares in line with the plan, and keeps them so. Blocks. */
  public static KeyShareKeeper start(
      String store, RootKey key, Supplier<Plan> plans, Workers workers) {
    var keeper = new KeyShareKeeper(store, key, plans, workers);
    keeper.follow(true);
    keeper.wake();
    return keeper;
  }

  /** Call when the plan may have changed. Never blocks. */
  public void wake() {
    worker.wake();
  }

  /**
   * Whether the drives should give the key, and the shares that were last read from those in
   * service did not. Never blocks.
   */
  public boolean isKeyAtRisk() {
    return keyAtRisk;
  }

  private synchronized Duration run() {
    follow(System.nanoTime() - verified >= VERIFICATION.toNanos() / 2);
    return last.drives.size() > 1 ? VERIFICATION : Worker.IDLE;
  }

  private synchronized void follow(boolean evenIfUnchanged) {
    var plan = plans.get();
    if (plan.equals(last) && !evenIfUnchanged) {
      return;
    }
    var holders = plan.holders();
    boolean spread = holders.isEmpty() || shares.spread(key, holders, plan.threshold());
    // A drained drive may have been removed from the list since the last look.
    var others = new ArrayList<>(last.paths(Use.LEAVING));
    others.removeAll(plan.paths(Use.values()));
    others.addAll(spread ? plan.paths(Use.SERVING, Use.LEAVING) : List.of());
    others.addAll(plan.paths(Use.DRAINED));
    others.removeAll(holders);
    shares.erase(others);
    keyAtRisk =
        plan.wantsShares() && shares.giving(key, plan.paths(Use.SERVING, Use.LEAVING)).isEmpty();
    last = plan;
    verified = System.nanoTime();
  }

  /** Follows a last change of the plan. Blocks. */
  @Override
  public void close() {
    worker.stop();
    follow(false);
  }
}
