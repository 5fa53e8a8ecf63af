package coffer.clients;

import coffer.store.checksum.Hashes;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A source on loopback with one bucket, no versioning and no settings, and the quirks of a test.
 */
final class StubStore implements AutoCloseable {
  record Request(String path, Map<String, String> query, Headers headers) {
    boolean has(String parameter) {
      return query.containsKey(parameter);
    }

    String header(String name) {
      return String.join(",", headers.getOrDefault(name, List.of()));
    }
  }

  record Reply(int status, Map<String, String> headers, byte[] body, boolean isChunked) {
    static Reply of(int status, String body) {
      return new Reply(status, Map.of(), body.getBytes(StandardCharsets.UTF_8), false);
    }

    Reply with(String name, String value) {
      var all = new HashMap<>(headers);
      all.put(name, value);
      return new Reply(status, all, body, isChunked);
    }

    Reply replacing(String regex, String text) {
      return new Reply(
          status,
          headers,
          new String(body, StandardCharsets.UTF_8)
              .replaceAll(regex, text)
              .getBytes(StandardCharsets.UTF_8),
          isChunked);
    }

    Reply streaming(byte[] other) {
      return new Reply(status, headers, other, true);
    }
  }

  final Map<String, String> objects = new ConcurrentSkipListMap<>();
  private final List<BiFunction<Request, Reply, Reply>> quirks = new CopyOnWriteArrayList<>();
  private final HttpServer server;
  private final String bucket;

  /** Each object has its key as its content. */
  StubStore(String bucket, String... keys) throws IOException {
    this.bucket = bucket;
    Stream.of(keys).forEach(key -> objects.put(key, key));
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::serve);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  String bucket() {
    return bucket;
  }

  /** From now on, changes the replies to some requests. */
  void on(Predicate<Request> requests, UnaryOperator<Reply> change) {
    quirks.add((request, reply) -> requests.test(request) ? change.apply(reply) : reply);
  }

  private void serve(HttpExchange exchange) throws IOException {
    var uri = exchange.getRequestURI();
    var query =
        Stream.ofNullable(uri.getQuery())
            .flatMap(text -> Stream.of(text.split("&")))
            .map(pair -> pair.split("=", 2))
            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    var request = new Request(uri.getPath(), query, exchange.getRequestHeaders());
    var reply = ordinary(request);
    for (var quirk : quirks) {
      reply = quirk.apply(request, reply);
    }
    try (exchange) {
      reply.headers().forEach(exchange.getResponseHeaders()::add);
      // On a connection that is used again, each reply would wait for a delayed acknowledgment.
      exchange.getResponseHeaders().add("connection", "close");
      if (exchange.getRequestMethod().equals("HEAD")) {
        exchange.getResponseHeaders().add("content-length", "" + reply.body().length);
        exchange.sendResponseHeaders(reply.status(), -1);
      } else {
        exchange.sendResponseHeaders(reply.status(), reply.isChunked() ? 0 : reply.body().length);
        exchange.getResponseBody().write(reply.body());
      }
    }
  }

  private Reply ordinary(Request request) {
    if (request.path().equals("/")) {
      return Reply.of(
          200,
          "<ListAllMyBucketsResult><Buckets><Bucket><Name>"
              + bucket
              + "</Name></Bucket></Buckets></ListAllMyBucketsResult>");
    }
    if (request.has("list-type")) {
      var entries =
          objects.entrySet().stream()
              .filter(one -> one.getKey().startsWith(request.query().getOrDefault("prefix", "")))
              .map(one -> entry(one.getKey(), one.getValue()))
              .collect(Collectors.joining());
      return Reply.of(
          200,
          "<ListBucketResult><IsTruncated>false</IsTruncated>" + entries + "</ListBucketResult>");
    }
    var content = objects.get(request.path().replaceFirst("/" + bucket + "/", ""));
    if (content == null) {
      return Reply.of(404, "<Error><Code>NoSuchKey</Code></Error>");
    }
    return request.has("tagging")
        ? Reply.of(200, "<Tagging><TagSet></TagSet></Tagging>")
        : Reply.of(200, content).with("etag", etag(content));
  }

  private static String entry(String key, String content) {
    return "<Contents><Key>%s</Key><LastModified>2024-01-01T00:00:00Z</LastModified><ETag>%s</ETag><Size>%s</Size></Contents>"
        .formatted(key, etag(content), content.length());
  }

  private static String etag(String content) {
    return HexFormat.of().formatHex(Hashes.md5().digest(content.getBytes(StandardCharsets.UTF_8)));
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
