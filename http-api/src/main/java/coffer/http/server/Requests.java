package coffer.http.server;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.Addressing;
import coffer.http.wire.Connection.Route;
import coffer.http.wire.Entity;
import coffer.http.wire.Headers;
import coffer.http.wire.Query;
import coffer.http.wire.RawTarget;
import coffer.http.wire.RequestFacts;
import coffer.http.wire.S3Request;
import coffer.leniency.Strictness;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.RequestEntity;
import org.apache.pekko.http.javadsl.model.headers.Host;
import org.apache.pekko.http.javadsl.model.headers.RawRequestURI;
import org.apache.pekko.http.javadsl.model.headers.TimeoutAccess;

/**
 * The conversion of Pekko HTTP's requests to {@link S3Request}. Pekko HTTP's parsed URI and headers
 * are not used.
 */
final class Requests {
  private final HttpServer.Settings settings;

  Requests(HttpServer.Settings settings) {
    this.settings = settings;
  }

  /**
   * Returns the raw target of the request line. It comes from a header added by the server, not
   * from a header of the same name sent by the client.
   */
  static String target(HttpRequest request) {
    for (var header : request.getHeaders()) {
      if (header instanceof RawRequestURI raw) {
        return raw.uri();
      }
    }
    throw new IllegalStateException("the server did not supply the raw request target");
  }

  S3Request toS3(
      HttpRequest request,
      Entity entity,
      ConnectionRegistry.TrackedConnection connection,
      String requestId,
      RequestFacts facts) {
    var headers = headers(request);
    var target = RawTarget.parse(originForm(target(request), headers));
    // The parser requires a Host header except in HTTP/1.0, and leaves invalid ones raw.
    if (headers.all("host").size() != (hasValidHost(request) ? 1 : 0)) {
      throw new S3Exception(S3Error.InvalidRequest, "There must be one Host header.");
    }
    var addressing =
        Addressing.resolve(headers.first("host"), target.rawPath(), settings.domains());
    var client = client(request, connection, headers);
    return new S3Request(
        request.method().value(),
        target.rawPath(),
        target.rawQuery(),
        target.query(),
        headers,
        addressing.bucket(),
        addressing.key(),
        contentLength(request.entity()),
        entity,
        client.address(),
        client.tls(),
        requestId,
        client.route() == Route.DIRECT ? connection : connection.by(client.route()),
        client.tlsVersion(),
        facts,
        Optional.empty(),
        Strictness.LENIENT);
  }

  private static boolean hasValidHost(HttpRequest request) {
    for (var header : request.getHeaders()) {
      if (header instanceof Host) {
        return true;
      }
    }
    return false;
  }

  /**
   * A client that takes the node for its proxy sends the whole URL (RFC 9112, section 3.2.2), and
   * so need not resolve the host. That must be the host of the signed header.
   */
  private static String originForm(String target, Headers headers) {
    if (target.startsWith("/")) {
      return target;
    }
    var origin = "http://" + headers.first("host").orElse("");
    return target.startsWith(origin + "/") ? target.substring(origin.length()) : target;
  }

  /** The request whose target or host was refused, for its listener: it has no bucket and key. */
  S3Request withoutAddress(
      HttpRequest request,
      Entity entity,
      ConnectionRegistry.TrackedConnection connection,
      String requestId,
      RequestFacts facts) {
    var target = target(request);
    int mark = target.indexOf('?');
    var headers = headers(request);
    var client = client(request, connection, headers);
    return new S3Request(
        request.method().value(),
        mark < 0 ? target : target.substring(0, mark),
        mark < 0 ? "" : target.substring(mark + 1),
        new Query(List.of()),
        headers,
        Optional.empty(),
        Optional.empty(),
        contentLength(request.entity()),
        entity,
        client.address(),
        client.tls(),
        requestId,
        client.route() == Route.DIRECT ? connection : connection.by(client.route()),
        client.tlsVersion(),
        facts,
        Optional.empty(),
        Strictness.LENIENT);
  }

  private Client client(
      HttpRequest request, ConnectionRegistry.TrackedConnection connection, Headers headers) {
    boolean tls = settings.tls().isPresent();
    var version = tls ? tlsVersion(request) : Optional.<String>empty();
    return settings
        .proxies()
        .client(new Client(connection.address(), tls, version, Route.DIRECT), headers);
  }

  /** The TLS version, for example {@code 1.3} for {@code TLSv1.3}. */
  private static Optional<String> tlsVersion(HttpRequest request) {
    return request
        .getAttribute(AttributeKeys.sslSession)
        .map(session -> session.getSession().getProtocol())
        .filter(protocol -> protocol.startsWith("TLSv"))
        .map(protocol -> protocol.substring("TLSv".length()));
  }

  private static OptionalLong contentLength(RequestEntity entity) {
    return entity.getContentLengthOption();
  }

  /**
   * Returns all headers, including those that the server has removed from the list: content length
   * and transfer encoding.
   */
  private static Headers headers(HttpRequest request) {
    var values = new LinkedHashMap<String, List<String>>();
    for (var header : request.getHeaders()) {
      if (!(header instanceof RawRequestURI || header instanceof TimeoutAccess)) {
        values
            .computeIfAbsent(
                HeadEscapes.originalName(header.lowercaseName()), name -> new ArrayList<>())
            .add(header.value());
      }
    }
    var entity = request.entity();
    contentLength(entity)
        .ifPresentOrElse(
            length -> values.put("content-length", List.of(Long.toString(length))),
            () -> values.put("transfer-encoding", List.of("chunked")));
    OriginalCase.restore(values);
    values.replaceAll((name, all) -> List.copyOf(all));
    return new Headers(Collections.unmodifiableMap(values));
  }
}
