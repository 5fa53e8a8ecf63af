package coffer.node.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import coffer.stage.RequestScope;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LogEncoderTest {
  private final LoggerContext context = new LoggerContext();

  private String encoded(String format, String message, @Nullable Throwable failure) {
    var encoder = new LogEncoder();
    encoder.setContext(context);
    encoder.setFormat(format);
    encoder.setPattern("%-5level %msg%n");
    encoder.start();
    Logger logger = context.getLogger("coffer.node.Disk");
    var event = new LoggingEvent("", logger, Level.WARN, message, failure, new Object[] {"a\"b"});
    event.setInstant(Instant.parse("2026-01-02T03:04:05.006789Z"));
    event.setThreadName("main");
    return new String(encoder.encode(event), StandardCharsets.UTF_8);
  }

  @Test
  void textFollowsPattern() {
    assertEquals("WARN  the disk a\"b is full\n", encoded("text", "the disk {} is full", null));
  }

  @ParameterizedTest
  @ValueSource(strings = {"json", " JSON\n"})
  void jsonHasOneObjectPerLine(String format) {
    assertEquals(
        "{\"time\":\"2026-01-02T03:04:05.006Z\",\"level\":\"WARN\",\"logger\":\"coffer.node.Disk\","
            + "\"thread\":\"main\",\"message\":\"the disk a\\\"b\\nis full\"}\n",
        encoded(format, "the disk {}\nis full", null));
  }

  @Test
  void jsonContainsStackTraceInItsLine() throws Exception {
    var line = encoded("json", "cannot write", new IllegalStateException("no\u0000 space"));
    assertEquals(line.length() - 1, line.indexOf('\n'));
    var exception = new ObjectMapper().readTree(line).get("exception").asText();
    assertTrue(
        exception.startsWith("java.lang.IllegalStateException: no\u0000 space\n\tat "), exception);
  }

  @Test
  void linesNameTheRequestThatTheThreadWorksFor() {
    var scope = new RequestScope("0123456789ABCDEF");
    var line = RequestScope.call(scope, () -> encoded("json", "cannot write", null));
    assertTrue(
        line.endsWith("\"message\":\"cannot write\",\"requestId\":\"0123456789ABCDEF\"}\n"), line);
    var converter = new RequestIdConverter();
    var event = new LoggingEvent();
    assertEquals("0123456789ABCDEF ", RequestScope.call(scope, () -> converter.convert(event)));
    assertEquals("", converter.convert(event));
  }
}
