package coffer.node.importer.report;

import coffer.node.cluster.status.ActivityText;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/** The versions of one bucket, counted by what became of them. For many threads. */
public final class Tally {
  /** What can become of a version. */
  public enum Outcome {
    COPIED("copied", "to copy"),
    UPDATED("with new tags or locks", "with new tags or locks"),
    UNCHANGED("unchanged", "unchanged"),
    EQUAL("equal", "equal"),
    DIFFERENT("different", "different"),
    UNVERIFIED("not verified", "not verified"),
    DELETED("deleted", "to delete"),
    /** Imported earlier, and since deleted in the source. */
    GONE("gone from the source and kept", "gone from the source"),
    /** Written to the target by others. */
    FOREIGN("only in the target", "only in the target"),
    OVERTAKEN("changed during the run", "changed during the run"),
    LEFT_BEHIND("not carried over", "that cannot be carried over");

    private final String done;
    private final String planned;

    Outcome(String done, String planned) {
      this.done = done;
      this.planned = planned;
    }
  }

  private final Map<Outcome, LongAdder> counts = new EnumMap<>(Outcome.class);
  private final LongAdder bytes = new LongAdder();

  public Tally() {
    for (var outcome : Outcome.values()) {
      counts.put(outcome, new LongAdder());
    }
  }

  public void add(Outcome outcome, long size) {
    counter(outcome).increment();
    if (outcome == Outcome.COPIED || outcome == Outcome.EQUAL) {
      bytes.add(size);
    }
  }

  public void addAll(Tally other) {
    counts.forEach((outcome, count) -> count.add(other.count(outcome)));
    bytes.add(other.bytes.sum());
  }

  public long count(Outcome outcome) {
    return counter(outcome).sum();
  }

  private LongAdder counter(Outcome outcome) {
    return Objects.requireNonNull(counts.get(outcome));
  }

  /** For example {@code 3 copied (1.5 MiB), 20 unchanged}. */
  public String text(boolean dryRun) {
    var parts = new ArrayList<String>();
    for (var outcome : Outcome.values()) {
      if (count(outcome) > 0) {
        boolean sized = outcome == Outcome.COPIED || outcome == Outcome.EQUAL;
        parts.add(
            String.format(Locale.ROOT, "%,d ", count(outcome))
                + (dryRun ? outcome.planned : outcome.done)
                + (sized ? " (" + ActivityText.size(bytes.sum()) + ")" : ""));
      }
    }
    return parts.isEmpty() ? "no objects" : String.join(", ", parts);
  }
}
