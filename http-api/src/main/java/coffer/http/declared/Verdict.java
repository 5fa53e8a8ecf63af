package coffer.http.declared;

import coffer.http.declared.Applied.Agreement;
import java.util.Optional;

/** What happens to one declared setting. */
enum Verdict {
  IN_EFFECT,

  /** Only the declaration has changed, so it is applied. */
  APPLY,

  /** The stored value is kept, because it was changed through the API. */
  CHANGED_LATER,

  /** The stored value is kept, because no declaration has set it or agreed with it. */
  NEVER_AGREED,

  /** The stored value is kept, because another node has applied a newer declaration. */
  SUPERSEDED;

  /**
   * @param now the fingerprints of the declared and the stored value
   * @param last those of the time when both last agreed
   * @param unchangedHere whether this node has had the same declarations at its last start
   */
  static Verdict of(Agreement now, Optional<Agreement> last, boolean unchangedHere) {
    if (now.declared().equals(now.stored()) || last.equals(Optional.of(now))) {
      return IN_EFFECT;
    }
    if (last.isEmpty()) {
      return NEVER_AGREED;
    }
    if (!last.get().stored().equals(now.stored())) {
      return CHANGED_LATER;
    }
    return unchangedHere && !last.get().declared().isEmpty() ? SUPERSEDED : APPLY;
  }
}
