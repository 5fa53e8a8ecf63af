package coffer.node.cli.rollout;

import coffer.node.cli.rollout.Pod.State;
import coffer.node.cluster.topology.VoterPolicy;
import java.util.List;
import java.util.function.Predicate;

/** What a rollout does next. */
sealed interface Step {
  /** All pods are ready, and none is outdated. */
  record Done() implements Step {}

  record Restart(Pod pod) implements Step {}

  record Wait(String reason) implements Step {}

  /**
   * A pod that runs is restarted only while all others are ready, so a change that breaks its pod
   * reaches no second one. A pod that does not run is replaced at once, so the next upgrade can
   * mend it.
   *
   * @param mayStop asks a node whether the store can do without it
   */
  static Step next(List<Pod> pods, Predicate<Pod> mayStop) {
    var unready = pods.stream().filter(pod -> pod.state() != State.READY).toList();
    for (var pod : unready) {
      if (pod.outdated() && (pod.state() == State.STOPPED || unready.size() == 1)) {
        return new Restart(pod);
      }
    }
    if (!unready.isEmpty()) {
      return new Wait("not ready: " + String.join(", ", unready.stream().map(Pod::name).toList()));
    }
    // Fewer nodes never tolerate a stop, so waiting would not help them.
    boolean tolerant = pods.size() >= VoterPolicy.FEW;
    return pods.stream()
        .filter(Pod::outdated)
        .findFirst()
        .<Step>map(
            pod ->
                !tolerant || mayStop.test(pod)
                    ? new Restart(pod)
                    : new Wait(pod.name() + " does not agree to stop; coffer ok-to-stop tells why"))
        .orElseGet(Done::new);
  }
}
