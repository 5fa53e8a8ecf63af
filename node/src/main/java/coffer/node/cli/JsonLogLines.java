package coffer.node.cli;

import ch.qos.logback.classic.pattern.ThrowableProxyConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import coffer.stage.RequestScope;
import com.fasterxml.jackson.core.JsonFactory;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;

/**
 * Log lines as JSON objects with {@code time} (ISO 8601, UTC), {@code level}, {@code logger},
 * {@code thread}, {@code message}, {@code requestId} if the thread works for a request and, after a
 * failure, {@code exception}: its stack trace, as short as in text.
 */
final class JsonLogLines {
  private static final JsonFactory JSON = new JsonFactory();
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);
  private static final ThrowableProxyConverter STACK_TRACE = stackTrace();

  private JsonLogLines() {}

  private static ThrowableProxyConverter stackTrace() {
    var converter = new ThrowableProxyConverter();
    converter.setOptionList(List.of("8"));
    converter.start();
    return converter;
  }

  static byte[] encode(ILoggingEvent event) {
    var line = new StringWriter();
    try (var json = JSON.createGenerator(line)) {
      json.writeStartObject();
      json.writeStringField("time", TIME.format(event.getInstant()));
      json.writeStringField("level", event.getLevel().toString());
      json.writeStringField("logger", event.getLoggerName());
      json.writeStringField("thread", event.getThreadName());
      json.writeStringField("message", event.getFormattedMessage());
      var requestId = RequestScope.currentId();
      if (!requestId.isEmpty()) {
        json.writeStringField("requestId", requestId);
      }
      if (event.getThrowableProxy() != null) {
        json.writeStringField("exception", STACK_TRACE.convert(event).strip());
      }
      json.writeEndObject();
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return line.append('\n').toString().getBytes(StandardCharsets.UTF_8);
  }
}
