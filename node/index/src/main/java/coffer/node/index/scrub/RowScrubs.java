package coffer.node.index.scrub;

import coffer.node.index.GroupRows;
import coffer.node.index.IndexNode;
import coffer.node.index.database.IndexRows;
import coffer.node.index.database.RowScrubber;
import coffer.node.index.database.ScrubbedRows;
import coffer.node.runtime.pace.Pacing;
import coffer.node.runtime.scrub.ScrubProgress;
import coffer.node.runtime.scrub.Scrubber;
import coffer.worker.Workers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** A scrub for each group that this node has rows of. */
public final class RowScrubs implements AutoCloseable {
  private static final Duration STANDALONE_FIRST = Duration.ofMinutes(1);

  private final IndexNode index;
  private final List<GroupRows> groups;
  private volatile List<Scrubber> running = List.of();

  /**
   * @param groups are told of each pass that finds no damage
   */
  public RowScrubs(IndexNode index, List<GroupRows> groups) {
    this.index = index;
    this.groups = List.copyOf(groups);
  }

  /**
   * Takes over from the scrubs that the index of a cluster starts by itself, with their pause.
   *
   * @param data the data folder, for the positions
   * @param standalonePause the least rest between two passes of any other index
   */
  public void start(
      Path data, Duration standalonePause, Pacing pacing, InstantSource clock, Workers workers) {
    var pauses = index.scrubbers().stream().map(RowScrubber::handOverScrub).toList();
    var first = pauses.isEmpty() ? STANDALONE_FIRST : Duration.ZERO;
    var pause = pauses.isEmpty() ? standalonePause : pauses.getFirst();
    running =
        groups.stream()
            .map(
                group -> {
                  var name = group.group().replace('/', '-');
                  var setup = new Scrubber.Setup(name, Optional.of(data), first, pause);
                  var rows = new ScrubbedRows(rowsOf(group), group.audit()::next);
                  return Scrubber.start(setup, rows, pacing, clock, workers);
                })
            .toList();
  }

  private IndexRows rowsOf(GroupRows group) {
    return index.replicas().stream()
        .filter(replica -> replica.group().equals(group.group()))
        .map(replica -> (IndexRows) replica.rows())
        .findFirst()
        .orElseThrow();
  }

  /** Never blocks. */
  public List<ScrubProgress> progress() {
    return running.stream().map(Scrubber::progress).toList();
  }

  @Override
  public void close() {
    running.forEach(Scrubber::close);
  }
}
