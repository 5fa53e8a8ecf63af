package coffer.node.cluster.report;

/**
 * The overload of a node; part of its {@link NodeReport}.
 *
 * @param cause the words that follow "limited by"
 * @param waiting number of requests that wait for admission
 * @param refused number of requests that got SlowDown since the overload began
 */
public record OverloadReport(String cause, long waiting, long refused) {}
