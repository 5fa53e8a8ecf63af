package coffer.lab.cluster;

/**
 * A drive of a topology.
 *
 * @param number within the node, from 1, which is the data folder
 */
public record DriveId(NodeId node, int number) {

  /** Returns the short name, for example {@code z1n2d3}. */
  @Override
  public String toString() {
    return node + "d" + number;
  }
}
