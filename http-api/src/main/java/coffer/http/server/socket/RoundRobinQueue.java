package coffer.http.server.socket;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/** A queue whose groups take turns; within a group the oldest goes first. Not thread-safe. */
final class RoundRobinQueue<G, E> {
  private final SequencedMap<G, SequencedSet<E>> groups = new LinkedHashMap<>();
  private final Map<E, G> groupOf = new HashMap<>();

  /** Adds an element, or moves it from its present group. */
  void put(G group, E element) {
    remove(element);
    groupOf.put(element, group);
    groups.computeIfAbsent(group, _ -> new LinkedHashSet<>()).add(element);
  }

  void remove(E element) {
    var group = groupOf.remove(element);
    if (group != null) {
      var elements = Objects.requireNonNull(groups.get(group));
      elements.remove(element);
      if (elements.isEmpty()) {
        groups.remove(group);
      }
    }
  }

  @Nullable E poll() {
    var first = groups.firstEntry();
    if (first == null) {
      return null;
    }
    groups.putLast(first.getKey(), first.getValue());
    var element = first.getValue().getFirst();
    remove(element);
    return element;
  }

  boolean contains(E element) {
    return groupOf.containsKey(element);
  }

  int size() {
    return groupOf.size();
  }
}
