package coffer.http.observe.accesslog;

import coffer.http.auth.sigv2.SigV2Request;
import coffer.http.server.CompletedExchange;
import coffer.http.wire.RequestFacts.DeletedKey;
import coffer.http.wire.RequestFacts.LoggedBucket;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.policy.Principal;
import coffer.store.identity.CanonicalId;
import coffer.store.object.Expiry;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What an access log says about one request, or about one action of a lifecycle rule. Texts are as
 * the client sent them; {@link AccessLine} makes them safe.
 *
 * @param time when the request arrived
 * @param operation as {@link OperationName} names it
 */
public record AccessRecord(
    Instant time,
    String requestId,
    String operation,
    Target target,
    Client client,
    Connection connection,
    Answer answer) {

  /**
   * What the request was for.
   *
   * @param owner the canonical user id of the bucket's owner; empty if the bucket was not looked up
   * @param requestLine method, target and protocol
   */
  public record Target(
      Optional<String> owner,
      Optional<String> bucket,
      Optional<String> key,
      Optional<String> versionId,
      String requestLine) {}

  /**
   * Who sent the request.
   *
   * @param requester the canonical user id of a root user, else the ARN; empty if the request was
   *     not authenticated
   * @param authentication {@code AuthHeader} or {@code QueryString}; empty without a signature, and
   *     for a form
   * @param signatureVersion {@code SigV2} or {@code SigV4}; empty without a signature
   */
  public record Client(
      String address,
      Optional<String> requester,
      Optional<String> authentication,
      Optional<String> referrer,
      Optional<String> userAgent,
      Optional<String> signatureVersion) {
    /** A client that signs with version 4, if at all. */
    public Client(
        String address,
        Optional<String> requester,
        Optional<String> authentication,
        Optional<String> referrer,
        Optional<String> userAgent) {
      this(
          address,
          requester,
          authentication,
          referrer,
          userAgent,
          authentication.map(signed -> "SigV4"));
    }
  }

  /**
   * How the request came.
   *
   * @param tlsVersion for example {@code TLSv1.3}; empty without TLS, like {@code cipherSuite}
   */
  public record Connection(
      Optional<String> host, Optional<String> cipherSuite, Optional<String> tlsVersion) {}

  /**
   * The answer.
   *
   * @param status 0 if there was no request
   * @param objectSize of the object that was read or written, in bytes
   * @param turnAround from the last byte of the request to the first of the answer
   */
  public record Answer(
      int status,
      Optional<String> error,
      long bytesSent,
      OptionalLong objectSize,
      Duration total,
      Optional<Duration> turnAround) {}

  /** Creates the record of an exchange, without its bodies. */
  public static AccessRecord of(CompletedExchange exchange) {
    var request = exchange.request();
    var facts = request.facts();
    var response = exchange.response();
    var protocol = exchange.protocol();
    var query = request.rawQuery().isEmpty() ? "" : "?" + request.rawQuery();
    return new AccessRecord(
        exchange.start(),
        request.requestId(),
        OperationName.of(request),
        target(request, request.method() + " " + request.rawPath() + query + " " + protocol),
        new Client(
            request.remoteAddress(),
            facts.requester().flatMap(AccessRecord::requester),
            authentication(request),
            request.headers().first("referer"),
            request.headers().first("user-agent"),
            signatureVersion(request)),
        new Connection(
            request.headers().first("host"),
            exchange.cipherSuite(),
            request.tlsVersion().map(version -> "TLSv" + version)),
        new Answer(
            response.status(),
            response.status() < 400 ? Optional.empty() : facts.error().or(() -> error(response)),
            exchange.bytesSent(),
            response.status() < 300 ? objectSize(request, response) : OptionalLong.empty(),
            exchange.total(),
            exchange.turnAround()));
  }

  /** Creates the record of what a lifecycle rule has done, which has no request. */
  public static AccessRecord of(Expiry expiry, Instant time, String id) {
    var bucket = expiry.bucket();
    return new AccessRecord(
        time,
        id,
        switch (expiry.action()) {
          case DELETED -> "S3.EXPIRE.OBJECT";
          case MARKED -> "S3.CREATE.DELETEMARKER";
          case ABORTED -> "S3.DELETE.UPLOAD";
        },
        new Target(
            Optional.of(CanonicalId.of(bucket.account())),
            Optional.of(bucket.name()),
            Optional.of(expiry.key()),
            expiry.versionId(),
            "-"),
        new Client(
            "", Optional.of("AmazonS3"), Optional.empty(), Optional.empty(), Optional.empty()),
        new Connection(Optional.empty(), Optional.empty(), Optional.empty()),
        new Answer(0, Optional.empty(), 0, expiry.size(), Duration.ZERO, Optional.empty()));
  }

  private static Target target(S3Request request, String requestLine) {
    var facts = request.facts();
    boolean website = facts.operation().filter(OperationName.WEBSITE::equals).isPresent();
    return new Target(
        facts.bucketAccount().map(CanonicalId::of),
        // Websites and access points have names of their own.
        facts.logged().map(LoggedBucket::name).or(request::bucket),
        website
            ? Optional.of(request.rawPath().substring(1)).filter(path -> !path.isEmpty())
            : request.key(),
        request.query().first("versionId"),
        requestLine);
  }

  /** The record of one key of this request, which deletes several. */
  public AccessRecord of(DeletedKey deleted) {
    return new AccessRecord(
        time,
        requestId,
        "BATCH.DELETE.OBJECT",
        new Target(
            target.owner(), target.bucket(), Optional.of(deleted.key()), deleted.versionId(), "-"),
        client,
        connection,
        new Answer(
            deleted.status(),
            deleted.error(),
            0,
            OptionalLong.empty(),
            answer.total(),
            Optional.empty()));
  }

  /** The same record with the owner of the bucket, for requests refused before its look-up. */
  public AccessRecord ownedBy(String account) {
    return new AccessRecord(
        time,
        requestId,
        operation,
        new Target(
            Optional.of(CanonicalId.of(account)),
            target.bucket(),
            target.key(),
            target.versionId(),
            target.requestLine()),
        client,
        connection,
        answer);
  }

  private static Optional<String> requester(Principal principal) {
    return switch (principal.type()) {
      case ROOT -> Optional.of(CanonicalId.of(principal.account()));
      case USER, ASSUMED_ROLE, FEDERATED_USER, SERVICE -> Optional.of(principal.arn());
      case ANONYMOUS -> Optional.empty();
    };
  }

  private static Optional<String> authentication(S3Request request) {
    if (request.query().has("X-Amz-Signature") || SigV2Request.isPresigned(request.query())) {
      return Optional.of("QueryString");
    }
    return request.headers().first("authorization").map(signed -> "AuthHeader");
  }

  private static Optional<String> signatureVersion(S3Request request) {
    return authentication(request)
        .map(signed -> SigV2Request.isIn(request) ? "SigV2" : "SigV4")
        .or(request.facts()::formSignature);
  }

  /** The code in an error document of KMS, IAM or STS. */
  private static Optional<String> error(S3Response response) {
    if (!(response.content() instanceof S3Response.Whole(var bytes))) {
      return Optional.empty();
    }
    var document = new String(bytes, StandardCharsets.UTF_8);
    return between(document, "<Code>", "</Code>")
        .or(() -> between(document, "\"__type\":\"", "\""));
  }

  private static Optional<String> between(String text, String before, String after) {
    int start = text.indexOf(before);
    int end = start < 0 ? -1 : text.indexOf(after, start + before.length());
    return end < 0 ? Optional.empty() : Optional.of(text.substring(start + before.length(), end));
  }

  private static OptionalLong objectSize(S3Request request, S3Response response) {
    return switch (request.facts().operation().orElse("")) {
      case "GetObject", "HeadObject" -> sizeRead(response);
      case "PutObject", "UploadPart" -> sizeWritten(request);
      default -> OptionalLong.empty();
    };
  }

  private static OptionalLong sizeRead(S3Response response) {
    for (var header : response.headers().entrySet()) {
      if (header.getKey().equalsIgnoreCase("content-range")) {
        return number(header.getValue().substring(header.getValue().indexOf('/') + 1));
      }
    }
    return switch (response.content()) {
      case S3Response.Whole(var bytes) -> OptionalLong.of(bytes.length);
      case S3Response.Streamed(var length, var bytes) -> OptionalLong.of(length);
      case S3Response.LengthOnly(var length) -> OptionalLong.of(length);
      case S3Response.Empty() -> OptionalLong.of(0);
      case S3Response.Chunked(var bytes) -> OptionalLong.empty();
    };
  }

  private static OptionalLong sizeWritten(S3Request request) {
    var decoded = request.headers().first("x-amz-decoded-content-length");
    return decoded.isPresent() ? number(decoded.get()) : request.contentLength();
  }

  private static OptionalLong number(String text) {
    try {
      return OptionalLong.of(Long.parseLong(text));
    } catch (NumberFormatException none) {
      return OptionalLong.empty();
    }
  }
}
