package coffer.node.upgrade;

import coffer.kms.key.KeyStates;
import coffer.node.index.IndexBackup;
import coffer.node.index.IndexNode;
import coffer.node.index.OpenChecksums;
import coffer.node.object.ChecksumSealing;
import coffer.node.object.StoredStreams;
import coffer.node.peer.level.FeatureLevel;
import coffer.node.runtime.pace.Pacing;
import coffer.node.runtime.pace.Work;
import coffer.worker.CrashCounts;
import coffer.worker.Workers;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/** Runs the {@link ChecksumConversion} on the replicas of a node. */
public final class SealingWorker implements ChecksumConversion.Host {
  private final IndexNode index;

  private SealingWorker(IndexNode index) {
    this.index = index;
  }

  /** Starts the worker, and returns a test of whether the conversion is under way. */
  public static BooleanSupplier start(
      IndexNode index, StoredStreams streams, Pacing pacing, CrashCounts crashes, Workers workers) {
    var sealing =
        new ChecksumSealing(index.index(), streams, new KeyStates(index.keyRing())::isGone);
    var conversion =
        new ChecksumConversion(new SealingWorker(index), sealing, pacing.throttle(Work.JOB));
    index.events().onOpenChecksums(conversion::notice);
    workers
        .add(
            "sealing of old checksums",
            () ->
                conversion.isPending()
                    ? crashes.run(crashKey(index), "the sealing", conversion::review)
                    : conversion.review())
        .wake();
    return () -> index.level().reached(FeatureLevel.SECRECY) && conversion.isPending();
  }

  /**
   * For a node without S3, which cannot seal. Returns a test of whether old checksums wait for a
   * start with S3.
   */
  public static BooleanSupplier watch(IndexNode index, Workers workers) {
    var pending = new AtomicBoolean(true);
    var search =
        workers.onDemand(
            "sealing of old checksums",
            () ->
                pending.set(!OpenChecksums.of(index).stream().allMatch(SealingWorker::isSettled)));
    // A restore may bring some.
    index.events().onOpenChecksums(search::wake);
    search.wake();
    return pending::get;
  }

  private static boolean isSettled(OpenChecksums rows) {
    return ChecksumConversion.isSettled(rows, OpenChecksums::isSmallAndSealed);
  }

  /** The name under which crashes are counted. It changes whenever a pass saves its position. */
  private static String crashKey(IndexNode index) {
    return "sealing"
        + OpenChecksums.of(index).stream().map(rows -> rows.progress().revision()).toList();
  }

  @Override
  public List<OpenChecksums> replicas() {
    return OpenChecksums.of(index);
  }

  @Override
  public boolean levelReached() {
    return index.level().reached(FeatureLevel.SECRECY);
  }

  /** A restore may write objects before their KMS keys, which would then seem to be deleted. */
  @Override
  public boolean mayConvert(String group) {
    return index.index().leads(group)
        && !index.isReadOnly()
        && index.keyRing().read(IndexBackup.RESTORE_MARK).isEmpty();
  }

  @Override
  public void catchUp() {
    index.caughtUp().toCompletableFuture().join();
  }

  @Override
  public long requestErasure() {
    return index.erasures().requestPurge().toCompletableFuture().join();
  }

  @Override
  public boolean isErased(long request) {
    return index.erasures().pendingPurge(request).isEmpty();
  }
}
