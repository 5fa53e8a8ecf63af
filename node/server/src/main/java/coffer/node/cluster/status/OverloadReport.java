package coffer.node.cluster.status;

/**
 * The overload of a node; part of its {@link NodeStatus}.
 *
 * @param cause the words that follow "limited by"
 * @param waiting number of requests that wait for admission
 * @param refused number of requests that got SlowDown since the overload began
 */
public record OverloadReport(String cause, long waiting, long refused) {
  String text() {
    return "limited by %s, %d waiting, %d refused".formatted(cause, waiting, refused);
  }
}
