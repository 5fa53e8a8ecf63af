package coffer.kms.ring;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An immutable map of the key ring's rows or of what follows from them, in the byte order of their
 * keys. A change makes a new map that shares all but one path with this one, so its cost is
 * logarithmic. It is a treap (Seidel and Aragon, "Randomized Search Trees", 1996).
 */
public final class RingRows<V> {
  private final @Nullable Node<V> root;

  /**
   * A search tree by key, and a heap by its random rank.
   *
   * @param count of its rows, with those below it
   */
  private record Node<V>(
      byte[] key, V row, int rank, int count, @Nullable Node<V> left, @Nullable Node<V> right) {
    Node<V> between(@Nullable Node<V> lower, @Nullable Node<V> higher) {
      return new Node<>(key, row, rank, 1 + rowsIn(lower) + rowsIn(higher), lower, higher);
    }
  }

  private RingRows(@Nullable Node<V> root) {
    this.root = root;
  }

  public static <V> RingRows<V> empty() {
    return new RingRows<>(null);
  }

  public Optional<V> find(byte[] key) {
    var node = root;
    while (node != null) {
      int order = Arrays.compareUnsigned(key, node.key);
      if (order == 0) {
        return Optional.of(node.row);
      }
      node = order < 0 ? node.left : node.right;
    }
    return Optional.empty();
  }

  /** The rows from one key up to another, which is left out. */
  public List<V> range(byte[] from, byte[] end) {
    var found = new ArrayList<V>();
    collect(root, from, end, found);
    return List.copyOf(found);
  }

  /** The same rows, each found when it is needed. */
  public Stream<V> stream(byte[] from, byte[] end) {
    return IntStream.range(countBelow(from), countBelow(end)).mapToObj(this::at);
  }

  /** The number of these rows, without reading them. */
  public int count(byte[] from, byte[] end) {
    return Math.max(0, countBelow(end) - countBelow(from));
  }

  private int countBelow(byte[] key) {
    int count = 0;
    var node = root;
    while (node != null) {
      boolean below = Arrays.compareUnsigned(node.key, key) < 0;
      count += below ? 1 + rowsIn(node.left) : 0;
      node = below ? node.right : node.left;
    }
    return count;
  }

  private V at(int place) {
    var node = Objects.requireNonNull(root);
    int left = place;
    while (left != rowsIn(node.left)) {
      boolean higher = left > rowsIn(node.left);
      left -= higher ? 1 + rowsIn(node.left) : 0;
      node = Objects.requireNonNull(higher ? node.right : node.left);
    }
    return node.row;
  }

  private static <V> int rowsIn(@Nullable Node<V> node) {
    return node == null ? 0 : node.count;
  }

  public RingRows<V> with(byte[] key, V row) {
    var leaf = new Node<>(key, row, ThreadLocalRandom.current().nextInt(), 1, null, null);
    return new RingRows<>(join(join(below(root, key), leaf), above(root, key)));
  }

  public RingRows<V> without(byte[] key) {
    return new RingRows<>(join(below(root, key), above(root, key)));
  }

  /** The length of the longest path. */
  int depth() {
    return depth(root);
  }

  private static <V> int depth(@Nullable Node<V> node) {
    return node == null ? 0 : 1 + Math.max(depth(node.left), depth(node.right));
  }

  private static <V> void collect(@Nullable Node<V> node, byte[] from, byte[] end, List<V> found) {
    if (node == null) {
      return;
    }
    boolean begun = Arrays.compareUnsigned(node.key, from) >= 0;
    boolean open = Arrays.compareUnsigned(node.key, end) < 0;
    if (begun) {
      collect(node.left, from, end, found);
    }
    if (begun && open) {
      found.add(node.row);
    }
    if (open) {
      collect(node.right, from, end, found);
    }
  }

  private static <V> @Nullable Node<V> below(@Nullable Node<V> node, byte[] key) {
    if (node == null) {
      return null;
    }
    return Arrays.compareUnsigned(node.key, key) < 0
        ? node.between(node.left, below(node.right, key))
        : below(node.left, key);
  }

  private static <V> @Nullable Node<V> above(@Nullable Node<V> node, byte[] key) {
    if (node == null) {
      return null;
    }
    return Arrays.compareUnsigned(node.key, key) > 0
        ? node.between(above(node.left, key), node.right)
        : above(node.right, key);
  }

  /** All keys of {@code lower} are less than those of {@code higher}. */
  private static <V> @Nullable Node<V> join(@Nullable Node<V> lower, @Nullable Node<V> higher) {
    if (lower == null || higher == null) {
      return lower == null ? higher : lower;
    }
    return lower.rank >= higher.rank
        ? lower.between(lower.left, join(lower.right, higher))
        : higher.between(join(lower, higher.left), higher.right);
  }
}
