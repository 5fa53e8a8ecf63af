package coffer.rig.check;

import coffer.rig.history.Operation;
import coffer.rig.history.OperationKind;
import coffer.rig.history.Outcome;
import coffer.rig.history.Subject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The checks that need only the history. */
public final class HistoryChecks {
  /** Limit of configurations searched per key; each takes about 100 bytes. */
  static final long CONFIGURATIONS_MAX = 1_000_000;

  private static final int AROUND = 6;

  private HistoryChecks() {}

  /** Runs all checks on the operations up to the end of the final reads. */
  public static List<Finding> all(
      List<Operation> operations, long quiescent, int endpoints, List<Recovery> recoveries) {
    return List.of(
        registers(operations, recoveries),
        values(operations),
        listings(operations),
        durable(operations, quiescent, endpoints));
  }

  /** Checks the linearizability of each key. */
  public static Finding registers(List<Operation> operations) {
    return registers(operations, List.of());
  }

  /** Checks the linearizability of each key, with the {@link Rollbacks} that recoveries allow. */
  static Finding registers(List<Operation> operations, List<Recovery> recoveries) {
    var byId = new HashMap<Long, Object>();
    operations.forEach(operation -> byId.put(operation.id(), operation));
    byId.put(Rollbacks.ID, "the loss of its zone");
    var histories = KeyHistories.of(Rollbacks.withDivergedAttempts(operations, recoveries));
    var violated = new ArrayList<String>();
    var unknown = new ArrayList<String>();
    long most = 0;
    for (var history : histories.entrySet()) {
      most = Math.max(most, history.getValue().size());
      var own =
          recoveries.stream().filter(each -> each.concerns(history.getKey().bucket())).toList();
      switch (Rollbacks.check(history.getValue(), own, CONFIGURATIONS_MAX)) {
        case LinearizabilityCheck.Answer.Linearizable() -> {}
        case LinearizabilityCheck.Answer.GivenUp(var configurations) ->
            unknown.add(history.getKey() + ": gave up after " + configurations);
        case LinearizabilityCheck.Answer.NotLinearizable no ->
            violated.add(explain(history.getKey(), no, history.getValue(), byId) + describe(own));
      }
    }
    var summary =
        "%d keys, at most %d operations on one".formatted(histories.size(), most)
            + (unknown.isEmpty() ? "" : ", " + unknown.size() + " keys not decided");
    var name = "each key is a linearizable register";
    if (violated.isEmpty() && !unknown.isEmpty()) {
      return new Finding(name, Finding.Status.UNKNOWN, summary, unknown);
    }
    return Finding.of(name, summary, violated);
  }

  private static String describe(List<Recovery> recoveries) {
    return recoveries.stream()
        .filter(Recovery::survived)
        .map(
            each ->
                "\n  nor does a recovery that goes back to a moment in [%.3f..%.3f s]"
                    .formatted(each.appliedUntil() / 1e9, each.lostAt() / 1e9))
        .collect(Collectors.joining());
  }

  private static String explain(
      Subject key,
      LinearizabilityCheck.Answer.NotLinearizable no,
      List<KeyOperation> operations,
      Map<Long, Object> byId) {
    var text = new StringBuilder();
    text.append(key).append(": no order explains\n    ").append(byId.get(no.stuck().id()));
    text.append("\n  where the key ")
        .append(
            no.state()
                .map(version -> "holds the value of #" + version.value() + " " + version.etag())
                .orElse("does not exist"));
    text.append(" after\n");
    var shown = new HashSet<Long>();
    shown.add(no.stuck().id());
    no.order().stream()
        .skip(Math.max(0, no.order().size() - AROUND))
        .filter(shown::add)
        .forEach(id -> text.append("    ").append(byId.get(id)).append('\n'));
    text.append("  and about the same time\n");
    operations.stream()
        .sorted(Comparator.comparingLong(op -> Math.abs(op.invoked() - no.stuck().invoked())))
        .map(KeyOperation::id)
        .filter(shown::add)
        .limit(AROUND)
        .forEach(id -> text.append("    ").append(byId.get(id)).append('\n'));
    return text.toString().stripTrailing();
  }

