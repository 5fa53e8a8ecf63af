package coffer.clients;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** The ways to choose some of a store's drives. */
final class DriveSets {
  private static final int SHORT_FORM_SETS = 3;

  private DriveSets() {}

  /** All sets of that size with {@code -Dcoffer.long}, else the first and a seeded sample. */
  static List<List<Integer>> of(int drives, int size) {
    var sets = new ArrayList<List<Integer>>();
    for (int bits = 1; bits < 1 << drives; bits++) {
      int chosen = bits;
      if (Integer.bitCount(chosen) == size) {
        sets.add(
            IntStream.range(0, drives)
                .filter(drive -> (chosen >> drive & 1) == 1)
                .boxed()
                .toList());
      }
    }
    if (StoreShape.LONG || sets.size() <= SHORT_FORM_SETS) {
      return sets;
    }
    Collections.shuffle(sets.subList(1, sets.size()), new Random(1));
    return sets.subList(0, SHORT_FORM_SETS);
  }
}
