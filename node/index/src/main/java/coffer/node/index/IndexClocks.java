package coffer.node.index;

import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The clocks by which the index decides.
 *
 * @param trusted ends the retention of locked objects; empty while it is not certain
 */
public record IndexClocks(InstantSource dates, Supplier<Optional<Instant>> trusted) {
  static final IndexClocks SYSTEM =
      new IndexClocks(InstantSource.system(), () -> Optional.of(Instant.now()));
}
