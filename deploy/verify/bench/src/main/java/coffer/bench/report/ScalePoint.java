package coffer.bench.report;

/**
 * The number of nodes and objects in a measurement of a scale run.
 *
 * @param nodes number of nodes; 0 in other runs
 * @param objects number of objects per bucket; 0 in other runs
 */
public record ScalePoint(int nodes, int objects) {
  /** The value for other runs. */
  public static final ScalePoint NONE = new ScalePoint(0, 0);

  /** Returns a readable text; empty in other runs. */
  public String describe() {
    return nodes == 0
        ? ""
        : "%d node%s, %d objects".formatted(nodes, nodes == 1 ? "" : "s", objects);
  }
}
