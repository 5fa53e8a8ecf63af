package coffer.http.declared;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.http.declared.Applied.Agreement;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests of the decision about one setting. Capitals are the stored forms of small letters. */
final class VerdictTest {
  @ParameterizedTest
  @CsvSource({
    // Declared and stored now, the same at the last agreement, and whether the file is unchanged.
    "a, a, '', '', false, IN_EFFECT",
    "a, A, a, A, true, IN_EFFECT",
    "c, c, a, A, false, IN_EFFECT",
    "b, A, a, A, false, APPLY",
    "a, none, '', none, true, APPLY",
    "a, C, a, A, true, CHANGED_LATER",
    "b, C, a, A, false, CHANGED_LATER",
    "a, C, '', none, false, CHANGED_LATER",
    "a, none, '', '', false, NEVER_AGREED",
    "a, none, removed, none, false, APPLY",
    "a, none, removed, none, true, SUPERSEDED",
    "a, B, b, B, true, SUPERSEDED"
  })
  void onlyWhatNobodyElseHasChangedIsApplied(
      String declared,
      String stored,
      String wasDeclared,
      String wasStored,
      boolean unchanged,
      Verdict expected) {
    var last = Optional.of(new Agreement(wasDeclared, wasStored)).filter(_ -> !wasStored.isEmpty());
    assertEquals(expected, Verdict.of(new Agreement(declared, stored), last, unchanged));
  }
}
