package coffer.http.s3.website;

import coffer.http.auth.Caller;
import coffer.http.auth.S3Call;
import coffer.http.auth.sigv4.PayloadSigning;
import coffer.http.error.S3Error;
import coffer.http.error.S3Errors;
import coffer.http.error.S3Exception;
import coffer.http.s3.configuration.LoggingConfiguration;
import coffer.http.s3.configuration.Redirect;
import coffer.http.s3.configuration.RuleParsing;
import coffer.http.s3.configuration.WebsiteConfiguration;
import coffer.http.s3.operation.S3Operation;
import coffer.http.wire.Headers;
import coffer.http.wire.RawTarget;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketDocument;
import coffer.store.text.PercentCoding;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A request for a page of a website: an anonymous read of an object, or a redirect. The order of
 * the rules is that of the AWS pages "Website endpoints" and "Configuring a webpage redirect".
 */
public final class WebsitePage {
  private static final String REDIRECT_LOCATION = "x-amz-website-redirect-location";
  private static final List<String> CONDITIONS =
      List.of(
          "if-match",
          "if-modified-since",
          "if-none-match",
          "if-range",
          "if-unmodified-since",
          "range");
  private static final BucketDocument<WebsiteConfiguration> STORED =
      new BucketDocument<>(
          bucket -> bucket.document(WebsiteConfiguration.NAME), WebsiteConfiguration::parse);
  private static final List<String> OF_BROWSER = List.of("host", "origin", "referer", "user-agent");

  private final S3Request request;
  private final CompletionStage<Optional<Bucket>> finding;
  private final S3Operation read;

  WebsitePage(S3Request request, CompletionStage<Optional<Bucket>> finding, S3Operation read) {
    this.request = request;
    this.finding = finding;
    this.read = read;
  }

