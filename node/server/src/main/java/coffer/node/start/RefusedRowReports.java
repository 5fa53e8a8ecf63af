package coffer.node.start;

import coffer.audit.Audit;
import coffer.cache.Caches;
import coffer.metrics.Metrics;
import coffer.node.index.RefusedRow;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The reports of index rows that fail authentication: a metric, and for each row one record in the
 * audit log, in CloudTrail's format, and one log line, while the row is remembered.
 */
final class RefusedRowReports implements Consumer<RefusedRow> {
  private static final Logger LOG = LoggerFactory.getLogger(RefusedRowReports.class);
  private static final int REPORTED_BYTES_MAX = 512 << 10;

  private final Audit audit;
  private final Clock clock;
  private final String region;
  private final LongAdder refusals = new LongAdder();
  private final Set<RefusedRow> reported =
      Collections.newSetFromMap(
          Caches.<RefusedRow, Boolean>ofBytes(
                  REPORTED_BYTES_MAX, (row, _) -> 200 + 2L * row.name().length())
              .build()
              .asMap());

  RefusedRowReports(Metrics metrics, Audit audit, Clock clock, String region) {
    this.audit = audit;
    this.clock = clock;
    this.region = region;
    metrics.counter(
        "coffer_index_refused_total",
        "Index rows that were rejected because they failed authentication.",
        refusals::sum);
  }

  @Override
  public void accept(RefusedRow row) {
    refusals.increment();

    if (!reported.add(row)) {
      return;
    }
    LOG.error(
        "refused an index row that fails authentication: {} {} (group {}, bucket {})",
        row.kind(),
        row.name(),
        row.group(),
        row.bucketId());
    try {
      audit.record(record(row));
    } catch (IllegalStateException closing) {
      LOG.warn("cannot write to the audit log: {}", closing.getMessage());
    }
  }

  private Map<String, Object> record(RefusedRow row) {
    var parameters = new LinkedHashMap<String, Object>();
    parameters.put("group", row.group());
    parameters.put("kind", row.kind());
    if (!row.bucketId().isEmpty()) {
      parameters.put("bucketId", row.bucketId());
    }
    parameters.put("name", row.name());
    var record = new LinkedHashMap<String, Object>();
    record.put("eventVersion", "1.09");
    record.put("userIdentity", Map.of("type", "AWSService", "invokedBy", "AWS Internal"));
    record.put("eventTime", clock.instant().truncatedTo(ChronoUnit.SECONDS).toString());
    record.put("eventSource", "s3.amazonaws.com");
    record.put("eventName", "IndexRowRefused");
    record.put("awsRegion", region);
    record.put("sourceIPAddress", "AWS Internal");
    record.put("userAgent", "AWS Internal");
    record.put("errorCode", "InternalError");
    record.put("errorMessage", "The row is not the one that was written there.");
    record.put("requestParameters", parameters);
    record.put("responseElements", null);
    record.put("eventID", UUID.randomUUID().toString());
    record.put("readOnly", true);
    record.put("eventType", "AwsServiceEvent");
    record.put("managementEvent", true);
    record.put("eventCategory", "Management");
    return record;
  }
}
