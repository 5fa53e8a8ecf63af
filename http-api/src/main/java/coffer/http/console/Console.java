package coffer.http.console;

import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The endpoint of the console, {@code /-/console/}. It serves static files to anybody; whatever the
 * console shows, it gets from the APIs with the credentials of its user. Below {@code manual/} it
 * serves the manual, if the system property {@code coffer.manual} names a folder that has one.
 */
public final class Console {
  private static final String PATH = "/-/console";
  private static final String INDEX = "index.html";
  private static final String MANUAL = "manual/";
  private static final String NO_FILE = "not found\n";

  /** A file with its Content-Security-Policy. */
  private record Served(ConsoleFile file, String securityPolicy) {}

  private final Map<String, Served> files = new ConcurrentHashMap<>();
  private final ConsolePage page;
  private final Optional<ManualFolder> manual;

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
    this(region, provider, Optional.ofNullable(System.getProperty("coffer.manual")).map(Path::of));
  }

  Console(String region, String provider, Optional<Path> manual) {
    page = new ConsolePage(region, provider);
    this.manual = manual.map(ManualFolder::new);
  }

  /** Answers a request whose path begins with {@code /-/console}. */
  public CompletionStage<S3Response> handle(S3Request request) {
    if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
      return CompletableFuture.completedFuture(text(405, "only GET and HEAD\n"));
    }
    if (request.rawPath().equals(PATH) || request.rawPath().equals(PATH + "/manual")) {
      return CompletableFuture.completedFuture(
          S3Response.empty(308).with("Location", request.rawPath() + '/'));
    }
    if (!request.rawPath().startsWith(PATH + '/')) {
      return CompletableFuture.completedFuture(text(404, NO_FILE));
    }
    var rest = request.rawPath().substring(PATH.length() + 1);
    var path = rest.isEmpty() || rest.endsWith("/") ? rest + INDEX : rest;
    var known = files.get(path);
    return known != null
        ? CompletableFuture.completedFuture(response(request, known))
        : CompletableFuture.supplyAsync(() -> read(path))
            .thenApply(
                found ->
                    found.map(file -> response(request, file)).orElseGet(() -> text(404, NO_FILE)));
  }

  private Optional<Served> read(String path) {
    var found =
        path.startsWith(MANUAL)
            ? manual
                .flatMap(folder -> folder.read(path.substring(MANUAL.length())))
                .map(file -> new Served(file, ManualFolder.securityPolicy(file)))
            : readOwn(path).map(file -> new Served(file, page.securityPolicy()));
    found.ifPresent(served -> files.put(path, served));
    return found;
  }

  private Optional<ConsoleFile> readOwn(String path) {
    if (!path.equals(INDEX)) {
      return ConsoleFiles.read(path);
    }
    var html = page.html(manual.filter(ManualFolder::isBuilt).isPresent());
    return Optional.of(ConsoleFile.of("text/html; charset=utf-8", html));
  }

  private S3Response response(S3Request request, Served served) {
    var file = served.file();
    var headers = headers(file.contentType(), served.securityPolicy());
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
        headers("text/plain; charset=utf-8", page.securityPolicy()),
        new S3Response.Whole(text.getBytes(StandardCharsets.UTF_8)));
  }

  /**
   * The headers of all files. The page is in a browsing context group of its own, as objects that
   * are opened by a URL have the same origin.
   */
  private static Map<String, String> headers(String contentType, String securityPolicy) {
    var headers = new LinkedHashMap<String, String>();
    headers.put("Content-Type", contentType);
    headers.put("Cache-Control", "no-cache");
    headers.put("Vary", "Accept-Encoding");
    headers.put("Content-Security-Policy", securityPolicy);
    headers.put("Cross-Origin-Opener-Policy", "same-origin");
    headers.put("Cross-Origin-Resource-Policy", "same-origin");
    headers.put("Referrer-Policy", "no-referrer");
    headers.put("X-Content-Type-Options", "nosniff");
    headers.put("X-Frame-Options", "DENY");
    return headers;
  }
}