  /** Returns the page, a redirect, or the website's document for an error. */
  public CompletionStage<S3Response> open() {
    if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
      throw new S3Exception(
          S3Error.MethodNotAllowed,
          S3Error.MethodNotAllowed.message(),
          Map.of("Method", request.method(), "ResourceType", "OBJECT", "Allow", "GET, HEAD"));
    }
    var key = RawTarget.decode(request.rawPath().substring(1), false);
    return finding.thenCompose(
        found -> {
          found.ifPresent(
              bucket ->
                  request
                      .facts()
                      .bucket(
                          bucket.name(),
                          bucket.account(),
                          bucket.document(LoggingConfiguration.NAME)));
          return configuration(found).thenCompose(site -> open(site, key));
        });
  }

  private CompletionStage<WebsiteConfiguration> configuration(Optional<Bucket> found) {
    var name = Map.of("BucketName", request.bucket().orElseThrow());
    var bucket =
        found.orElseThrow(
            () -> new S3Exception(S3Error.NoSuchBucket, S3Error.NoSuchBucket.message(), name));
    return RuleParsing.OF_NODE
        .of(STORED, bucket)
        .thenApply(
            site ->
                site.orElseThrow(
                    () ->
                        new S3Exception(
                            S3Error.NoSuchWebsiteConfiguration,
                            S3Error.NoSuchWebsiteConfiguration.message(),
                            name)));
  }

  private CompletionStage<S3Response> open(WebsiteConfiguration site, String key) {
    if (site.all().isPresent()) {
      return CompletableFuture.completedStage(redirect(site.all().get(), key, ""));
    }
    var rule = site.rule(key, OptionalInt.empty());
    if (rule.isPresent()) {
      return CompletableFuture.completedStage(
          redirect(rule.get().redirect(), key, rule.get().prefix()));
    }
    boolean folder = key.isEmpty() || key.endsWith("/");
    var document = folder ? key + site.index().orElseThrow() : key;
    return page(document)
        .exceptionallyCompose(
            failure ->
                S3Errors.cause(failure) instanceof S3Exception refused
                    ? failed(site, key, folder, refused)
                    : CompletableFuture.failedStage(failure));
  }

  /** Reads an object, or returns the redirect that it stands for. */
  private CompletionStage<S3Response> page(String document) {
    if (CONDITIONS.stream().noneMatch(request.headers()::has)) {
      return read(request.method(), document, false).thenApply(page -> moved(page).orElse(page));
    }
    // A redirect comes first: its object may be empty, and then has no range.
    return look(document)
        .thenCompose(
            head ->
                moved(head)
                    .map(CompletableFuture::completedStage)
                    .orElseGet(() -> read(request.method(), document, true)));
  }

  private S3Response redirect(Redirect to, String key, String prefix) {
    var origin =
        new Redirect.Origin(
            request.tls() ? "https" : "http", request.headers().first("host").orElse(""));
    return S3Response.empty(to.status()).with("Location", to.location(origin, key, prefix));
  }

  /** Returns the redirect that an object stands for. */
  private static Optional<S3Response> moved(S3Response head) {
    return Optional.ofNullable(head.headers().get(REDIRECT_LOCATION))
        .filter(to -> to.startsWith("/") || to.startsWith("http://") || to.startsWith("https://"))
        .map(to -> S3Response.empty(301).with("Location", Redirect.url(to)));
  }

  private CompletionStage<S3Response> failed(
      WebsiteConfiguration site, String key, boolean folder, S3Exception refused) {
    int status = refused.error().status();
    if (folder || status != 403 && status != 404) {
      return error(site, key, refused);
    }
    return look(key + "/" + site.index().orElseThrow())
        .handle((found, failure) -> failure == null)
        .thenCompose(
            isFolder ->
                isFolder
                    ? CompletableFuture.completedStage(
                        S3Response.empty(302).with("Location", folderPath(key)))
                    : error(site, key, refused));
  }

  /** The path of a folder. One with two slashes at its beginning would name another host. */
  private static String folderPath(String key) {
    var path = PercentCoding.encode(key, true);
    return (path.startsWith("/") ? "/%2F" + path.substring(1) : "/" + path) + "/";
  }

  private CompletionStage<S3Response> error(
      WebsiteConfiguration site, String key, S3Exception refused) {
    int status = refused.error().status();
    var rule = site.rule(key, OptionalInt.of(status));
    if (rule.isPresent()) {
      return CompletableFuture.completedStage(
          redirect(rule.get().redirect(), key, rule.get().prefix()));
    }
    if (site.error().isEmpty() || status < 400 || status >= 500) {
      return CompletableFuture.failedStage(refused);
    }
    return read(request.method(), site.error().get(), false)
        .thenApply(
            page ->
                moved(page)
                    .orElseGet(
                        () ->
                            new S3Response(status, page.headers(), page.content())
                                .with("x-amz-error-code", refused.error().code())
                                .with("x-amz-error-message", String.valueOf(refused.getMessage()))))
        .exceptionallyCompose(missing -> CompletableFuture.failedStage(refused));
  }

  private CompletionStage<S3Response> look(String key) {
    return read("HEAD", key, false);
  }

  /** Reads an object like anybody, subject to the bucket policy. */
  private CompletionStage<S3Response> read(String method, String key, boolean conditions) {
    var headers = new LinkedHashMap<String, List<String>>();
    copy(OF_BROWSER, headers);
    if (conditions) {
      copy(CONDITIONS, headers);
    }
    var object =
        request.with(method).with(new Headers(headers)).to(request.bucket(), Optional.of(key));
    var call = new S3Call(object, new Caller.Anonymous(true), new PayloadSigning.Unsigned());
    return CompletableFuture.completedStage(call).thenCompose(read::handle);
  }

  private void copy(List<String> names, Map<String, List<String>> headers) {
    for (var name : names) {
      if (request.headers().has(name)) {
        headers.put(name, request.headers().all(name));
      }
    }
  }
}
