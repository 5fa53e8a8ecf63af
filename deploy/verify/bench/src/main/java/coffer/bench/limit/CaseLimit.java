package coffer.bench.limit;

import coffer.bench.work.Case;
import coffer.bench.work.Operation;

/**
 * The limit of a case on this machine: no server that does the same work over HTTP with signatures,
 * encryption and durability can be faster with Coffer's components, which are bare Pekko HTTP, the
 * JDK's cipher and digest, and an fsync.
 *
 * @param rate maximum operations/s
 * @param cpuMicros minimum CPU time of the server per operation
 */
public record CaseLimit(double rate, double cpuMicros) {

  /**
   * The result of bare HTTP for a case: operations/s, CPU µs per operation, bytes of content per
   * operation.
   */
  public record Http(double rate, double cpuMicros, double bytes) {}

  /**
   * Combines the times of the components. One connection waits for them one after the other;
   * several connections spread them over the cores and share an unknown number of flushes.
   *
   * @param signedBodies whether the SHA-256 of written bodies must be computed
   */
  public static CaseLimit of(Case testCase, boolean signedBodies, Http http, MachineSpeed machine) {
    double written = share(testCase, Operation.PUT) + share(testCase, Operation.MULTIPART);
    double flushes = written + share(testCase, Operation.DELETE);
    double crypto =
        http.bytes() / machine.cipher()
            + (signedBodies ? written * testCase.bytes() / machine.sha256() : 0);
    int parallel = Math.min(testCase.connections(), machine.cores());
    double waiting = testCase.connections() == 1 ? flushes * machine.flushSeconds() : 0;
    return new CaseLimit(
        1 / (1 / http.rate() + crypto / parallel + waiting), http.cpuMicros() + crypto * 1e6);
  }

  private static double share(Case testCase, Operation operation) {
    return testCase.work().share(operation) / 100.0;
  }
}
