package coffer.lab.gateway;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What the rules under way do to one request. */
final class Interference {
  static final Interference NONE = new Interference();

  /** Neither the very begin nor the very end of a body. */
  private static final double CUT_FROM = 0.1;

  private static final double CUT_TO = 0.9;

  private final List<AppliedRule> lines = new ArrayList<>();
  private final List<String> faults = new ArrayList<>();
  private Duration delay = Duration.ZERO;
  private Optional<AppliedRule> decisive = Optional.empty();
  private double draw;
  private boolean decided;

  /** Adds a rule. Of those that decide about the answer, the first counts. */
  void add(AppliedRule rule, double draw) {
    switch (rule.effect()) {
      case Effect.Latency(var least, var jitter) -> {
        delay = delay.plus(least).plusNanos((long) (jitter.toNanos() * draw));
        touchedBy(rule);
      }
      case Effect.Bandwidth limited -> onLine(rule);
      case Effect.Loss lossy -> onLine(rule);
      case Effect.ResetBeforeAnswer reset -> decide(rule, draw);
      case Effect.ResetInBody reset -> decide(rule, draw);
      case Effect.Answer answer -> decide(rule, draw);
      case Effect.Throttled throttled -> decide(rule, draw);
      case Effect.NoAnswer held -> decide(rule, draw);
      case Effect.SessionsEnd ended -> decide(rule, draw);
    }
  }

  private void onLine(AppliedRule rule) {
    lines.add(rule);
    touchedBy(rule);
  }

  private void decide(AppliedRule rule, double chance) {
    if (decisive.isEmpty() && rule.quota().take()) {
      decisive = Optional.of(rule);
      draw = chance;
    }
  }

  /** Whether the rule that decides about the answer has this effect. */
  boolean decidesBy(Class<? extends Effect> effect) {
    return decisive.filter(rule -> effect.isInstance(rule.effect())).isPresent();
  }

  /** Records that the rule that decides about the answer has done so. */
  void touched() {
    decided = true;
    decisive.ifPresent(this::touchedBy);
  }

  /** Tells the rule that decides about the answer that the request has ended. */
  void ended() {
    decisive.ifPresent(rule -> rule.quota().settle(decided));
  }

  private void touchedBy(AppliedRule rule) {
    if (!faults.contains(rule.fault())) {
      faults.add(rule.fault());
    }
  }

  /** The rule that decides about the answer. */
  Optional<AppliedRule> decisive() {
    return decisive;
  }

  Duration delay() {
    return delay;
  }

  List<String> faults() {
    return List.copyOf(faults);
  }

  List<Line> up() {
    return lines.stream().map(AppliedRule::up).toList();
  }

  List<Line> down() {
    return lines.stream().map(AppliedRule::down).toList();
  }

  /** The byte of a body at which the connection is reset. */
  long cut(long length) {
    return Math.max(1, (long) (length * (CUT_FROM + (CUT_TO - CUT_FROM) * draw)));
  }
}
