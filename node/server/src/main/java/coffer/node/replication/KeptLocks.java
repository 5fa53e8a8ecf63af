package coffer.node.replication;

import coffer.store.replication.Destination;
import coffer.store.replication.Omission;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The stronger locks that entries of an outbox have found on replicas, until they are counted. An
 * entry sends its version as it is now, so the change that weakens the replica's lock too may be
 * further back in the outbox. A finding counts only if it outlasts the entries that were there when
 * it was made. Thread-safe.
 */
final class KeptLocks {
  /** Beyond so many waiting entries, a finding counts at once. */
  static final int WAITING_MAX = 10_000;

  private final Map<Version, Map<Destination, Set<Omission>>> findings = new HashMap<>();
  private final Map<Version, Long> lastEntries = new HashMap<>();
  private final List<Waiting> waiting = new ArrayList<>();

  record Version(String key, String id) {
    static Version of(Task task) {
      return new Version(task.key(), task.versionId());
    }
  }

  /** An entry that is delivered, but for the count. */
  record Waiting(long sequence, Version version) {}

  /** Replaces what is known of a replica. */
  synchronized void found(Version version, Destination to, Set<Omission> kept) {
    if (!kept.isEmpty()) {
      findings.computeIfAbsent(version, _ -> new HashMap<>()).put(to, Set.copyOf(kept));
    } else if (findings.containsKey(version)) {
      findings.get(version).remove(to);
    }
  }

  /** Whether an entry that has just been sent has to wait. If not, {@link #settle} it at once. */
  synchronized boolean defer(Waiting entry) {
    if (!findings.containsKey(entry.version())) {
      return false;
    }
    lastEntries.put(entry.version(), entry.sequence());
    return waiting.size() < WAITING_MAX && waiting.add(entry);
  }

  synchronized int waiting() {
    return waiting.size();
  }

  /** Hands over the entries that have waited longest. */
  synchronized List<Waiting> take(int count) {
    var taken = List.copyOf(waiting.subList(0, count));
    waiting.subList(0, count).clear();
    return taken;
  }

  /** What is to be counted. Nothing if a later entry of the version has taken the findings over. */
  synchronized List<Omission> settle(Waiting entry) {
    boolean isLast = lastEntries.remove(entry.version(), entry.sequence());
    var found = isLast ? findings.remove(entry.version()) : null;
    return found == null ? List.of() : found.values().stream().flatMap(Set::stream).toList();
  }
}
