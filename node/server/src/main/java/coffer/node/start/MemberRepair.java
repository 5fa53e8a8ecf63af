package coffer.node.start;

import coffer.node.index.GroupBlobLists;
import coffer.node.index.IndexNode;
import coffer.node.runtime.clock.SteadyClock;
import coffer.node.runtime.pace.Pacing;
import coffer.node.runtime.pace.Work;
import coffer.node.storage.drive.Drives;
import coffer.node.storage.piece.ChunkCalls;
import coffer.node.storage.piece.ChunkHandler;
import coffer.node.storage.repair.AdoptedPieces;
import coffer.node.storage.repair.Healing;
import coffer.node.storage.repair.HealingSettings;
import coffer.node.storage.repair.LocalCopies;
import java.time.Duration;
import java.util.Optional;

/** The start of a member's repair, and of its answers to other nodes' calls about blobs. */
final class MemberRepair {
  private MemberRepair() {}

  static Healing start(
      OpenedFolder folder,
      PeerEndpoint peering,
      IndexNode index,
      Drives drives,
      ChunkCalls chunkCalls,
      Pacing pacing) {
    var data = folder.settings().data();
    var workers = folder.run().workers().group();
    var throttle = pacing.throttle(Work.REPAIR);
    var copies = new LocalCopies(drives, Optional.of(data), workers.group());
    var healing =
        new Healing(
            new Healing.Parts(
                drives,
                chunkCalls,
                peering.calls(),
                index.view(),
                GroupBlobLists.of(index),
                copies,
                throttle,
                index.index()::leads),
            HealingSettings.usual(),
            SteadyClock.from(folder.wallClock()));
    folder.run().stops().add("repair", healing);
    folder.run().stops().addStep("tasks of the repair", workers::interrupt);

    var chunks = ChunkHandler.over(drives, healing);
    peering.server().serve(healing.responders());
    peering.server().serve(chunks.responder());
    peering.server().serve(GroupBlobLists.responders(index));

    var events = index.events();
    events.onBlob(healing::appliedIn);
    events.onReload(healing::requestComparison);
    healing.onOpenBlobs(chunks::abandonIdle);
    healing.start(workers);
    events.onMap(healing::review);
    workers.every(Duration.ofMinutes(1), "abandoning idle blobs", chunks::expireIdle);
    new AdoptedPieces(data, drives, copies, throttle).start(workers);
    return healing;
  }
}
