package coffer.node.start;

import coffer.kms.key.KeyStates;
import coffer.node.index.IndexBackup;
import coffer.node.index.IndexNode;
import coffer.node.index.OpenChecksums;
import coffer.node.object.ChecksumSealing;
import coffer.node.object.StoredStreams;
import coffer.node.object.sealing.ChecksumConversion;
import coffer.node.peer.level.FeatureLevel;
import coffer.node.runtime.pace.Pacing;
import coffer.node.runtime.pace.Work;
import coffer.worker.CrashCounts;
import coffer.worker.Workers;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/** The start of a node's {@link ChecksumConversion}. */
@NullMarked
record NodeChecksums(IndexNode index) implements ChecksumConversion.Host {
  /** Returns whether the conversion is under way. */
  static BooleanSupplier start(
      IndexNode index, StoredStreams streams, Pacing pacing, CrashCounts crashes, Workers workers) {
    var sealing =
        new ChecksumSealing(index.index(), streams, new KeyStates(index.keyRing())::isGone);
    var conversion =
        new ChecksumConversion(new NodeChecksums(index), sealing, pacing.throttle(Work.JOB));
    index.events().onOpenChecksums(conversion::notice);
    workers
        .add(
            "sealing of old checksums",
            () ->
                conversion.isPending()
                    ? crashes.run(place(index), "the sealing", conversion::review)
                    : conversion.review())
        .wake();
    return () -> index.level().reached(FeatureLevel.SECRECY) && conversion.isPending();
  }

  /** Each position that a pass saves begins a new count of crashes. */
  private static String place(IndexNode index) {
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

  /** The keys of a restore may come after its objects. */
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
