package coffer.audit;

import coffer.stage.StageFailure;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The search in the audit logs of all nodes, merged by time, newest first. A page's token names for
 * each log the place at which it goes on. A log whose original is gone is read from a copy, and
 * ends with an {@link AuditGap}.
 */
public final class AuditTrail {
  /** Follows a log's id in the name of the gap at its end. */
  private static final String END = "~";

  private final Supplier<Map<String, AuditHolder>> nodes;
  private final String operator;

  /**
   * A page of events.
   *
   * @param token of the next page; a page without events can have one, too
   */
  public record Page(List<AuditEvent> events, Optional<String> token) {
    public Page {
      events = List.copyOf(events);
    }
  }

  /**
   * @param nodes the holders of logs by name
   * @param operator the account that sees the records of Coffer itself, too
   */
  public AuditTrail(Supplier<Map<String, AuditHolder>> nodes, String operator) {
    this.nodes = nodes;
    this.operator = operator;
  }

  /** Whether an account sees the records that belong to none. */
  public boolean isOperator(String account) {
    return account.equals(operator);
  }

  /**
   * Looks for events. Fails with {@link AuditIncompleteException} if a holder does not answer, and
   * with {@link IllegalArgumentException} if the token is none.
   *
   * @param token of an earlier page with the same query
   * @param partial whether to go on without holders that do not answer
   */
  public CompletionStage<Page> lookUp(
      AuditQuery query, Optional<String> token, boolean partial, Instant now) {
    var holders = nodes.get();
    return AuditSurvey.of(holders)
        .thenCompose(
            survey -> {
              var places = token.map(AuditTrail::places);
              requireAnswers(survey.silent(), partial);
              var search = new Search(query, places);
              for (var offer : survey.best()) {
                var log = offer.log();
                search.ask(
                    offer.holder(), Objects.requireNonNull(holders.get(offer.holder())), log.id());
                if (!log.original() && !AuditCopies.isCut(log.id())) {
                  long ended = survey.ended(log.id()).orElse(now.getEpochSecond());
                  search.add(new AuditGap(log.id(), log.newest(), Math.max(log.newest(), ended)));
                }
              }
              return search.page(partial);
            });
  }

  private static void requireAnswers(Map<String, Throwable> failures, boolean partial) {
    if (failures.values().stream().anyMatch(AuditBusyException.class::isInstance)) {
      throw new AuditBusyException();
    }
    if (!failures.isEmpty() && !partial) {
      throw new AuditIncompleteException(failures.keySet());
    }
  }

  /** The steps in all logs for one page. */
  private static final class Search {
    private final AuditQuery query;
    private final Optional<Map<String, String>> places;
    private final Set<String> logs = new HashSet<>();
    private final Map<String, AuditStep> steps = new ConcurrentHashMap<>();
    private final Map<String, Throwable> failures = new ConcurrentHashMap<>();
    private final List<CompletableFuture<?>> asked = new ArrayList<>();

    Search(AuditQuery query, Optional<Map<String, String>> places) {
      this.query = query;
      this.places = places;
    }

    private boolean goesOn(String name) {
      return places.map(known -> known.containsKey(name)).orElse(true);
    }

    void ask(String name, AuditHolder holder, String log) {
      logs.addAll(List.of(log, log + END));
      if (goesOn(log)) {
        asked.add(
            holder
                .search(log, query, places.map(known -> known.get(log)).orElse(""))
                .thenAccept(step -> steps.put(log, step))
                .exceptionally(
                    failure -> {
                      failures.put(name, StageFailure.cause(failure));
                      return null;
                    })
                .toCompletableFuture());
      }
    }

    void add(AuditGap gap) {
      var place = AuditPosition.BEGINNING.text();
      gap.foundBy(query)
          .filter(_ -> goesOn(gap.log() + END))
          .map(event -> new AuditStep(place, List.of(new AuditStep.Found(event, place)), "", 0))
          .ifPresent(step -> steps.put(gap.log() + END, step));
    }

    CompletionStage<Page> page(boolean partial) {
      if (!partial && places.filter(known -> !logs.containsAll(known.keySet())).isPresent()) {
        throw new IllegalArgumentException("the token names a log that nobody has");
      }
      return CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new))
          .thenApply(
              _ -> {
                requireAnswers(failures, partial);
                return merged(steps, query.max());
              });
    }
  }

  /**
   * Merges the nodes' findings. Events are held back that are older than what a node has read,
   * since it may have newer ones.
   */
  static Page merged(Map<String, AuditStep> steps, int max) {
    long horizon =
        steps.values().stream()
            .filter(step -> !step.isLast())
            .mapToLong(AuditStep::reached)
            .max()
            .orElse(Long.MIN_VALUE);
    var logs = new ArrayList<Reading>();
    new TreeMap<>(steps).forEach((node, step) -> logs.add(new Reading(node, step)));
    var events = new ArrayList<AuditEvent>();
    while (events.size() < max) {
      var newest = logs.stream().max(Comparator.comparingLong(Reading::second));
      if (newest.isEmpty() || newest.get().isEmpty() || newest.get().second() < horizon) {
        break;
      }
      events.add(newest.get().take());
    }
    var places = new TreeMap<String, String>();
    for (var log : logs) {
      log.place().ifPresent(place -> places.put(log.node, place));
    }
    return new Page(events, places.isEmpty() ? Optional.empty() : Optional.of(token(places)));
  }

  /** What one node found, of which some events are taken. */
  private static final class Reading {
    private final String node;
    private final AuditStep step;
    private int taken;

    Reading(String node, AuditStep step) {
      this.node = node;
      this.step = step;
    }

    boolean isEmpty() {
      return taken == step.events().size();
    }

    /** The time of the next event. */
    long second() {
      return isEmpty() ? Long.MIN_VALUE : step.events().get(taken).event().second();
    }

    AuditEvent take() {
      return step.events().get(taken++).event();
    }

    /** Where the next page goes on; empty when nothing is left. */
    Optional<String> place() {
      if (isEmpty()) {
        return Optional.of(step.next()).filter(next -> !next.isEmpty());
      }
      return Optional.of(taken == 0 ? step.from() : step.events().get(taken - 1).position());
    }
  }

  private static String token(Map<String, String> places) {
    var text = new StringBuilder();
    places.forEach((node, place) -> text.append(node).append('=').append(place).append(' '));
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(text.toString().strip().getBytes(StandardCharsets.UTF_8));
  }

  private static Map<String, String> places(String token) {
    var text = new String(Base64.getUrlDecoder().decode(token), StandardCharsets.UTF_8);
    var places = new HashMap<String, String>();
    for (var place : text.split(" ", -1)) {
      int equals = place.indexOf('=');
      if (equals < 1) {
        throw new IllegalArgumentException("not a token of a page");
      }
      var position = AuditPosition.parse(place.substring(equals + 1));
      places.put(place.substring(0, equals), position.text());
    }
    return places;
  }
}
