package coffer.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Every setting of Pekko HTTP's server and parser has a verdict here. If a new version adds one or
 * changes a default that Coffer inherits, compare it with what S3 allows, and enter it.
 */
final class WireSettingsTest {
  /** The settings whose defaults do not matter, each with the reason. */
  private static final Config REPLACED =
      ConfigFactory.parseString(
          """
          server {
            backlog = WireSettings sets it
            bind-timeout = Acceptor binds the port
            default-host-header = WireSettings sets it
            default-http-port = Acceptor binds the port
            default-https-port = Acceptor binds the port
            enable-http2 = WireSettings turns it off
            http2 = HTTP/2 is off
            idle-timeout = SocketStage limits the time without progress
            max-connections = ConnectionLimit derives it from the heap
            parsing.error-handler = ParseErrors replaces it
            parsing.max-content-length = each operation has its own limit
            preview.enable-http2 = HTTP/2 is off
            raw-request-uri-header = WireSettings turns it on
            remote-address-attribute = WireSettings turns it on
            request-timeout = Exchange limits the time for a response
            server-header = WireSettings sets it
            socket-options = Acceptor owns the sockets
            termination-deadline-exceeded-response = ConnectionLayers ends the connections
            transparent-head-requests = WireSettings turns it off
            verbose-error-messages = WireSettings turns it off
            websocket = HeadEscapes hides Upgrade
          }
          parsing {
            conflicting-content-type-header-processing-mode = HeadEscapes hides Content-Type
            cookie-parsing-mode = cookies stay raw
            error-logging-verbosity = WireSettings turns it off
            header-cache = a full cache refuses nothing
            ignore-illegal-header-for = the warnings are off
            illegal-header-warnings = WireSettings turns it off
            max-chunk-ext-length = ChunkedBody removes extensions
            max-comment-parsing-depth = headers with comments stay raw
            max-header-count = WireSettings raises it
            max-header-name-length = WireSettings raises it
            max-header-value-length = WireSettings raises it
            max-response-reason-length = a server parses no responses
            max-to-strict-bytes = Coffer collects bodies itself
            max-uri-length = WireSettings raises it
            modeled-header-parsing = WireSettings turns it off
            ssl-session-attribute = WireSettings turns it on
            uri-parsing-mode = WireSettings relaxes it
          }
          """);

  /** The defaults that are in effect. */
  private static final Config INHERITED =
      ConfigFactory.parseString(
          """
          server {
            # These two delay the end of reading. SocketStage still sends the rest of a response.
            linger-timeout = 1 min
            stream-cancellation-delay = 100 millis
            # Pipelined requests are answered one after the other.
            pipelining-limit = 1
            # The buffer grows as needed.
            response-header-size-hint = 512
            # This would log plaintext.
            log-unencrypted-network-bytes = off
            # This would add a header that the client has not sent.
            remote-address-header = off
          }
          parsing {
            # ChunkedBody makes a chunk of each read, and reads are shorter.
            max-chunk-size = 1m
            # The longest method of S3 is OPTIONS.
            max-method-length = 16
            # These apply to requests, too. The other modes let control characters pass or vanish.
            illegal-response-header-name-processing-mode = error
            illegal-response-header-value-processing-mode = error
            # This would add a header that the client has not sent.
            tls-session-info-header = off
          }
          """);

  private static final Config DEFAULTS = ConfigFactory.defaultReference().getConfig("pekko.http");

  @Test
  void everySettingHasAVerdict() {
    assertEquals(Set.of(), withoutVerdict(DEFAULTS));
  }

  @Test
  void newRemovedAndChangedSettingsAreFound() {
    var changes = Map.of("parsing.max-chunk-count", "9", "server.linger-timeout", "1 s");
    var next = ConfigFactory.parseMap(changes).withFallback(DEFAULTS).withoutPath("server.backlog");
    assertEquals(
        Set.of("parsing.max-chunk-count", "server.linger-timeout", "server.backlog"),
        withoutVerdict(next));
  }

  private static Set<String> withoutVerdict(Config http) {
    var found = new TreeSet<String>();
    var rest = http.withOnlyPath("server").withFallback(http.withOnlyPath("parsing"));
    for (var verdict : REPLACED.withFallback(INHERITED).entrySet()) {
      var key = verdict.getKey();
      if (!http.hasPath(key)
          || (INHERITED.hasPath(key) && !INHERITED.getString(key).equals(http.getString(key)))) {
        found.add(key);
      }
      rest = rest.withoutPath(key);
    }
    rest.entrySet().forEach(setting -> found.add(setting.getKey()));
    return found;
  }
}
