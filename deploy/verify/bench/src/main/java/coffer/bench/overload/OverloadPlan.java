package coffer.bench.overload;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What {@code bench overload} runs. A cell is one number of nodes, one kind of transfers and one
 * state.
 *
 * @param stores the first is judged
 * @param warm the states: true for warm servers, false for cold ones
 * @param saturating the connections that saturate a store; empty to search for them
 * @param multiples of these connections
 * @param sdkConnections 0 for no run with the AWS SDK
 * @param freezes whether warm clusters have a run with a frozen node
 * @param kills whether they have a run whose leader is killed
 * @param logs a folder for copies of the nodes' logs
 */
public record OverloadPlan(
    List<Store> stores,
    List<Integer> nodes,
    List<Transfers> transfers,
    List<Boolean> warm,
    Optional<Integer> saturating,
    List<Integer> multiples,
    int sdkConnections,
    boolean freezes,
    boolean kills,
    Duration warmUp,
    Duration length,
    Optional<Path> logs) {
  public OverloadPlan {
    boolean fails = (freezes || kills) && nodes.contains(3) && warm.contains(true);
    if (multiples.isEmpty() && sdkConnections == 0 && !fails) {
      throw new IllegalArgumentException("these options select no run");
    }
  }

  /** Whether any run has too many connections. */
  boolean overloads() {
    return !multiples.isEmpty() || sdkConnections > 0;
  }
}
