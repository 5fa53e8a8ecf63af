package coffer.outbound;

import java.net.URI;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A small request. Its text has neither headers nor body, which may be secret.
 *
 * @param body of a POST; null for a GET
 * @param timeMax for all from looking up the host to the end of the answer
 */
public record Call(URI url, Map<String, String> headers, byte @Nullable [] body, Duration timeMax) {
  /** The whole answer to a call. Its headers have their names in lower case. */
  public record Reply(int status, Map<String, String> headers, byte[] body) {}

  @Override
  public String toString() {
    return "call to " + url.getHost();
  }
}
