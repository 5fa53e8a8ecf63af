package coffer.node.storage.quarantine;

import coffer.node.storage.disk.LocalBlobs;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The rule of a standalone node, which knows all writes: a blob is left behind only if it was begun
 * before the start, or before drives last came or went.
 */
final class BeforeStart implements LeftBehind {
  private final LocalBlobs local;
  private final InstantSource dates;
  private long drivesChangedMillis = Long.MIN_VALUE;

  /** New writes must not make a loss look small. */
  private long piecesBefore;

  BeforeStart(LocalBlobs local, InstantSource dates) {
    this.local = local;
    this.dates = dates;
    piecesBefore = pieces();
  }

  @Override
  public Set<String> among(int partition, List<String> unnamed) {
    return unnamed.stream().filter(this::isEarlier).collect(Collectors.toSet());
  }

  @Override
  public Optional<Duration> again(List<String> skipped) {
    return skipped.stream().filter(this::isEarlier).findAny().map(_ -> Sweep.RETRY);
  }

  @Override
  public long piecesMax() {
    return piecesBefore;
  }

  @Override
  public void drivesChanged() {
    drivesChangedMillis = dates.millis();
    piecesBefore = pieces();
  }

  private boolean isEarlier(String blob) {
    return !local.mayBeNew(blob) || LocalBlobs.millisOf(blob) <= drivesChangedMillis;
  }

  private long pieces() {
    var catalogue = local.catalogue();
    return catalogue.complete() ? catalogue.totals().blobs() : Long.MAX_VALUE;
  }
}
