package coffer.rig.check;

import java.util.Optional;
import java.util.OptionalLong;

/** The condition that a key satisfies at the moment an operation takes effect. */
@SuppressWarnings(
    "ClassInitializationDeadlock") // only the constants below initialize these records
public sealed interface Precondition {
  /** No condition. */
  record Any() implements Precondition {}

  /** The key does not exist. */
  record IsAbsent() implements Precondition {}

  /** The key exists. */
  record IsPresent() implements Precondition {}

  /** The key has this version; empty components are unknown. */
  record Is(OptionalLong value, Optional<String> etag) implements Precondition {}

  /** The key exists, but has another ETag. */
  record IsNot(String etag) implements Precondition {}

  Precondition ANY = new Any();
  Precondition ABSENT = new IsAbsent();
  Precondition PRESENT = new IsPresent();

  /** Whether it can hold for a state of the key; empty if the key does not exist. */
  default boolean holds(Optional<Version> state) {
    return switch (this) {
      case Any() -> true;
      case IsAbsent() -> state.isEmpty();
      case IsPresent() -> state.isPresent();
      case Is(var value, var etag) ->
          state.isPresent()
              && (value.isEmpty() || value.getAsLong() == state.get().value())
              && (etag.isEmpty() || state.get().etag().map(etag.get()::equals).orElse(true));
      case IsNot(var etag) ->
          state.isPresent() && !state.get().etag().map(etag::equals).orElse(false);
    };
  }
}
