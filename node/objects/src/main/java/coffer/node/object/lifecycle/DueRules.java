package coffer.node.object.lifecycle;

import coffer.store.bucket.LifecycleConfiguration.Rule;
import coffer.store.object.LifecycleRules;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Uploads;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * What lifecycle rules ask for at one moment. Like S3, it rounds the time of a rule up to the next
 * midnight UTC, unless days are shortened for tests. Pure.
 *
 * @param day length of a day in rules
 * @param now the trusted time
 */
record DueRules(Duration day, Instant now) {
  private static final Duration CALENDAR_DAY = Duration.ofDays(1);

  boolean expires(List<Rule> rules, ObjectInfo object) {
    return !LifecycleRules.matching(
            rules.stream().filter(rule -> isDue(rule, object)).toList(), object)
        .isEmpty();
  }

  private boolean isDue(Rule rule, ObjectInfo object) {
    return rule.expirationDays().isPresent()
        ? reached(object.lastModified(), rule.expirationDays().getAsInt())
        : rule.expirationDate().filter(date -> !now.isBefore(date)).isPresent();
  }

  boolean aborts(Rule rule, Uploads.Upload upload) {
    return upload.key().startsWith(rule.prefix())
        && reached(upload.initiated(), rule.abortDays().getAsInt());
  }

  /** Whether a state has lasted for a number of days. */
  boolean reached(Instant since, int days) {
    var moment = since.plus(day.multipliedBy(days));
    return !now.isBefore(day.equals(CALENDAR_DAY) ? midnightFrom(moment) : moment);
  }

  private static Instant midnightFrom(Instant moment) {
    long dayMillis = CALENDAR_DAY.toMillis();
    return Instant.ofEpochMilli(Math.ceilDiv(moment.toEpochMilli(), dayMillis) * dayMillis);
  }
}
