package coffer.bench.report;

/**
 * The limits that a result is compared with.
 *
 * @param ceilingRate maximum operations/s of the client, against a stub server; NaN if unknown
 * @param limitRate maximum operations/s on this machine; NaN if unknown
 * @param limitCpuMicros minimum CPU time of a server per operation; NaN if unknown
 */
public record Baselines(double ceilingRate, double limitRate, double limitCpuMicros) {}
