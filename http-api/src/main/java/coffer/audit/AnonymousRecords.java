package coffer.audit;

import coffer.policy.Principal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/**
 * The limits on the records that anybody can cause without credentials. Those beyond them are
 * counted in a record {@value #OMITTED}. Thread-safe.
 *
 * <p>A limit by time alone would still push all other records out of a bounded log in the end. So
 * these records also spend a credit of bytes, which only other records refill.
 */
final class AnonymousRecords {
  static final String OMITTED = "AnonymousCallsOmitted";
  static final int PER_MINUTE_MAX = 100;
  static final int CREDIT_BYTES_MAX = 1 << 20;

  /** The part of the credit that only counts may spend. */
  private static final int RESERVE_BYTES = CREDIT_BYTES_MAX / 4;

  /** Other records earn one byte of credit for so many of theirs. */
  private static final int BYTES_PER_CREDIT = 10;

  /** Generously, the length of a count, or of the members that the chain adds to a record. */
  private static final int OVERHEAD_BYTES = 512;

  private static final int TEXT_CHARS_MAX = 256;
  private static final int MEMBERS_MAX = 16;
  private static final Duration WINDOW = Duration.ofMinutes(1);
  private static final String SOURCE = "audit.coffer";

  private final InstantSource clock;
  private long credit = CREDIT_BYTES_MAX;
  private Instant window = Instant.EPOCH;
  private int inWindow;
  private long omitted;
  private Instant omittedSince = Instant.EPOCH;

  AnonymousRecords(InstantSource clock) {
    this.clock = clock;
  }

  /** Whether the limits apply. A change that a policy has allowed is always recorded. */
  static boolean includes(Map<String, Object> record) {
    return record.get("userIdentity") instanceof Map<?, ?> who
        && Principal.ANONYMOUS.account().equals(who.get("accountId"))
        && (record.containsKey("errorCode") || Boolean.TRUE.equals(record.get("readOnly")));
  }

  /** Returns a record with short texts, and few members in each of its values. */
  static Map<String, Object> shortened(Map<String, Object> record) {
    var shortened = new LinkedHashMap<>(record);
    shortened.replaceAll((_, value) -> value == null ? null : shortenedValue(value));
    return shortened;
  }

  private static Object shortenedValue(Object value) {
    return switch (value) {
      case String text -> shortened(text, TEXT_CHARS_MAX);
      case Collection<?> list ->
          list.stream()
              .filter(Objects::nonNull)
              .limit(MEMBERS_MAX)
              .map(AnonymousRecords::shortenedValue)
              .toList();
      case Map<?, ?> map -> {
        var members = new LinkedHashMap<String, Object>();
        map.forEach(
            (name, member) -> {
              if (member != null && members.size() < MEMBERS_MAX) {
                members.put(
                    shortened(String.valueOf(name), TEXT_CHARS_MAX), shortenedValue(member));
              }
            });
        yield members;
      }
      default -> value;
    };
  }

  static String shortened(String text, int charsMax) {
    if (text.length() <= charsMax) {
      return text;
    }
    int end = charsMax - "...".length();
    return text.substring(0, Character.isLowSurrogate(text.charAt(end)) ? end - 1 : end) + "...";
  }

  /** Notes the length of a record that is not limited. */
  synchronized void earn(int bytes) {
    credit = Math.min(CREDIT_BYTES_MAX, credit + bytes / BYTES_PER_CREDIT);
  }

  /** Whether a record of this length is written; else it is counted. */
  synchronized boolean admit(int bytes) {
    var now = clock.instant();
    if (Duration.between(window, now).abs().compareTo(WINDOW) >= 0) {
      window = now;
      inWindow = 0;
    }
    if (inWindow < PER_MINUTE_MAX && credit - bytes - OVERHEAD_BYTES >= RESERVE_BYTES) {
      inWindow++;
      credit -= bytes + OVERHEAD_BYTES;
      return true;
    }
    if (omitted++ == 0) {
      omittedSince = now;
    }
    return false;
  }

  /**
   * Takes the record of what was left out since the last one, if anything was.
   *
   * @param last whether it is due even without credit
   */
  synchronized Optional<Map<String, Object>> count(boolean last) {
    if (omitted == 0 || (credit < OVERHEAD_BYTES && !last)) {
      return Optional.empty();
    }
    var record = new LinkedHashMap<String, Object>();
    record.put("eventVersion", "1.09");
    record.put("userIdentity", Map.of("invokedBy", SOURCE));
    record.put("eventTime", clock.instant().truncatedTo(ChronoUnit.SECONDS).toString());
    record.put("eventSource", SOURCE);
    record.put("eventName", OMITTED);
    var since = omittedSince.truncatedTo(ChronoUnit.SECONDS).toString();
    record.put("serviceEventDetails", Map.of("count", omitted, "since", since));
    record.put("eventID", UUID.randomUUID().toString());
    record.put("readOnly", false);
    record.put("eventType", "AwsServiceEvent");
    omitted = 0;
    credit -= OVERHEAD_BYTES;
    return Optional.of(record);
  }
}
