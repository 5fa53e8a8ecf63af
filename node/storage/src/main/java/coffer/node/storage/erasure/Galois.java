package coffer.node.storage.erasure;

import java.util.Arrays;

/** The field GF(2^8) with the polynomial 0x11d, for the small matrices of a code. */
final class Galois {
  private static final int POLYNOMIAL = 0x11d;
  private static final int ORDER = 255;
  private static final int[] POWERS = new int[2 * ORDER];
  private static final int[] LOGARITHMS = new int[ORDER + 1];

  static {
    for (int exponent = 0, power = 1; exponent < ORDER; exponent++) {
      POWERS[exponent] = power;
      POWERS[exponent + ORDER] = power;
      LOGARITHMS[power] = exponent;
      power = power < 0x80 ? power << 1 : (power << 1) ^ POLYNOMIAL;
    }
  }

  private Galois() {}

  static int times(int one, int other) {
    return one == 0 || other == 0 ? 0 : POWERS[LOGARITHMS[one] + LOGARITHMS[other]];
  }

  /**
   * @param value not 0
   */
  static int inverse(int value) {
    return POWERS[ORDER - LOGARITHMS[value]];
  }

  /** The product of a row and a square matrix. */
  static int[] times(int[] row, int[][] matrix) {
    var product = new int[row.length];
    for (int at = 0; at < row.length; at++) {
      addTo(product, row[at], matrix[at]);
    }
    return product;
  }

  /** Gauss-Jordan elimination; throws IllegalArgumentException for a singular matrix. */
  static int[][] inverse(int[][] matrix) {
    int size = matrix.length;
    var rows = new int[size][];
    for (int row = 0; row < size; row++) {
      rows[row] = Arrays.copyOf(matrix[row], 2 * size);
      rows[row][size + row] = 1;
    }
    for (int column = 0; column < size; column++) {
      int pivot = column;
      while (rows[pivot][column] == 0) {
        if (++pivot == size) {
          throw new IllegalArgumentException("the shards are not distinct");
        }
      }
      var unit = new int[2 * size];
      addTo(unit, inverse(rows[pivot][column]), rows[pivot]);
      rows[pivot] = rows[column];
      for (var row : rows) {
        addTo(row, row[column], unit);
      }
      rows[column] = unit;
    }
    return Arrays.stream(rows)
        .map(row -> Arrays.copyOfRange(row, size, 2 * size))
        .toArray(int[][]::new);
  }

  private static void addTo(int[] sum, int factor, int[] row) {
    for (int at = 0; at < sum.length; at++) {
      sum[at] ^= times(factor, row[at]);
    }
  }
}
