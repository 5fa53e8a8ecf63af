package coffer.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.audit.AuditQuery.Attribute;
import coffer.audit.AuditQuery.AttributeKey;
import coffer.logfile.Rotation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AuditHistoryTest {
  private static final String ACCOUNT = "000000000000";
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  @TempDir private Path folder = Path.of("");

  private void write(int from, int to) throws Exception {
    var rotation = new Rotation(20_000, Duration.ZERO, 0);
    try (var log = new AuditLog(folder.resolve("audit.log"), new byte[32], rotation, () -> START)) {
      for (int i = from; i < to; i++) {
        log.record(record(i));
      }
    }
  }

  /** A record a second, by alice or bob in turn. */
  private static Map<String, Object> record(int i) {
    return Map.of(
        "eventID",
        "event-" + i,
        "eventTime",
        START.plusSeconds(i).toString(),
        "eventName",
        i % 10 == 0 ? "CreateBucket" : "DeleteBucket",
        "eventSource",
        "s3.amazonaws.com",
        "readOnly",
        false,
        "recipientAccountId",
        i == 7 ? "111111111111" : ACCOUNT,
        "userIdentity",
        Map.of("type", "IAMUser", "userName", i % 2 == 0 ? "alice" : "bob"),
        "resources",
        List.of(
            Map.of("type", "AWS::S3::Bucket", "ARN", "arn:aws:s3:::b" + i, "accountId", ACCOUNT)));
  }

  private static AuditQuery query(long first, long last, int max, Attribute... attributes) {
    long start = START.getEpochSecond();
    return new AuditQuery(Set.of(ACCOUNT), List.of(attributes), start + first, start + last, max);
  }

  /** All that is found, in steps. */
  private List<String> find(long stepBytes, AuditQuery query) throws Exception {
    var found = new ArrayList<String>();
    var history = new AuditHistory("log", folder.resolve("audit.log"), stepBytes);
    String next = "";
    do {
      var step = history.search(query, next);
      assertTrue(step.events().size() <= query.max());
      for (var one : step.events()) {
        var event = one.event();
        found.add(event.name().equals(AuditGap.NAME) ? "gap" : event.id().replace("event-", ""));
      }
      next = step.next();
    } while (!next.isEmpty());
    return found;
  }

  private static List<String> numbers(int from, int to, int step) {
    var numbers = new ArrayList<String>();
    for (int i = from; i >= to; i -= step) {
      if (i != 7) {
        numbers.add(String.valueOf(i));
      }
    }
    return numbers;
  }

  @Test
  void newestComeFirstAcrossFilesAndSteps() throws Exception {
    write(0, 300);
    write(300, 600);
    assertTrue(AuditFiles.full(folder.resolve("audit.log")).size() > 1);
    assertEquals(numbers(599, 0, 1), find(Long.MAX_VALUE, query(0, 1000, 50)));
    assertEquals(numbers(599, 0, 1), find(1000, query(0, 1000, 50)));
  }

  @Test
  void allAttributesAndTimesCount() throws Exception {
    write(0, 600);
    var alice = new Attribute(AttributeKey.Username, "alice");
    var created = new Attribute(AttributeKey.EventName, "CreateBucket");
    assertEquals(numbers(598, 0, 2), find(Long.MAX_VALUE, query(0, 1000, 50, alice)));
    assertEquals(numbers(590, 0, 10), find(5000, query(0, 1000, 7, alice, created)));
    assertEquals(numbers(400, 395, 1), find(Long.MAX_VALUE, query(395, 400, 50)));
    var bucket = new Attribute(AttributeKey.ResourceName, "b12");
    assertEquals(List.of("12"), find(Long.MAX_VALUE, query(0, 1000, 50, bucket)));
    var nobody = new Attribute(AttributeKey.Username, "ali");
    assertEquals(List.of(), find(Long.MAX_VALUE, query(0, 1000, 50, nobody)));
  }

  /** The halving of a file has to be longer than a block to matter. */
  @Test
  void oldTimesAreFoundInLongFiles() throws Exception {
    var log = folder.resolve("audit.log");
    var never = new Rotation(Long.MAX_VALUE, Duration.ZERO, 0);
    try (var opened = new AuditLog(log, new byte[32], never, () -> START)) {
      for (int i = 0; i < 5000; i++) {
        opened.record(record(i));
      }
    }
    for (int last : new int[] {8, 61, 1234, 4990}) {
      assertEquals(numbers(last, last, 1), find(200_000, query(last, last, 50)));
    }
  }

  @Test
  void damagedLinesAreLeftOut() throws Exception {
    write(0, 3);
    var log = folder.resolve("audit.log");
    Files.writeString(log, "no JSON\n\n{}\n{\"eventTime\":\"20", StandardOpenOption.APPEND);
    assertEquals(numbers(2, 0, 1), find(Long.MAX_VALUE, query(0, 1000, 50)));
    Files.write(log, new byte[300_000], StandardOpenOption.APPEND);
    assertEquals(numbers(2, 0, 1), find(Long.MAX_VALUE, query(0, 1000, 50)));
  }

  @Test
  void everySearchThatCoversADeletedFileFindsAGap() throws Exception {
    write(0, 200);
    write(200, 400);
    write(400, 600);
    var full = AuditFiles.full(folder.resolve("audit.log"));
    var nobody = new Attribute(AttributeKey.Username, "nobody");
    assertEquals(List.of(), find(1000, query(0, 1000, 50, nobody)));
    long lost = AuditFiles.number(full.get(1));
    Files.delete(full.get(1));
    assertEquals(List.of("gap"), find(1000, query(0, 1000, 50, nobody)));
    assertEquals(List.of("gap"), find(1000, query(lost, lost, 1)));
    assertEquals(List.of("3"), find(1000, query(3, 3, 1)));
    Files.delete(full.getFirst());
    assertEquals(List.of("gap"), find(1000, query(3, 3, 1)));
    assertEquals(List.of("599"), find(1000, query(599, 599, 1)));
  }

  @Test
  void emptyLogHasNothing() throws Exception {
    assertEquals(List.of(), find(Long.MAX_VALUE, query(0, 1000, 50)));
  }
}
