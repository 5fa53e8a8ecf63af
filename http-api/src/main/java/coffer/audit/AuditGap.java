package coffer.audit;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A time of which a log may lack records. A search that covers any of it finds the event {@value
 * #NAME}, whatever it asks for, since nobody knows what the lost records said.
 *
 * @param first second since 1970, as {@code last}; 0 if it is unknown
 */
record AuditGap(String log, long first, long last) {
  static final String NAME = "AuditRecordsMissing";

  private static final String SOURCE = "audit.coffer";
  private static final ObjectMapper JSON = new ObjectMapper();

  /** The event that a query finds, at the latest time that both cover. */
  Optional<AuditEvent> foundBy(AuditQuery query) {
    if (last < query.first() || first > query.last()) {
      return Optional.empty();
    }
    long second = Math.min(last, query.last());
    var id = UUID.nameUUIDFromBytes((log + " " + first).getBytes(StandardCharsets.UTF_8));
    var record = JSON.createObjectNode().put("eventVersion", "1.09");
    record.putObject("userIdentity").put("invokedBy", SOURCE);
    record
        .put("eventTime", Instant.ofEpochSecond(second).toString())
        .put("eventSource", SOURCE)
        .put("eventName", NAME)
        .put("errorCode", NAME)
        .put(
            "errorMessage",
            "The audit log %s may lack records from %s to %s. They were lost or deleted."
                .formatted(
                    log,
                    first == 0 ? "its beginning" : Instant.ofEpochSecond(first),
                    Instant.ofEpochSecond(last)))
        .put("eventID", id.toString())
        .put("readOnly", false)
        .put("eventType", "AwsServiceEvent");
    return Optional.of(
        new AuditEvent(
            "", id.toString(), NAME, false, "", second, SOURCE, "", List.of(), record.toString()));
  }
}
