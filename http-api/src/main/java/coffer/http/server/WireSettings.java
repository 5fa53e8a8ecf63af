package coffer.http.server;

import java.util.Optional;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.http.javadsl.model.Uri;
import org.apache.pekko.http.javadsl.model.headers.Host;
import org.apache.pekko.http.javadsl.model.headers.ProductVersion;
import org.apache.pekko.http.javadsl.model.headers.Server;
import org.apache.pekko.http.javadsl.settings.ParserSettings;
import org.apache.pekko.http.javadsl.settings.ServerSettings;
import org.apache.pekko.http.scaladsl.settings.ParserSettings.ErrorLoggingVerbosity$;

/**
 * The settings of Pekko HTTP that keep S3 requests unmodified. They are set in code, so that
 * configuration files cannot override them.
 */
final class WireSettings {
  /**
   * A percent-encoded key of 1,024 bytes takes up to 3,072 characters; presigned URLs add 2 KiB.
   */
  static final int URI_CHARS_MAX = 16 * 1024;

  /** 2 KB of user metadata can be 700 headers with values. */
  static final int HEADERS_MAX = 768;

  /** This lets HTTP/1.0 omit Host, as health checks do. Only the unused parsed URI contains it. */
  private static final Host DEFAULT_HOST = Host.create("localhost");

  /** A name of user metadata may take all of its 2 KB; a longer one gets MetadataTooLarge. */
  private static final int HEADER_NAME_CHARS_MAX = 8 * 1024;

  static final int HEADER_VALUE_CHARS_MAX = 16 * 1024;

  /** Linux's default maximum. A client that finds it full tries again only after a second. */
  private static final int BACKLOG = 4_096;

  private WireSettings() {}

  static ServerSettings of(ActorSystem system) {
    var settings = ServerSettings.create(system);
    // Exchange limits the time for a response, and SocketStage the time without progress.
    var timeouts =
        settings.getTimeouts().withRequestTimeout(scala.concurrent.duration.Duration.Zero());
    return settings
        .withTimeouts(timeouts)
        .withServerHeader(Optional.of(Server.create(ProductVersion.create("Coffer", ""))))
        .withRawRequestUriHeader(true)
        .withRemoteAddressAttribute(true)
        .withTransparentHeadRequests(false)
        .withVerboseErrorMessages(false)
        .withEnableHttp2(false)
        .withMaxConnections(ConnectionLimit.ofThisProcess())
        .withDefaultHostHeader(DEFAULT_HOST)
        .withBacklog(BACKLOG)
        .withParsingErrorHandler(ParseErrors.class.getName())
        .withParserSettings(parser(settings.getParserSettings()));
  }

  private static ParserSettings parser(ParserSettings settings) {
    return settings
        .withMaxUriLength(URI_CHARS_MAX)
        .withUriParsingMode(Uri.RELAXED)
        .withIncludeSslSessionAttribute(true)
        .withModeledHeaderParsing(false)
        .withIllegalHeaderWarnings(false)
        .withMaxHeaderCount(HEADERS_MAX + 1) // The parser counts the empty line, too.
        .withMaxHeaderNameLength(HEADER_NAME_CHARS_MAX)
        .withMaxHeaderValueLength(HEADER_VALUE_CHARS_MAX)
        .withMaxContentLength(Long.MAX_VALUE)
        .withErrorLoggingVerbosity(ErrorLoggingVerbosity$.MODULE$.apply("off"));
  }
}
