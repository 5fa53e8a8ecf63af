package coffer.node.storage.erasure;

/** The product of a matrix and cells in {@link Galois}. Safe for use by several threads. */
@FunctionalInterface
interface Kernel {
  /**
   * @param factors for each cell of {@code out}, the factor of each cell of {@code in}
   * @param length of the cells; the arrays may be longer
   */
  void multiply(int[][] factors, byte[][] in, byte[][] out, int length);

  /** The same for a caller that reads the result at once. */
  default void multiply(
      int[][] factors, byte[][] in, byte[][] out, int length, BlockListener listener) {
    multiply(factors, in, out, length);
    listener.computed(out, 0, length);
  }
}
