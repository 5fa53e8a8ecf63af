package coffer.node.index.outbox;

import coffer.store.event.Backlog;
import coffer.store.event.Entry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The parts of an outbox in the region's group and in that of objects, as one. Pure functions. */
public final class OutboxParts {
  private OutboxParts() {}

  /** The first entries of both parts by their time. Each part keeps its order. */
  static List<Entry> merge(List<Entry> one, List<Entry> other, int limit) {
    var merged = new ArrayList<Entry>();
    int left = 0;
    int right = 0;
    while (merged.size() < Math.min(limit, one.size() + other.size())) {
      boolean takesOther =
          left == one.size()
              || (right < other.size()
                  && other.get(right).event().time().isBefore(one.get(left).event().time()));
      merged.add(takesOther ? other.get(right++) : one.get(left++));
    }
    return merged;
  }

  /**
   * Sums up the parts that have the same name.
   *
   * @param parts the region's first
   */
  public static List<Backlog> sums(Stream<Backlog> parts) {
    var sums = new TreeMap<String, Backlog>();
    parts.forEachOrdered(part -> sums.merge(part.outbox(), part, OutboxParts::sum));
    return List.copyOf(sums.values());
  }

  static Backlog sum(Backlog region, Backlog objects) {
    long uncounted = region.dropped() - countedDrops(region, objects);
    return new Backlog(
        region.outbox(),
        region.entries() + objects.entries(),
        region.bytes() + objects.bytes(),
        region.objectBytes() + objects.objectBytes(),
        Stream.concat(region.oldest().stream(), objects.oldest().stream()).min(Instant::compareTo),
        region.dropped() - uncounted + objects.dropped(),
        region.settled() - uncounted + objects.settled(),
        Stream.concat(region.lastDrop().stream(), objects.lastDrop().stream())
            .max(Instant::compareTo));
  }

  /**
   * The region's share in the drops of a {@link #sum}, in which they come first. Once they are all
   * settled their row may go at any time. They are then left out, or a number that was read before
   * would settle later drops of the other part.
   */
  static long countedDrops(Backlog region, Backlog objects) {
    return objects.dropped() > 0 && region.settled() == region.dropped() ? 0 : region.dropped();
  }
}
