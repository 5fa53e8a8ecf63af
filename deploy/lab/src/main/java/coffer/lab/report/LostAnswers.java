package coffer.lab.report;

import coffer.lab.report.LostAnswer.Applied;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The changes of a run that S3 has executed, but whose answers did not reach the program.
 *
 * @param count all of them, also those that a retry has repeated without harm
 * @param refused how many had a retry that was refused
 * @param twice how many were applied twice
 * @param unclear how many may have been applied twice
 * @param named up to 300 of those that are refused, doubled or unclear, the doubled ones first
 */
public record LostAnswers(
    long count, long refused, long twice, long unclear, List<LostAnswer> named) {
  /** Those of a run in which no answer was lost. */
  public static final LostAnswers NONE = new LostAnswers(0, 0, 0, 0, List.of());

  private static final int NAMED_MAX = 300;
  private static final List<Applied> WORST_FIRST =
      List.of(Applied.TWICE, Applied.UNCLEAR, Applied.ONCE);

  public LostAnswers {
    named = List.copyOf(named);
  }

  /** Returns these with later ones. */
  LostAnswers and(List<LostAnswer> more) {
    return new LostAnswers(
        count + more.size(),
        refused + more.stream().filter(one -> !one.refusal().isEmpty()).count(),
        twice + more.stream().filter(one -> one.applied() == Applied.TWICE).count(),
        unclear + more.stream().filter(one -> one.applied() == Applied.UNCLEAR).count(),
        Stream.concat(named.stream(), more.stream())
            .filter(one -> !one.refusal().isEmpty() || one.applied() != Applied.ONCE)
            .sorted(Comparator.comparingInt(one -> WORST_FIRST.indexOf(one.applied())))
            .limit(NAMED_MAX)
            .toList());
  }
}
