package coffer.node.cluster.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import coffer.node.peer.route.WireJson;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class CheckReportTest {
  private static final String KEY = "a\tb\n\033[31m\\\"ü";
  private static final CheckEvent LOST =
      new CheckEvent.Unreadable("kept", KEY, "null", null, CheckEvent.Cause.LOST);

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream notes = new ByteArrayOutputStream();
  private long now;

  private CheckReport report(boolean json) {
    return new CheckReport(
        new Question.Check(null, true),
        json,
        new PrintStream(out, true, StandardCharsets.UTF_8),
        new PrintStream(notes, true, StandardCharsets.UTF_8),
        () -> now);
  }

  @Test
  void keyCannotLeaveItsColumn() {
    var report = report(false);
    report.accept(LOST);
    assertEquals(
        "kept\ta\\u{9}b\\u{a}\\u{1b}[31m\\\\\"ü\tnull\tlost\n",
        out.toString(StandardCharsets.UTF_8));
    assertTrue(report.finish().isPresent());
  }

  @Test
  void jsonIsOneDocument() throws IOException {
    var report = report(true);
    report.accept(LOST);
    report.accept(new CheckEvent.Unreadable("kept", "u", null, "17", CheckEvent.Cause.UNAVAILABLE));
    report.accept(new CheckEvent.Progress(1, 7, 0, 0));
    report.finish();
    var document = new JsonMapper().readTree(out.toByteArray());
    assertEquals(KEY, document.at("/unreadable/0/key").asText());
    assertEquals("17", document.at("/unreadable/1/uploadId").asText());
    assertEquals(7, document.get("objects").asInt());
    assertTrue(document.get("complete").asBoolean());
  }

  @Test
  void checkThatCouldNotLookFails() throws IOException {
    var report = report(true);
    report.accept(new CheckEvent.Gap("zone2 is down"));
    assertTrue(report.finish().orElseThrow().endsWith("zone2 is down"));
    assertFalse(new JsonMapper().readTree(out.toByteArray()).get("complete").asBoolean());
  }

  @Test
  void progressIsShownNowAndThen() {
    var report = report(false);
    report.accept(new CheckEvent.Progress(1, 2, 1 << 20, 0));
    now += Duration.ofSeconds(5).toNanos();
    report.accept(new CheckEvent.Progress(0, 1, 1 << 20, 0));
    assertEquals(
        "coffer: 3 objects checked, 2 MiB read so far, 0 unreadable\n",
        notes.toString(StandardCharsets.UTF_8));
    assertEquals(Optional.empty(), report.finish());
  }

  @Test
  void answerWithoutItsEndIsAFailure() throws IOException {
    JsonLines.write(out, LOST);
    var seen = new ArrayList<CheckEvent>();
    assertThrows(
        IOException.class,
        () -> JsonLines.relay(new ByteArrayInputStream(out.toByteArray()), seen::add));
    assertEquals(List.of(LOST), seen);
  }

  @Test
  void badPiecesOfReadableObjectsAreReportedWithoutAFailure() throws IOException {
    var report = report(true);
    report.accept(
        WireJson.parse(
            "{\"event\":\"progress\",\"objects\":1}".getBytes(StandardCharsets.UTF_8),
            CheckEvent.class));
    report.accept(new CheckEvent.Progress(1, 7, 0, 2));
    assertEquals(Optional.empty(), report.finish());
    assertEquals(2, new JsonMapper().readTree(out.toByteArray()).get("badPieces").asInt());
    assertTrue(notes.toString(StandardCharsets.UTF_8).contains("2 missing or damaged pieces"));
  }
}
