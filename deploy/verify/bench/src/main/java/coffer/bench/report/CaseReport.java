package coffer.bench.report;

import coffer.bench.turn.CaseResult;

/**
 * The result of a case with the limits to compare it with.
 *
 * @param where number of nodes and objects in a scale run
 */
public record CaseReport(CaseResult measured, Baselines shares, ScalePoint where) {
  /** Returns the title: the case, and the scale if any. */
  public String title() {
    return measured.testCase() + (where.nodes() == 0 ? "" : ", " + where.describe());
  }
}
