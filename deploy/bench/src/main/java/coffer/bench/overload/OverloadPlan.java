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
    Duration warmUp,
    Duration length,
    Optional<Path> logs) {}
