package coffer.node.storage.repair;

import coffer.node.peer.partition.BlobList;
import coffer.node.peer.partition.Differences;
import coffer.node.peer.partition.Share;
import coffer.node.peer.placement.ClusterView;
import coffer.node.storage.disk.LocalBlobs;
import coffer.node.storage.quarantine.Quarantine;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * A clustered node's search for blobs that no row names, which it hands to the {@link Quarantine}.
 * It has a thread of its own, since the last look at the rows before a deletion takes long.
 */
final class ClusterSweep {
  private static final Duration SOON = Duration.ofSeconds(15);

  /** After a search, the next waits so many times as long as that one took. */
  private static final int REST = 9;

  private final LocalBlobs local;
  private final ClusterView view;
  private final BlobList list;
  private final Quarantine quarantine;
  private final HealingSettings settings;
  private final InstantSource clock;
  private final UnreferencedBlobs unreferenced;
  private final AtomicBoolean requested = new AtomicBoolean();
  private final AtomicLong deleted = new AtomicLong();
  private Instant next = Instant.MIN;
  private Instant earliest = Instant.MIN;

  ClusterSweep(
      Healing.Parts parts, Quarantine quarantine, HealingSettings settings, InstantSource clock) {
    local = parts.local();
    view = parts.view();
    list = parts.list();
    this.quarantine = quarantine;
    this.settings = settings;
    this.clock = clock;
    unreferenced = new UnreferencedBlobs(settings.grace(), clock);
  }

  /** Asks for a search at once; from any thread. */
  void request() {
    requested.set(true);
  }

  /**
   * Searches, if it is time to. Blocks.
   *
   * @param held whether a backup or restore needs blobs that no row names
   */
  void run(BooleanSupplier held) {
    var begun = clock.instant();
    boolean due = !begun.isBefore(earliest) && (!begun.isBefore(next) || quarantine.isDue());
    if (!(due || requested.get()) || held.getAsBoolean() || !list.complete()) {
      return;
    }
    var catalogue = local.catalogue();
    if (!catalogue.complete()) {
      return;
    }
    requested.set(false);
    next = begun;
    try {
      var found = Differences.of(list, catalogue, Share.of(view));
      deleted.addAndGet(quarantine.sweep(found, unreferenced, catalogue.totals().blobs(), held));
      if (!held.getAsBoolean()) {
        var afterGrace = settings.grace().plus(SOON);
        boolean sooner = unreferenced.waiting() && afterGrace.compareTo(settings.interval()) < 0;
        next = clock.instant().plus(sooner ? afterGrace : settings.interval());
      }
    } finally {
      var now = clock.instant();
      var rest = Duration.between(begun, now).multipliedBy(REST);
      earliest = now.plus(rest.compareTo(SOON) > 0 ? rest : SOON);
    }
  }

  /** Number of deletions since the start. */
  long deleted() {
    return deleted.get();
  }
}
