package coffer.policy;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * What an evaluation remembers of the text that it compared last. Policies can hold a thousand
 * patterns for one resource, and each would otherwise read all of it. Not thread-safe.
 */
final class ComparedText {
  /** Most evaluations search a text once or twice, which is cheaper than indexing it. */
  private static final int SEARCHES_BEFORE_INDEX = 4;

  private static final int INDEX_BITS = 14;
  private static final int INDEX_STEPS = 200;
  private static final int SPLIT_STEPS = 50;

  private final Steps steps;
  private String arn = "";
  private String[] parts = {""};
  private String searched = "";
  private int searches;

  /** The hashes of any three characters in a row of the searched text. */
  private @Nullable BitSet triples;

  ComparedText(Steps steps) {
    this.steps = steps;
  }

  /** The parts of an ARN between its first colons. Do not modify. */
  String[] partsOf(String text, int partsMax) {
    if (text != arn) {
      steps.take(SPLIT_STEPS + text.length());
      arn = text;
      parts = text.split(":", partsMax);
    }
    return parts;
  }

  /** False only if the text cannot contain the piece, which has no wildcards. */
  boolean mayContain(String text, String piece) {
    if (text != searched) {
      searched = text;
      searches = 0;
      triples = null;
    }
    if (++searches == SEARCHES_BEFORE_INDEX) {
      steps.take(INDEX_STEPS + text.length());
      var index = new BitSet(1 << INDEX_BITS);
      for (int at = 2; at < text.length(); at++) {
        index.set(hash(text, at));
      }
      triples = index;
    }
    var index = triples;
    for (int at = 2; index != null && at < piece.length(); at++) {
      steps.take(1);
      if (!index.get(hash(piece, at))) {
        return false;
      }
    }
    return true;
  }

  private static int hash(String text, int last) {
    int three = 0;
    for (int at = last - 2; at <= last; at++) {
      three = 257 * three + Wildcard.plain(text.charAt(at), true);
    }
    return three * 0x9E3779B1 >>> (Integer.SIZE - INDEX_BITS);
  }
}
