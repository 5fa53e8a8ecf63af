package coffer.node.start;

import coffer.node.index.GroupBlobLists;
import coffer.node.index.GroupRows;
import coffer.node.index.IndexNode;
import coffer.node.peer.PeerCalls;
import coffer.node.runtime.clock.SteadyClock;
import coffer.node.runtime.pace.Pacing;
import coffer.node.runtime.pace.Work;
import coffer.node.storage.disk.DamageReports;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.piece.ChunkCalls;
import coffer.node.storage.repair.Healing;
import coffer.node.storage.repair.HealingSettings;
import coffer.node.storage.repair.LocalCopies;
import coffer.worker.Worker;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Optional;

/**
 * The repair of a standalone node. It starts once the node has a layout, and so several drives,
 * which may be while it runs. Until then it only knows of damage.
 */
final class StandaloneHealing implements DamageReports, AutoCloseable {
  private final OpenedFolder opened;
  private final IndexNode index;
  private final LocalBlobs disk;
  private final Pacing pacing;
  private final LocalCopies copies;
  private volatile Optional<Healing> healing = Optional.empty();
  private final Worker starter;

  @GuardedBy("this")
  private boolean closed;

  StandaloneHealing(OpenedFolder opened, IndexNode index, LocalBlobs disk, Pacing pacing) {
    this.pacing = pacing;
    this.opened = opened;
    this.index = index;
    this.disk = disk;
    copies = new LocalCopies(disk, Optional.of(opened.settings().data()), opened.run().workers());
    starter = opened.run().workers().onDemand("starting the repair", this::startIfLaidOut);
    index.events().onMap(starter::wake);
    startIfLaidOut();
  }

  private synchronized void startIfLaidOut() {
    if (closed || healing.isPresent() || index.view().map().layouts().isEmpty() || !storesBlobs()) {
      return;
    }
    var started =
        new Healing(
            new Healing.Parts(
                disk,
                ChunkCalls.none(),
                PeerCalls.NONE,
                index.view(),
                GroupBlobLists.of(index),
                copies,
                pacing.throttle(Work.REPAIR),
                _ -> false),
            HealingSettings.usual(),
            SteadyClock.from(opened.wallClock()));
    index.events().onBlob(started::appliedIn);
    index.events().onReload(started::requestComparison);
    started.start(opened.run().workers());
    healing = Optional.of(started);
  }

  /** A node without S3 opens its chunk store only if a restore has brought objects. */
  private boolean storesBlobs() {
    return opened.settings().s3() || GroupRows.of(index).stream().anyMatch(GroupRows::hasBuckets);
  }

  /** What the node knows of damage to its pieces. */
  LocalCopies copies() {
    return copies;
  }

  /** Empty while the node has no layout. */
  Optional<Healing> healing() {
    return healing;
  }

  @Override
  public void suspect(String pieceId, String goodNodeId) {
    healing.ifPresent(running -> running.suspect(pieceId, goodNodeId));
  }

  @Override
  public synchronized void close() {
    closed = true;
    starter.stop();
    healing.ifPresentOrElse(Healing::close, copies::close);
  }
}
