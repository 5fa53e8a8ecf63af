package coffer.node.start;

import coffer.audit.AuditCopier;
import coffer.audit.AuditHolder;
import coffer.audit.AuditKeepers;
import coffer.audit.AuditShelf;
import coffer.audit.AuditSurvey;
import coffer.node.config.DataFolder;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

/**
 * The audit logs that a node can reach, and the work that keeps each in a second place: on the
 * mirrors of a standalone node, or on another node of a cluster.
 */
final class NodeAuditLogs implements AutoCloseable {
  private static final Duration COPY_INTERVAL = Duration.ofSeconds(1);
  private static final Duration LAST_COPY_MAX = Duration.ofSeconds(2);

  /** Of so many rounds, one asks all holders. The others only follow logs that grow. */
  private static final int ROUNDS_PER_REVIEW = 30;

  private final String nodeId;
  private final AuditShelf own;
  private final Supplier<List<Path>> mirrors;
  private final Map<Path, AuditShelf> onMirrors = new HashMap<>();
  private final Optional<AuditCalls> others;
  private final InstantSource clock;
  private Optional<Worker> copying = Optional.empty();
  private Set<String> reviewed = Set.of();
  private long rounds;

  /**
   * @param mirrors the folders of the current mirrors; never blocks
   * @param others empty for a standalone node
   */
  NodeAuditLogs(
      String nodeId,
      AuditShelf own,
      Supplier<List<Path>> mirrors,
      Optional<AuditCalls> others,
      InstantSource clock) {
    this.nodeId = nodeId;
    this.own = own;
    this.mirrors = mirrors;
    this.others = others;
    this.clock = clock;
  }

  void startCopying(Workers workers) {
    var worker = workers.every(COPY_INTERVAL, "copies of audit logs", this::copy);
    copying = Optional.of(worker.wakeIn(Duration.ZERO));
  }

  /** All holders by name. Never blocks. */
  Map<String, AuditHolder> holders() {
    return others.map(calls -> calls.holders(own)).orElseGet(() -> Map.copyOf(shelves()));
  }

  /**
   * The shelf of a former mirror is not closed: its disk may hang, and its thread ends when idle.
   */
  private synchronized Map<String, AuditShelf> shelves() {
    var current = mirrors.get();
    onMirrors.keySet().retainAll(current);
    var shelves = new TreeMap<>(Map.of(nodeId, own));
    for (var folder : current) {
      shelves.put(
          "%s (mirror %d)".formatted(nodeId, shelves.size()),
          onMirrors.computeIfAbsent(
              folder, _ -> AuditShelf.ofMirror(folder, nodeId, () -> DataFolder.exists(folder))));
    }
    return shelves;
  }

  /** One round. Blocks. */
  void copy() throws IOException, InterruptedException, ExecutionException {
    var shelves = shelves();
    var holders = new HashMap<>(others.map(calls -> calls.holders(own)).orElseGet(Map::of));
    holders.putAll(shelves);
    boolean review = rounds++ % ROUNDS_PER_REVIEW == 0 || !holders.keySet().equals(reviewed);
    reviewed = Set.copyOf(holders.keySet());
    var keepers = others.map(AuditCalls::keepers);
    if (!review) {
      keepers.ifPresent(all -> holders.keySet().removeIf(node -> !follows(all, node)));
      if (holders.keySet().stream().allMatch(nodeId::equals)) {
        return;
      }
    }
    var survey = AuditSurvey.of(holders).toCompletableFuture().get();
    boolean surveyedAll = review && survey.silent().isEmpty();
    for (var shelf : shelves.entrySet()) {
      if (survey.silent().containsKey(shelf.getKey())) {
        // The status has the failures of drives.
        continue;
      }
      var copier = new AuditCopier(shelf.getValue(), holders, survey);
      Worker.survive(
          () -> {
            if (review) {
              copier.review(shelf.getKey(), clock.instant());
            }
            copier.copy(
                shelf.getKey(),
                offer -> keepers.map(all -> keeps(all, offer, surveyedAll)).orElse(true));
          });
    }
  }

  private boolean follows(AuditKeepers keepers, String writer) {
    return keepers.of(writer).filter(nodeId::equals).isPresent();
  }

  private boolean keeps(AuditKeepers keepers, AuditSurvey.Offer offer, boolean surveyedAll) {
    return offer.log().original()
        ? follows(keepers, offer.holder())
        : surveyedAll && keepers.ofEnded(offer.log().id()).contains(nodeId);
  }

  /** Copies the last records to the mirrors. Call after the log is closed. */
  @Override
  public void close() {
    if (!mirrors.get().isEmpty()) {
      copying.ifPresent(worker -> worker.runNow(LAST_COPY_MAX));
    }
    copying.ifPresent(Worker::close);
    shelves().values().forEach(AuditShelf::close);
  }
}
