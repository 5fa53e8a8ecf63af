package coffer.http.console;

import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The endpoint of the console, {@code /-/console/}. It serves static files to anybody; whatever the
 * console shows, it gets from the APIs with the credentials of its user.
 */
public final class Console {
  private static final String PATH = "/-/console";
  private static final String INDEX = "index.html";
  private static final String NO_FILE = "not found\n";

  private final Map<String, ConsoleFile> files = new ConcurrentHashMap<>();
  private final ConsolePage page;

  /**
   * @param region the region that signatures must name
   */
  public Console(String region) {
    this(region, "");
  }

  /**
   * @param provider the name of the identity provider for single sign-on; empty if there is none
   */
  public Console(String region, String provider) {
    page = new ConsolePage(region, provider);
  }

  /** Answers a request whose path begins with {@code /-/console}. */
  public CompletionStage<S3Response> handle(S3Request request) {
    if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
      return CompletableFuture.completedFuture(text(405, "only GET and HEAD\n"));
    }
    if (request.rawPath().equals(PATH)) {
      return CompletableFuture.completedFuture(S3Response.empty(308).with("Location", PATH + '/'));
    }
    if (!request.rawPath().startsWith(PATH + '/')) {
      return CompletableFuture.completedFuture(text(404, NO_FILE));
    }
    var rest = request.rawPath().substring(PATH.length() + 1);
    var path = rest.isEmpty() ? INDEX : rest;
    var known = files.get(path);
    return known != null
        ? CompletableFuture.completedFuture(response(request, known))
        : CompletableFuture.supplyAsync(() -> read(path))
            .thenApply(
                found ->
                    found.map(file -> response(request, file)).orElseGet(() -> text(404, NO_FILE)));
  }

  private Optional<ConsoleFile> read(String path) {
    var found =
        path.equals(INDEX)
            ? Optional.of(ConsoleFile.of("text/html; charset=utf-8", page.html()))
            : ConsoleFiles.read(path);
    found.ifPresent(file -> files.put(path, file));
    return found;
  }

  private S3Response response(S3Request request, ConsoleFile file) {
    var headers = headers(file.contentType());
    headers.put("ETag", file.entityTag());
    if (request.headers().first("if-none-match").filter(file.entityTag()::equals).isPresent()) {
      headers.remove("Content-Type");
      return new S3Response(304, headers, new S3Response.Empty());
    }
    if (request.headers().first("accept-encoding").filter(one -> one.contains("gzip")).isEmpty()) {
      return new S3Response(200, headers, new S3Response.Whole(file.plain()));
    }
    headers.put("Content-Encoding", "gzip");
    return new S3Response(200, headers, new S3Response.Whole(file.gzipped()));
  }

  private S3Response text(int status, String text) {
    return new S3Response(
        status,
        headers("text/plain; charset=utf-8"),
        new S3Response.Whole(text.getBytes(StandardCharsets.UTF_8)));
  }

  /**
   * The headers of all files. The page is in a browsing context group of its own, as objects that
   * are opened by a URL have the same origin.
   */
  private Map<String, String> headers(String contentType) {
    var headers = new LinkedHashMap<String, String>();
    headers.put("Content-Type", contentType);
    headers.put("Cache-Control", "no-cache");
    headers.put("Vary", "Accept-Encoding");
    headers.put("Content-Security-Policy", page.securityPolicy());
    headers.put("Cross-Origin-Opener-Policy", "same-origin");
    headers.put("Cross-Origin-Resource-Policy", "same-origin");
    headers.put("Referrer-Policy", "no-referrer");
    headers.put("X-Content-Type-Options", "nosniff");
    headers.put("X-Frame-Options", "DENY");
    return headers;
  }
}
