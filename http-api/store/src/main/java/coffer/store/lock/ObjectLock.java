package coffer.store.lock;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The Object Lock settings of an object version. They are stored among its headers, under the names
 * of the response headers, which no request can set as metadata.
 *
 * @param legalHold empty if there has never been one
 */
public record ObjectLock(Optional<Retention> retention, Optional<Boolean> legalHold) {
  /** The prefix of all headers of Object Lock, in requests, responses and stored metadata. */
  public static final String PREFIX = "x-amz-object-lock-";

  public static final String MODE = PREFIX + "mode";
  public static final String RETAIN_UNTIL = PREFIX + "retain-until-date";
  public static final String LEGAL_HOLD = PREFIX + "legal-hold";

  /** The values of {@link #LEGAL_HOLD}. */
  public static final String ON = "ON";

  public static final String OFF = "OFF";

  /** No settings. */
  public static final ObjectLock NONE = new ObjectLock(Optional.empty(), Optional.empty());

  /**
   * Returns the settings in stored headers. A date that cannot be read never passes, so that a
   * version stays locked rather than being deleted.
   */
  public static ObjectLock of(Map<String, String> headers) {
    var mode = headers.get(MODE);
    var hold = headers.get(LEGAL_HOLD);
    if (mode == null && hold == null) {
      return NONE;
    }
    return new ObjectLock(
        Optional.ofNullable(mode)
            .map(known -> retention(known, headers.getOrDefault(RETAIN_UNTIL, ""))),
        Optional.ofNullable(hold).map(status -> !status.equals(OFF)));
  }

  private static Retention retention(String mode, String until) {
    var governance = mode.equals(Retention.Mode.GOVERNANCE.name());
    return new Retention(
        governance ? Retention.Mode.GOVERNANCE : Retention.Mode.COMPLIANCE, date(until));
  }

  private static Instant date(String until) {
    try {
      return Instant.parse(until);
    } catch (DateTimeException unreadable) {
      return Instant.MAX;
    }
  }

  /** Returns the headers with these settings in place of any others. */
  public Map<String, String> in(Map<String, String> headers) {
    var changed = new LinkedHashMap<>(headers);
    changed.keySet().removeIf(name -> name.startsWith(PREFIX));
    retention.ifPresent(
        present -> {
          changed.put(MODE, present.mode().name());
          changed.put(RETAIN_UNTIL, present.until().toString());
        });
    legalHold.ifPresent(on -> changed.put(LEGAL_HOLD, on ? ON : OFF));
    return changed;
  }

  public ObjectLock withRetention(Optional<Retention> changed) {
    return new ObjectLock(changed, legalHold);
  }

  public ObjectLock withLegalHold(boolean on) {
    return new ObjectLock(retention, Optional.of(on));
  }

  /** Whether the version is protected at that time. */
  public boolean isInForce(Instant now) {
    return isHeld() || retention.filter(present -> now.isBefore(present.until())).isPresent();
  }

  /**
   * The end of a retention in compliance mode that is still in force.
   *
   * @param now empty while the clock is not trusted, when no retention ends
   */
  public Optional<Instant> complianceAfter(Optional<Instant> now) {
    return retention
        .filter(present -> present.mode() == Retention.Mode.COMPLIANCE)
        .map(Retention::until)
        .filter(until -> now.map(until::isAfter).orElse(true));
  }

  /** Whether there is a legal hold, which lasts until it is removed. */
  public boolean isHeld() {
    return legalHold.orElse(false);
  }
}
