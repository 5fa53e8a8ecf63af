package coffer.node.storage.erasure;

/** The product of a matrix and cells in {@link Galois}. Safe for use by several threads. */
@FunctionalInterface
interface Kernel {
  /**
   * @param factors for each cell of {@code out}, the factor of each cell of {@code in}
   * @param length of the cells; the arrays may be longer
   */
  void multiply(int[][] factors, byte[][] in, byte[][] out, int length);
}
