package coffer.node.rekey;

import coffer.node.rekey.RekeyEvent.Kind;
import java.util.LinkedHashSet;
import java.util.Set;

/** The dependents and obstacles that the nodes have reported in one step. For one thread. */
final class Findings {
  private static final int LINES_MAX = 1000;

  private final Set<RekeyEvent> lines = new LinkedHashSet<>();
  private long omitted;
  private long dependents;
  private long bytes;

  void add(RekeyEvent event) {
    if (event.event() == Kind.DEPENDENT) {
      dependents += event.count();
      bytes += event.bytes();
    }
    if (lines.size() < LINES_MAX) {
      lines.add(event);
    } else {
      omitted++;
    }
  }

  boolean isEmpty() {
    return lines.isEmpty();
  }

  /** The number of dependents that Coffer can re-encrypt. */
  long dependents() {
    return dependents;
  }

  String first() {
    return lines.iterator().next().message();
  }

  long bytes() {
    return bytes;
  }

  void report(Reporter reporter) {
    lines.forEach(reporter::send);
    if (omitted > 0) {
      reporter.send(Kind.STEP.of("lines left out: " + omitted));
    }
  }
}
