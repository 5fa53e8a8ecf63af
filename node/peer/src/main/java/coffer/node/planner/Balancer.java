package coffer.node.planner;

import coffer.node.peer.placement.Partitions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Brings rows to their width and nodes to their quotas, within the limits and with few moves.
 *
 * <p>Slots go straight from nodes with too many to nodes with too few. Where the limits forbid
 * that, they go along a shortest chain of nodes: the augmenting paths of Edmonds' matroid
 * partitioning. A slot that moves anyway is redirected before another one is touched. Choices are
 * random, so that each node shares partitions with many others and all help to rebuild it.
 */
final class Balancer {
  private static final int NOBODY = -1;

  private final Domains domains;
  private final Limits limits;
  private final int[] quotas;
  private final Rows before;
  private final Rows rows;
  private final Random random;
  private final int[] shuffledRows;

  /**
   * @param rows within the limits of nodes; they are changed
   */
  Balancer(Domains domains, Limits limits, int[] quotas, Rows before, Rows rows, Random random) {
    this.domains = domains;
    this.limits = limits;
    this.quotas = quotas;
    this.before = before;
    this.rows = rows;
    this.random = random;
    shuffledRows = IntStream.range(0, Partitions.COUNT).toArray();
    Numbering.shuffle(shuffledRows, random);
  }

  /**
   * @param closeEnough whether the rest of the way to the quotas is not worth moving data for
   */
  void balance(int width, BooleanSupplier closeEnough) {
    for (int row : shuffledRows) {
      trim(row, width);
    }
    for (int row : shuffledRows) {
      while (rows.size(row) < width) {
        int node = needy(row, NOBODY);
        rows.add(row, node != NOBODY ? node : leastLoaded(row), 1);
      }
    }
    boolean moved = true;
    while (moved) {
      moved = moveDirectly(true);
    }
    do {
      moved = moveAlong(shortestChain(true), true);
    } while (moved);
    // From here on, each move costs bytes.
    do {
      moved = !closeEnough.getAsBoolean() && moveDirectly(false);
    } while (moved);
    do {
      moved = !closeEnough.getAsBoolean() && moveAlong(shortestChain(false), false);
    } while (moved);
  }

  private void trim(int row, int width) {
    for (int domain = 0; domain < domains.size(); domain++) {
      int crowded = domain;
      while (rows.ofDomain(row, domain) > limits.ofDomain(domain)) {
        rows.add(row, mostLoaded(row, node -> domains.of(node) == crowded), -1);
      }
    }
    while (rows.size(row) > width) {
      rows.add(row, mostLoaded(row, _ -> true), -1);
    }
  }

  /** Moves at most one slot of each row, so that no partition bears all of a change. */
  private boolean moveDirectly(boolean freeOnly) {
    boolean moved = false;
    var givers = nodes().filter(node -> surplus(node) > 0).toArray();
    for (int at = 0; givers.length > 0 && at < shuffledRows.length; at++) {
      int row = shuffledRows[at];
      int first = random.nextInt(givers.length);
      for (int step = 0; step < givers.length; step++) {
        int from = givers[(first + step) % givers.length];
        if (surplus(from) > 0 && rows.ofNode(row, from) > 0 && (!freeOnly || isNew(row, from))) {
          int to = needy(row, from);
          if (to != NOBODY) {
            move(row, from, to);
            moved = true;
            break;
          }
        }
      }
    }
    return moved;
  }

  /** From a node with too few slots back to one with too many; empty if there is no such chain. */
  private List<Integer> shortestChain(boolean freeOnly) {
    var giver = new int[quotas.length];
    Arrays.setAll(giver, node -> surplus(node) > 0 ? node : NOBODY);
    var queue = new ArrayDeque<>(nodes().filter(node -> surplus(node) > 0).boxed().toList());
    while (!queue.isEmpty()) {
      int from = queue.remove();
      for (int row = 0; row < Partitions.COUNT; row++) {
        for (int to = 0; rows.ofNode(row, from) > 0 && to < giver.length; to++) {
          if (giver[to] == NOBODY && canMove(row, from, to, freeOnly)) {
            giver[to] = from;
            queue.add(to);
            if (surplus(to) < 0) {
              var chain = new ArrayList<>(List.of(to));
              while (giver[chain.getLast()] != chain.getLast()) {
                chain.add(giver[chain.getLast()]);
              }
              return chain;
            }
          }
        }
      }
    }
    return List.of();
  }

