package coffer.audit;

import coffer.stage.StageFailure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The answers of holders to the question which audit logs they have.
 *
 * @param answers by the name of the holder
 * @param silent the failures of the others
 */
public record AuditSurvey(Map<String, List<HeldLog>> answers, Map<String, Throwable> silent) {
  /** A log and the name of its holder. */
  public record Offer(String holder, HeldLog log) {}

  /** Asks all holders. Never fails. */
  public static CompletionStage<AuditSurvey> of(Map<String, ? extends AuditHolder> holders) {
    var survey = new AuditSurvey(new ConcurrentHashMap<>(), new ConcurrentHashMap<>());
    var asked = new ArrayList<CompletableFuture<?>>();
    holders.forEach(
        (name, holder) ->
            asked.add(
                holder
                    .logs()
                    .thenAccept(logs -> survey.answers.put(name, logs))
                    .exceptionally(
                        failure -> {
                          survey.silent.put(name, StageFailure.cause(failure));
                          return null;
                        })
                    .toCompletableFuture()));
    return CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new))
        .thenApply(_ -> survey);
  }

  /** Of each log that anybody knows, the original or else the best copy. */
  public List<Offer> best() {
    var best = new TreeMap<String, Offer>();
    new TreeMap<>(answers)
        .forEach(
            (holder, logs) -> {
              for (var log : logs) {
                best.merge(
                    log.id(),
                    new Offer(holder, log),
                    (one, other) ->
                        HeldLog.BY_COMPLETENESS.compare(one.log, other.log) < 0 ? other : one);
              }
            });
    return List.copyOf(best.values());
  }

  /** The time at which a log had no original any more; empty if nobody has noted it. */
  Optional<Long> ended(String id) {
    return answers.values().stream()
        .flatMap(List::stream)
        .filter(log -> log.id().equals(id) && log.ended() > 0)
        .map(HeldLog::ended)
        .max(Comparator.naturalOrder());
  }
}
