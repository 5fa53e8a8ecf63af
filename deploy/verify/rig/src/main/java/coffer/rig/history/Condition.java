package coffer.rig.history;

import java.util.Optional;

/**
 * The condition of a conditional write. For a copy or rename it applies to the source, otherwise to
 * the written key.
 */
@SuppressWarnings(
    "ClassInitializationDeadlock") // only the constants below initialize these records
public sealed interface Condition {
  /** No condition. */
  record None() implements Condition {}

  /** {@code If-None-Match: *}. */
  record IfAbsent() implements Condition {}

  /**
   * {@code If-Match}.
   *
   * @param value of the version that had this ETag when it was read
   */
  record IfMatch(long value, String etag) implements Condition {}

  Condition NONE = new None();
  Condition IF_ABSENT = new IfAbsent();

  default Optional<IfMatch> match() {
    return switch (this) {
      case None() -> Optional.empty();
      case IfAbsent() -> Optional.empty();
      case IfMatch match -> Optional.of(match);
    };
  }
}
