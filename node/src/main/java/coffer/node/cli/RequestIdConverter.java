package coffer.node.cli;

import ch.qos.logback.classic.pattern.ClassicConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import coffer.stage.RequestScope;

/**
 * The word {@code %request} of log patterns: the id of the request that the logging thread works
 * for, with a blank after it, or nothing.
 */
public final class RequestIdConverter extends ClassicConverter {
  @Override
  public String convert(ILoggingEvent event) {
    var id = RequestScope.currentId();
    return id.isEmpty() ? "" : id + " ";
  }
}
