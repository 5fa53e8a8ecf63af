package coffer.store.event;

import java.util.Optional;

/**
 * What the test of a target has found.
 *
 * @param fault why it cannot be used
 * @param encrypts whether a site encrypts replicas; empty if the test does not show it
 */
public record TargetTrial(Optional<String> fault, Optional<Boolean> encrypts) {
  public static TargetTrial failed(String fault) {
    return new TargetTrial(Optional.of(fault), Optional.empty());
  }
}
