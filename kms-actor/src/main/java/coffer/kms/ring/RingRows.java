package coffer.kms.ring;

import coffer.kms.ring.KeyRing.Row;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * An immutable map of the key ring's rows, in the byte order of their keys. A change makes a new
 * map that shares all but one path with this one, so its cost is logarithmic. It is a treap (Seidel
 * and Aragon, "Randomized Search Trees", 1996).
 */
public final class RingRows {
  public static final RingRows EMPTY = new RingRows(null);

  private final @Nullable Node root;

  /** A search tree by key, and a heap by its random rank. */
  private record Node(byte[] key, Row row, int rank, @Nullable Node left, @Nullable Node right) {
    Node between(@Nullable Node lower, @Nullable Node higher) {
      return new Node(key, row, rank, lower, higher);
    }
  }

  private RingRows(@Nullable Node root) {
    this.root = root;
  }

  public Optional<Row> find(byte[] key) {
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
  public List<Row> range(byte[] from, byte[] end) {
    var found = new ArrayList<Row>();
    collect(root, from, end, found);
    return List.copyOf(found);
  }

  public RingRows with(byte[] key, Row row) {
    var leaf = new Node(key, row, ThreadLocalRandom.current().nextInt(), null, null);
    return new RingRows(join(join(below(root, key), leaf), above(root, key)));
  }

  public RingRows without(byte[] key) {
    return new RingRows(join(below(root, key), above(root, key)));
  }

  /** The length of the longest path. */
  int depth() {
    return depth(root);
  }

  private static int depth(@Nullable Node node) {
    return node == null ? 0 : 1 + Math.max(depth(node.left), depth(node.right));
  }

  private static void collect(@Nullable Node node, byte[] from, byte[] end, List<Row> found) {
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

  private static @Nullable Node below(@Nullable Node node, byte[] key) {
    if (node == null) {
      return null;
    }
    return Arrays.compareUnsigned(node.key, key) < 0
        ? node.between(node.left, below(node.right, key))
        : below(node.left, key);
  }

  private static @Nullable Node above(@Nullable Node node, byte[] key) {
    if (node == null) {
      return null;
    }
    return Arrays.compareUnsigned(node.key, key) > 0
        ? node.between(above(node.left, key), node.right)
        : above(node.right, key);
  }

  /** All keys of {@code lower} are less than those of {@code higher}. */
  private static @Nullable Node join(@Nullable Node lower, @Nullable Node higher) {
    if (lower == null || higher == null) {
      return lower == null ? higher : lower;
    }
    return lower.rank >= higher.rank
        ? lower.between(lower.left, join(lower.right, higher))
        : higher.between(join(lower, higher.left), higher.right);
  }
}
