package coffer.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.logfile.Rotation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AuditLogTest {
  private static final byte[] KEY = new byte[32];
  private static final Rotation NEVER = new Rotation(Long.MAX_VALUE, Duration.ZERO, 0);

  @TempDir private Path folder = Path.of("");
  private Path file = Path.of("");
  private Instant now = Instant.parse("2026-01-01T00:00:00Z");

  @BeforeEach
  void nameFile() {
    file = folder.resolve("audit.log");
  }

  private AuditLog open(Rotation rotation) throws Exception {
    InstantSource clock = () -> now;
    return new AuditLog(file, KEY, rotation, clock);
  }

  private void write(Rotation rotation, String... ids) throws Exception {
    try (var log = open(rotation)) {
      for (var id : ids) {
        log.record(Map.of("eventID", id));
      }
    }
  }

  private List<String> findings() throws Exception {
    return AuditVerification.verify(file, List.of(KEY)).findings();
  }

  private static String event(String line) {
    return line.replaceFirst(",\"auditSequence\":[0-9]+,\"auditMac\":\"[0-9a-f]{32}\"}$", "}");
  }

  @Test
  void recordsAreWrittenInOrderAcrossRestarts() throws Exception {
    var expected = new ArrayList<String>();
    for (int run = 0; run < 2; run++) {
      try (var log = open(NEVER)) {
        // More records than the queue can hold, so that callers must wait for the writer.
        for (int i = 0; i < 10_000; i++) {
          log.record(Map.of("eventID", run + "-" + i));
          expected.add("{\"eventID\":\"" + run + "-" + i + "\"}");
        }
      }
    }
    var lines = Files.readAllLines(file);
    assertEquals(expected, lines.stream().map(AuditLogTest::event).toList());
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    assertEquals(
        new AuditVerification.Report(20_000, 0, List.of(), List.of()),
        AuditVerification.verify(file, List.of(KEY)));
  }

  @Test
  void rejectsRecordsAfterClose() throws Exception {
    var log = open(NEVER);
    log.close();
    assertThrows(IllegalStateException.class, () -> log.record(Map.of()));
  }

  @Test
  void findsEachKindOfChange() throws Exception {
    write(NEVER, "a", "b", "c", "d", "é\"}");
    var lines = Files.readAllLines(file);
    var changed = new ArrayList<>(lines);
    changed.set(1, lines.get(1).replace("\"b\"", "\"x\""));
    var swapped = new ArrayList<>(lines);
    Collections.swap(swapped, 1, 2);
    var copied = new ArrayList<>(lines);
    copied.add(2, lines.get(1));
    var added = new ArrayList<>(lines);
    added.add(1, "{\"eventID\":\"forged\"}");
    var without = new ArrayList<>(lines);
    without.remove(2);
    assertFound("audit.log, line 2: record 2 was changed", changed);
    assertFound("audit.log, line 2: record 2 is missing before this one", swapped);
    assertFound("audit.log, line 3: record 2 is out of order", copied);
    assertFound("audit.log, line 2: not a valid record of this log", added);
    assertFound("audit.log, line 3: record 3 is missing before this one", without);
    assertFound("audit.log, line 1: record 1 is missing before this one", lines.subList(1, 5));
    assertFound("records 4 to 5 are missing at the end", lines.subList(0, 3));
    assertFound("records 1 to 5 are missing at the end", List.of());
    Files.write(file, lines);
    assertEquals(List.of(), findings());
  }

  private void assertFound(String finding, List<String> lines) throws Exception {
    Files.write(file, lines);
    var found = findings();
    assertTrue(!found.isEmpty() && found.getFirst().startsWith(finding), found.toString());
  }

  @Test
  void changeIsFoundAfterFurtherRecords() throws Exception {
    write(NEVER, "a", "b", "c");
    Files.write(file, Files.readAllLines(file).subList(0, 2));
    write(NEVER, "d");
    assertEquals(List.of("audit.log, line 3: record 3 is missing before this one"), findings());
  }

  @Test
  void missingHeadIsFound() throws Exception {
    write(NEVER, "a", "b");
    Files.delete(folder.resolve("audit-head"));
    assertEquals(1, findings().size());
    write(NEVER, "c");
    assertEquals(
        List.of("audit.log, line 3: the chain starts over: audit-head was missing at a start"),
        findings());
  }

  @Test
  void recordsOfEarlierReleasesAreKept() throws Exception {
    Files.writeString(file, "{\"eventID\":\"old\"}\n{\"eventID\":\"older\"}\n");
    write(NEVER, "a");
    assertEquals(
        new AuditVerification.Report(1, 2, List.of(), List.of()),
        AuditVerification.verify(file, List.of(KEY)));
  }

  @Test
  void recordCutByPowerFailureDoesNotHideTheNext() throws Exception {
    write(NEVER, "a");
    Files.writeString(file, "{\"eventID\":\"cu", StandardOpenOption.APPEND);
    write(NEVER, "b");
    assertEquals(3, Files.readAllLines(file).size());
    assertTrue(findings().getFirst().startsWith("audit.log, line 2: not a valid record"));
    assertEquals(1, findings().size());
  }

  @Test
  void killedProcessLeavesARecordThatTheHeadDoesNotKnow() throws Exception {
    write(NEVER, "a");
    var head = folder.resolve("audit-head");
    Files.copy(head, folder.resolve("kept"));
    write(NEVER, "b");
    Files.move(folder.resolve("kept"), head, StandardCopyOption.REPLACE_EXISTING);
    write(NEVER, "c");
    assertEquals(List.of(), findings());
  }

  private List<String> files() throws Exception {
    try (Stream<Path> files = Files.list(folder)) {
      return files.map(path -> path.getFileName().toString()).sorted().toList();
    }
  }

  @Test
  void fullFilesAreNumberedAndTheOldestDeleted() throws Exception {
    var rotation = new Rotation(1, Duration.ZERO, 2);
    for (var id : List.of("a", "b", "c", "d")) {
      write(rotation, id);
    }
    assertEquals(
        List.of("audit-000000000003.log", "audit-000000000004.log", "audit-head", "audit.log"),
        files());
    assertEquals(List.of(), findings());
    Files.delete(folder.resolve("audit-000000000003.log"));
    assertEquals(
        List.of("audit-000000000004.log, line 1: record 3 is missing before this one"), findings());
  }

  @Test
  void oldFileEndsWithTheNextRecord() throws Exception {
    var daily = new Rotation(Long.MAX_VALUE, Duration.ofDays(1), 0);
    try (var log = open(daily)) {
      log.record(Map.of("eventID", "a"));
    }
    assertEquals(List.of("audit-head", "audit.log"), files());
    now = Instant.now().plus(Duration.ofDays(2));
    write(daily, "b");
    assertEquals(List.of("audit-000000000001.log", "audit-head", "audit.log"), files());
    assertEquals(List.of(), findings());
  }
}
