package coffer.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.logfile.Rotation;
import coffer.policy.Principal;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests of what an audit log does with more records than it has room for. */
final class AuditBoundsTest {
  private static final long BYTES_MAX = 4 << 20;
  private static final byte[] KEY = new byte[32];

  @TempDir private Path folder = Path.of("");
  private volatile Instant now = Instant.parse("2026-01-01T00:00:00Z");

  private Path file() {
    return folder.resolve("audit.log");
  }

  private AuditLog open(int keptFiles) throws IOException {
    var rotation = new Rotation(1 << 20, Duration.ZERO, keptFiles);
    return new AuditLog(file(), KEY, rotation, BYTES_MAX, () -> now);
  }

  private static Map<String, Object> record(String name, String account, boolean denied) {
    var record = new HashMap<String, Object>();
    record.put("eventName", name);
    record.put("userIdentity", Map.of("accountId", account));
    record.put("userAgent", "a".repeat(16_000));
    record.put("requestParameters", Map.of("text", "p".repeat(9000)));
    record.put("responseElements", null);
    record.put("readOnly", false);
    if (denied) {
      record.put("errorCode", "AccessDenied");
    }
    return record;
  }

  private static Map<String, Object> anonymous(String name, boolean denied) {
    return record(name, Principal.ANONYMOUS.account(), denied);
  }

  private List<JsonNode> written(String name) throws IOException {
    var records = new ArrayList<JsonNode>();
    var json = new ObjectMapper();
    for (var file : AuditFiles.all(file())) {
      for (var line : Files.readAllLines(file.path())) {
        records.add(json.readTree(line));
      }
    }
    return records.stream().filter(one -> one.get("eventName").asText().equals(name)).toList();
  }

  private long bytes() throws IOException {
    return AuditFiles.all(file()).stream().mapToLong(AuditFiles.Numbered::bytes).sum();
  }

  private long counted() throws IOException {
    return written(AnonymousRecords.OMITTED).stream()
        .mapToLong(count -> count.at("/serviceEventDetails/count").asLong())
        .sum();
  }

  @Test
  void anonymousDenialsAreShortenedAndBeyondTheLimitCounted() throws IOException {
    try (var log = open(0)) {
      for (int i = 0; i < 300; i++) {
        log.record(anonymous("Denied", true));
      }
      log.record(anonymous("Allowed", false));
    }
    assertEquals(AnonymousRecords.PER_MINUTE_MAX, written("Denied").size());
    assertEquals(300 - AnonymousRecords.PER_MINUTE_MAX, counted());
    assertTrue(written("Denied").getFirst().toString().length() < 1000);
    var allowed = written("Allowed").getFirst();
    assertEquals(1024, allowed.get("userAgent").asText().length());
    assertEquals(9000, allowed.at("/requestParameters/text").asText().length());
  }

  @Test
  void weeksOfAnonymousCallsPushNoRecordOut() throws IOException {
    int minutes = 30_000;
    try (var log = open(0)) {
      log.record(record("Real", "1", false));
      var denied = anonymous("Denied", true);
      for (int minute = 0; minute < minutes; minute++) {
        log.record(denied);
        log.countOmitted();
        now = now.plusSeconds(60);
      }
    }
    assertEquals(1, written("Real").size());
    assertTrue(bytes() <= AnonymousRecords.CREDIT_BYTES_MAX, "bytes: " + bytes());
    assertEquals(minutes, written("Denied").size() + counted());
  }

  private void fill(int keptFiles) throws IOException {
    for (int batch = 0; batch < 20; batch++) {
      try (var log = open(keptFiles)) {
        for (int i = 0; i < 30; i++) {
          log.record(record("Real", "1", false));
        }
      }
    }
  }

  @Test
  void logKeepsToItsShareOfTheDiskAndStillVerifies() throws IOException {
    fill(0);
    assertTrue(bytes() <= BYTES_MAX && bytes() > BYTES_MAX / 2, "bytes: " + bytes());
    assertEquals(List.of(), AuditVerification.verify(file(), List.of(KEY)).findings());
  }

  @Test
  void numberOfFilesTakesThePlaceOfTheShare() throws IOException {
    fill(100);
    assertEquals(600, written("Real").size());
  }
}
