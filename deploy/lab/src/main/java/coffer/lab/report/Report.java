package coffer.lab.report;

import java.util.List;
import java.util.Map;

/**
 * What an application went through. Times are seconds since the begin; latencies are milliseconds.
 *
 * @param began ISO 8601
 * @param inProgress requests without an answer so far
 * @param writePause longest time in which writes were tried and none succeeded
 * @param faults in the order of their begin
 * @param latency of requests with all their retries, by operation; the first row is for all
 * @param attempts latency of single attempts, by operation and zone
 * @param failed requests that failed for good, the newest last
 * @param recovered requests that a fault touched or that needed retries, the newest last
 */
public record Report(
    String title,
    String began,
    double seconds,
    Totals totals,
    int inProgress,
    double writePause,
    List<FaultSpan> faults,
    Timeline timeline,
    List<Latency> latency,
    List<Latency> attempts,
    List<Way> failed,
    List<Way> recovered,
    List<Verdict> expectations,
    Writes writes) {

  /**
   * @param failing whether a write has failed, and none has succeeded since
   */
  public record Writes(long succeeded, boolean failing) {}

  /**
   * @param requests without their retries
   * @param failed requests that failed for good
   * @param recovered requests that succeeded after a failed attempt
   */
  public record Totals(
      long requests,
      long attempts,
      long retries,
      long failed,
      long recovered,
      long sentBytes,
      long receivedBytes) {}

  /**
   * @param end the end of the report if the fault is under way
   */
  public record FaultSpan(
      String text, double begin, double end, boolean underWay, Contact contact) {}

  /**
   * What a fault has met.
   *
   * @param requests attempts while it lasted
   * @param writes those of them that write
   * @param unmet why a fault between application and S3 has touched no request; otherwise empty
   */
  public record Contact(long requests, long writes, String unmet) {
    static final Contact NONE = new Contact(0, 0, "");
  }

  /**
   * Attempts by the time at which they ended.
   *
   * @param step width of a slot
   * @param errors by S3's code
   * @param answers the codes of errors on which programs build, and that were never a failure
   */
  public record Timeline(
      double step,
      int[] succeeded,
      int[] retried,
      Map<String, int[]> errors,
      double[] slowest,
      List<String> answers) {}

  /**
   * @param operation empty for all
   * @param zone empty for all
   * @param failed requests that failed for good, and so are not among the {@code count}
   */
  public record Latency(
      String operation,
      String zone,
      long count,
      double p50,
      double p90,
      double p99,
      double max,
      long failed) {}

  /** A request's way through the faults. */
  public record Way(
      String operation, String bucket, String key, String client, List<Step> attempts) {}

  /**
   * One attempt of a request.
   *
   * @param at begin
   * @param outcome status or error
   */
  public record Step(
      int number,
      double at,
      double latency,
      String zone,
      String outcome,
      boolean failed,
      List<String> faults) {}

  /** An expectation of a scenario, and what was found. */
  public record Verdict(String expectation, boolean held, String found) {}

  /** Returns the report with the verdicts on a scenario's expectations. */
  public Report with(List<Verdict> verdicts) {
    return new Report(
        title,
        began,
        seconds,
        totals,
        inProgress,
        writePause,
        faults,
        timeline,
        latency,
        attempts,
        failed,
        recovered,
        verdicts,
        writes);
  }
}
