package coffer.audit;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The search in the audit logs of all nodes, merged by time, newest first. A page's token names for
 * each node the place at which its log goes on. Nodes that do not answer are left out.
 */
public final class AuditTrail {
  private final Supplier<Map<String, AuditSource>> nodes;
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
   * @param nodes the logs by node id
   * @param operator the account that sees the records of Coffer itself, too
   */
  public AuditTrail(Supplier<Map<String, AuditSource>> nodes, String operator) {
    this.nodes = nodes;
    this.operator = operator;
  }

  /** Whether an account sees the records that belong to none. */
  public boolean isOperator(String account) {
    return account.equals(operator);
  }

  /**
   * Looks for events.
   *
   * @param token of an earlier page with the same query
   * @throws IllegalArgumentException when the token is none
   */
  public CompletionStage<Page> lookUp(AuditQuery query, Optional<String> token) {
    var sources = nodes.get();
    var places = token.map(AuditTrail::places);
    var steps = new ConcurrentHashMap<String, AuditStep>();
    var failures = new ConcurrentHashMap<String, Throwable>();
    var asked = new ArrayList<CompletableFuture<Boolean>>();
    sources.forEach(
        (node, log) -> {
          if (places.isPresent() && !places.get().containsKey(node)) {
            return;
          }
          var from = places.map(known -> known.getOrDefault(node, "")).orElse("");
          asked.add(
              log.search(query, from)
                  .handle(
                      (step, failure) -> {
                        if (failure == null) {
                          steps.put(node, step);
                        } else {
                          failures.put(node, failure);
                        }
                        return true;
                      })
                  .toCompletableFuture());
        });
    return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
        .thenCompose(
            all ->
                steps.isEmpty() && !failures.isEmpty()
                    ? CompletableFuture.failedFuture(failures.values().iterator().next())
                    : CompletableFuture.completedFuture(merged(steps, query.max())));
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
