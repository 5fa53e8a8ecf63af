package coffer.store.lock;

import java.util.Optional;

/**
 * A change of an object version's lock: of its legal hold if that is present, else of its
 * retention.
 *
 * @param legalHold whether there is to be a legal hold
 * @param retention the new retention; empty to remove it
 * @param bypassGovernance whether the caller may shorten, remove and change a retention in
 *     governance mode, and asks for that
 */
public record LockChange(
    Optional<Boolean> legalHold, Optional<Retention> retention, boolean bypassGovernance) {

  public static LockChange ofLegalHold(boolean on) {
    return new LockChange(Optional.of(on), Optional.empty(), false);
  }

  public static LockChange ofRetention(Optional<Retention> retention, boolean bypassGovernance) {
    return new LockChange(Optional.empty(), retention, bypassGovernance);
  }
}
