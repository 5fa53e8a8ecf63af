package coffer.node.cluster.check;

import coffer.node.cluster.status.LayoutStatus;
import coffer.node.peer.placement.Tolerance;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer to a question about layouts or maintenance.
 *
 * @param refusal why nothing was done, as a clause; then all else is empty
 * @param coding {@code auto}, {@code off} or a code; null while blobs are placed by hash
 * @param changed whether anything differs from what was stored before the question
 * @param scopes those that have a layout, the region first
 */
public record LayoutReport(
    @Nullable String refusal,
    @Nullable String coding,
    boolean changed,
    List<OfScope> scopes,
    List<OfNode> nodes,
    List<Maintained> maintenance) {

  /**
   * Sizes assume that large blobs make up the bytes, and that the scope has its nodes to itself.
   *
   * @param usableBytes of objects that fit until the first node is full
   * @param strandedBytes what the other nodes have left by then
   * @param moveBytes written to get there from the stored layout; null if unknown
   */
  public record OfScope(
      LayoutStatus.Placed layout,
      long usableBytes,
      long strandedBytes,
      double rawPerByte,
      Survives survives,
      @Nullable Long moveBytes) {}

  /**
   * A {@link Tolerance} in the fields of {@code coffer layout --json}.
   *
   * @param zone whether any one zone may fail
   */
  public record Survives(int drives, int nodes, boolean zone) {
    public static Survives of(Tolerance blobs) {
      return new Survives(blobs.drives(), blobs.nodes(), blobs.zones() > 0);
    }

    public Tolerance tolerance() {
      return new Tolerance(zone ? 1 : 0, nodes, drives);
    }
  }

  /**
   * @param name as the status names it
   * @param state {@code up}, {@code down}, {@code full}, {@code out}, {@code joining}, {@code
   *     leaving}, or {@code new} for one that only a plan has
   * @param share its part of the region's slots, from 0 to 1
   * @param inBytes what it receives to get there from the stored layouts
   * @param outBytes what it deletes afterwards
   */
  public record OfNode(
      String id,
      String name,
      String state,
      int drives,
      int workingDrives,
      long capacityBytes,
      long usedBytes,
      double share,
      long inBytes,
      long outBytes) {}

  /**
   * @param name of a node; null for all
   * @param until in ms since 1970
   */
  public record Maintained(@Nullable String name, long until) {}

  public static LayoutReport refused(String refusal) {
    return new LayoutReport(refusal, null, false, List.of(), List.of(), List.of());
  }
}