  /** Checks that each body and its headers belong to one write. */
  public static Finding values(List<Operation> operations) {
    var read =
        operations.stream()
            .filter(op -> op.kind() == OperationKind.GET && op.outcome() instanceof Outcome.Found)
            .count();
    return Finding.of(
        "every value read is whole",
        read + " bodies",
        operations.stream()
            .filter(op -> op.outcome() instanceof Outcome.Wrong)
            .map(Operation::toString)
            .toList());
  }

  /**
   * Checks that listings contain only written keys, without duplicates and in order, except for
   * directory buckets.
   */
  public static Finding listings(List<Operation> operations) {
    var histories = KeyHistories.of(operations);
    var offences = new ArrayList<String>();
    long listings = 0;
    for (var operation : operations) {
      if (operation.outcome() instanceof Outcome.Listed(var pages)) {
        listings++;
        listing(operation, pages, histories, offences);
      }
    }
    return Finding.of(
        "listings show written keys, in order, once", listings + " listings", offences);
  }

  private static void listing(
      Operation operation,
      List<Outcome.Page> pages,
      Map<Subject, List<KeyOperation>> histories,
      List<String> offences) {
    var bucket = operation.subject().bucket();
    boolean ordered = KeyHistories.isOrdered(bucket);
    var seen = new HashSet<String>();
    var last = "";
    for (var page : pages) {
      var inPage = new HashSet<String>();
      for (var entry : page.entries()) {
        var key = new Subject(bucket, entry.key());
        var history = histories.get(key);
        if (history == null || !entry.key().startsWith(operation.subject().key())) {
          offences.add("a key that was never written, " + key + ": " + operation);
        } else if (!inPage.add(entry.key())
            || (!seen.add(entry.key()) && !disturbed(history, pages))) {
          offences.add(key + " twice: " + operation);
        } else if (ordered && last.compareTo(entry.key()) >= 0) {
          offences.add(key + " after " + last + ": " + operation);
        }
        last = entry.key();
      }
    }
  }

  private static boolean disturbed(List<KeyOperation> history, List<Outcome.Page> pages) {
    return history.stream()
        .anyMatch(
            op ->
                !(op.change() instanceof Effect.Keep)
                    && op.invoked() <= pages.getLast().returned()
                    && op.returned() >= pages.getFirst().invoked());
  }

  /**
   * Checks that each key was read through each endpoint after the last fault, with the same result.
   * Whether the acknowledged writes permit that result is checked by {@link #registers}.
   */
  public static Finding durable(List<Operation> operations, long quiescent, int endpoints) {
    var name = "at the end every endpoint gives each key, the same";
    var reads = new TreeMap<String, Map<Integer, Outcome>>();
    var keys = KeyHistories.of(operations).keySet();
    for (var operation : operations) {
      if (operation.invoked() >= quiescent
          && operation.kind() == OperationKind.GET
          && (operation.outcome() instanceof Outcome.Found
              || operation.outcome() instanceof Outcome.Absent)) {
        reads
            .computeIfAbsent(operation.subject().toString(), any -> new TreeMap<>())
            .put(operation.endpoint(), operation.outcome());
      }
    }
    if (reads.isEmpty()) {
      return new Finding(name, Finding.Status.UNKNOWN, "nothing was read", List.of());
    }
    var offences = new ArrayList<String>();
    for (var key : keys) {
      var answers = reads.getOrDefault(key.toString(), Map.of());
      if (answers.size() < endpoints) {
        offences.add(key + " could be read at endpoints " + answers.keySet() + " only");
      } else if (new HashSet<>(answers.values()).size() > 1) {
        offences.add(key + " differs: " + answers);
      }
    }
    return Finding.of(name, keys.size() + " keys at " + endpoints + " endpoints", offences);
  }
}
