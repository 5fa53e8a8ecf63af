package coffer.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import coffer.logfile.Rotation;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An audit log across a change of its key. */
final class AuditRekeyTest {
  private static final byte[] OLD = "o".repeat(32).getBytes(StandardCharsets.US_ASCII);
  private static final byte[] NEW = "n".repeat(32).getBytes(StandardCharsets.US_ASCII);

  @TempDir private Path folder = Path.of("");
  @TempDir private Path forgery = Path.of("");

  private static Path write(Path in, byte[] key, String ids) throws Exception {
    var file = in.resolve("audit.log");
    var never = new Rotation(Long.MAX_VALUE, Duration.ZERO, 0);
    try (var log = new AuditLog(file, key, never, InstantSource.system())) {
      ids.chars().forEach(id -> log.record(Map.of("eventID", Character.toString(id))));
    }
    return file;
  }

  private static List<String> findings(Path log) throws Exception {
    return AuditVerification.verify(log, List.of(NEW, OLD)).findings();
  }

  @Test
  void chainGoesOnUnderTheNewKeyAlsoAfterAKill() throws Exception {
    var log = write(folder, OLD, "a");
    var head = Files.readAllBytes(folder.resolve(AuditHead.FILE));
    write(folder, OLD, "b");
    Files.write(folder.resolve(AuditHead.FILE), head);

    AuditRekey.run(log, OLD, NEW);
    AuditRekey.run(log, OLD, NEW);

    assertEquals(List.of(), findings(log));
    write(folder, NEW, "c");
    assertEquals(
        new AuditVerification.Report(3, 0, List.of(), List.of()),
        AuditVerification.verify(log, List.of(NEW, OLD)));
  }

  @Test
  void oldKeyAloneNeitherReplacesNorAddsRecords() throws Exception {
    var log = write(folder, OLD, "ab");
    AuditRekey.run(log, OLD, NEW);

    for (var forged : List.of("xb", "ax", "abx")) {
      Files.copy(
          write(Files.createDirectory(forgery.resolve(forged)), OLD, forged),
          log,
          StandardCopyOption.REPLACE_EXISTING);
      assertFalse(findings(log).isEmpty(), forged);
    }
  }
}