  /** Passes as many slots along a chain as it can; whether any got from one end to the other. */
  private boolean moveAlong(List<Integer> chain, boolean freeOnly) {
    if (chain.isEmpty()) {
      return false;
    }
    int slots = Math.min(-surplus(chain.getFirst()), surplus(chain.getLast()));
    var links = new int[chain.size() - 1][];
    for (int link = 0; link < links.length; link++) {
      links[link] = movable(chain.get(link + 1), chain.get(link), freeOnly);
      slots = Math.min(slots, links[link].length);
    }
    for (int slot = 0; slot < slots; slot++) {
      for (int link = 0; link < links.length; link++) {
        // An earlier move may have changed the row.
        if (!canMove(links[link][slot], chain.get(link + 1), chain.get(link), false)) {
          return slot > 0;
        }
        move(links[link][slot], chain.get(link + 1), chain.get(link));
      }
    }
    return true;
  }

  /** The rows in which a slot can move between two nodes, the free moves first. */
  private int[] movable(int from, int to, boolean freeOnly) {
    return IntStream.concat(
            IntStream.of(shuffledRows).filter(row -> canMove(row, from, to, true)),
            IntStream.of(shuffledRows)
                .filter(row -> canMove(row, from, to, freeOnly) && !isFree(row, from, to)))
        .toArray();
  }

  /** A node that lacks slots and can take this one, with odds by how many it lacks. */
  private int needy(int row, int from) {
    int lacking = 0;
    for (int node = 0; node < quotas.length; node++) {
      lacking += surplus(node) < 0 && canTake(row, from, node) ? -surplus(node) : 0;
    }
    if (lacking == 0) {
      return NOBODY;
    }
    int node = NOBODY;
    for (int lot = random.nextInt(lacking); lot >= 0; ) {
      node++;
      lot += surplus(node) < 0 && canTake(row, from, node) ? surplus(node) : 0;
    }
    return node;
  }

  private int leastLoaded(int row) {
    return nodes()
        .filter(node -> canTake(row, NOBODY, node))
        .reduce((one, other) -> surplus(other) < surplus(one) ? other : one)
        .orElseThrow();
  }

  private int mostLoaded(int row, IntPredicate among) {
    return nodes()
        .filter(among.and(node -> rows.ofNode(row, node) > 0))
        .reduce((one, other) -> surplus(other) > surplus(one) ? other : one)
        .orElseThrow();
  }

  private boolean canMove(int row, int from, int to, boolean freeOnly) {
    return rows.ofNode(row, from) > 0
        && canTake(row, from, to)
        && (!freeOnly || isFree(row, from, to));
  }

  private boolean canTake(int row, int from, int to) {
    int domain = domains.of(to);
    return rows.ofNode(row, to) < limits.ofNode(to)
        && (rows.ofDomain(row, domain) < limits.ofDomain(domain)
            || (from != NOBODY && domains.of(from) == domain));
  }

  /** Whether a move adds nothing to the movement: it redirects a slot, or gives one back. */
  private boolean isFree(int row, int from, int to) {
    return isNew(row, from) || rows.ofNode(row, to) < before.ofNode(row, to);
  }

  private boolean isNew(int row, int node) {
    return rows.ofNode(row, node) > before.ofNode(row, node);
  }

  private void move(int row, int from, int to) {
    rows.add(row, from, -1);
    rows.add(row, to, 1);
  }

  private int surplus(int node) {
    return rows.total(node) - quotas[node];
  }

  private IntStream nodes() {
    return IntStream.range(0, quotas.length);
  }
}
