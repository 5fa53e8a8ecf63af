package coffer.http.s3.operation.bucket;

import coffer.http.auth.Caller;
import coffer.http.auth.DoubledSlash;
import coffer.http.auth.S3Call;
import coffer.http.auth.SessionEncryption;
import coffer.http.auth.SessionTicket;
import coffer.http.auth.SessionTickets;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.access.Access;
import coffer.http.s3.encryption.EncryptionDecider;
import coffer.http.s3.operation.S3Operation;
import coffer.http.wire.S3Response;
import coffer.http.wire.sse.EncryptionHeaders;
import coffer.policy.Principal;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketNames;
import coffer.store.bucket.Buckets;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.session.Session;
import coffer.store.session.Sessions;
import coffer.store.text.XmlWriter;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * <a
 * href="https://docs.aws.amazon.com/AmazonS3/latest/API/API_CreateSession.html">CreateSession</a>.
 *
 * <p>AWS clients with a custom endpoint open a session before every operation, even before
 * CreateBucket. Therefore a session can be created for a valid name without a bucket, and is then
 * valid for creating that bucket. Likewise, callers that may only configure the bucket get a
 * session that is valid for that. With {@code strict} both fail as documented, with NoSuchBucket
 * and AccessDenied.
 */
public final class CreateSession implements S3Operation {
  private static final String MODE = "x-amz-create-session-mode";
  private static final List<SessionTicket.Mode> MODES =
      List.of(SessionTicket.Mode.READ_WRITE, SessionTicket.Mode.READ_ONLY);

  private final Buckets buckets;
  private final Access access;
  private final EncryptionDecider decider;
  private final SessionTickets tickets;
  private final Sessions sessions;
  private final boolean strict;

  public CreateSession(
      Buckets buckets,
      Access access,
      EncryptionDecider decider,
      SessionTickets tickets,
      Sessions sessions,
      boolean strict) {
    this.buckets = buckets;
    this.access = access;
    this.decider = decider;
    this.tickets = tickets;
    this.sessions = sessions;
    this.strict = strict;
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    var name = call.request().bucket().orElseThrow();
    if (BucketNames.kindOf(name) != BucketKind.DIRECTORY) {
      throw new S3Exception(
          S3Error.InvalidRequest, "CreateSession is supported for directory buckets only.");
    }
    if (call.caller() instanceof Caller.Session) {
      throw new S3Exception(S3Error.AccessDenied);
    }
    var explicit = call.request().headers().first(MODE).map(CreateSession::mode);
    return buckets
        .find(name)
        .thenCompose(
            found -> {
              found.ifPresent(call.found());
              return found
                  .map(bucket -> open(call, bucket, explicit))
                  .orElseGet(() -> sessionForNewBucket(call, name, explicit));
            });
  }

  private CompletionStage<S3Response> open(
      S3Call call, Bucket bucket, Optional<SessionTicket.Mode> explicit) {
    var allowed = allowed(call, bucket, explicit);
    if (allowed.isEmpty()) {
      return sessionForConfiguration(call, bucket, explicit);
    }
    var mode = allowed.get();
    return decider
        .forSession(bucket, call.caller(), call.request().headers(), mode)
        .thenCompose(encryption -> issue(call, Optional.of(bucket), mode, encryption));
  }

  /**
   * Returns the requested mode if the caller is authorized for it, or the highest authorized mode
   * if none was requested.
   */
  private Optional<SessionTicket.Mode> allowed(
      S3Call call, Bucket bucket, Optional<SessionTicket.Mode> explicit) {
    return explicit.map(List::of).orElse(MODES).stream()
        .filter(mode -> access.mayOpenSession(call, bucket, mode))
        .findFirst();
  }

  /** Creates a session for configuring the bucket, without access to objects. */
  private CompletionStage<S3Response> sessionForConfiguration(
      S3Call call, Bucket bucket, Optional<SessionTicket.Mode> explicit) {
    boolean through = call.request().via().isPresent();
    if (strict || through || !plain(call, explicit) || !access.mayControl(call, bucket)) {
      throw access.on(call, bucket).sessionDenial(explicit.orElse(SessionTicket.Mode.READ_WRITE));
    }
    return issue(
        call, Optional.of(bucket), SessionTicket.Mode.DECIDED_AT_USE, SessionEncryption.UNDECIDED);
  }

  private static boolean plain(S3Call call, Optional<SessionTicket.Mode> explicit) {
    var headers = EncryptionHeaders.parse(call.request().headers());
    return explicit.isEmpty() && headers.equals(EncryptionHeaders.NONE);
  }

  private CompletionStage<S3Response> sessionForNewBucket(
      S3Call call, String name, Optional<SessionTicket.Mode> explicit) {
    if (strict || !plain(call, explicit) || !BucketNames.valid(name)) {
      throw new S3Exception(
          S3Error.NoSuchBucket, S3Error.NoSuchBucket.message() + ".", Map.of("BucketName", name));
    }
    return issue(
        call, Optional.empty(), SessionTicket.Mode.DECIDED_AT_USE, SessionEncryption.UNDECIDED);
  }

  private CompletionStage<S3Response> issue(
      S3Call call, Optional<Bucket> bucket, SessionTicket.Mode mode, SessionEncryption encryption) {
    var request = call.request();
    var credentials =
        tickets.issue(
            request.addressed().orElseThrow(),
            mode,
            call.caller(),
            encryption,
            DoubledSlash.isIn(request),
            request.strictness());
    var applied =
        bucket
            .map(found -> EncryptionDecider.ofSession(found, encryption.setting()))
            .orElse(ObjectEncryption.SSE_S3);
    return sessions
        .issue(request.bucket().orElseThrow(), described(call, bucket, credentials.ticket()))
        .thenApply(_ -> answer(credentials, applied));
  }

  private static Session described(S3Call call, Optional<Bucket> bucket, SessionTicket ticket) {
    var creator = call.caller().principal();
    var issuer = creator.session().map(Principal.TemporarySession::issuerArn);
    return new Session(
        ticket.accessKeyId(),
        bucket.map(Bucket::id).orElse(""),
        call.request().via().isPresent() ? ticket.bucket() : "",
        creator.account(),
        Stream.concat(Stream.of(creator.arn()), issuer.stream())
            .distinct()
            .map(arn -> creator.namesOf(arn).getFirst())
            .toList(),
        switch (ticket.mode()) {
          case READ_ONLY -> "ReadOnly";
          case READ_WRITE -> "ReadWrite";
          case DECIDED_AT_USE -> "DecidedAtUse";
        },
        ticket.encryption().map(chosen -> chosen.algorithm().wireName()).orElse(""),
        ticket.encryption().flatMap(ObjectEncryption::kmsKeyArn).orElse(""),
        ticket.expires().toEpochMilli(),
        ticket.revocation());
  }

  private static S3Response answer(
      SessionTickets.Credentials credentials, ObjectEncryption encryption) {
    // S3 reports whole seconds. The ticket keeps milliseconds, to distinguish a bucket created in
    // the same second.
    var expiration = credentials.ticket().expires().truncatedTo(ChronoUnit.SECONDS);
    var xml =
        XmlWriter.document("CreateSessionResult")
            .open("Credentials")
            .text("SessionToken", credentials.token())
            .text("SecretAccessKey", credentials.secret())
            .text("AccessKeyId", credentials.ticket().accessKeyId())
            .text("Expiration", expiration.toString())
            .bytes();
    return S3Response.xml(200, xml)
        .withAll(EncryptionDecider.describe(encryption))
        .with(audited(credentials.ticket(), expiration.toString()));
  }

  /** The access key ID connects the requests of the session to its creator; secrets are omitted. */
  private static S3Response.Audited audited(SessionTicket ticket, String expiration) {
    var shown = new LinkedHashMap<String, Object>();
    shown.put("accessKeyId", ticket.accessKeyId());
    shown.put("expiration", expiration);
    return new S3Response.Audited(
        Map.of(),
        Map.of("credentials", shown),
        switch (ticket.mode()) {
          case READ_ONLY -> Map.of("sessionModeApplied", "ReadOnly");
          case READ_WRITE -> Map.of("sessionModeApplied", "ReadWrite");
          case DECIDED_AT_USE -> Map.of();
        });
  }

  private static SessionTicket.Mode mode(String value) {
    return switch (value) {
      case "ReadOnly" -> SessionTicket.Mode.READ_ONLY;
      case "ReadWrite" -> SessionTicket.Mode.READ_WRITE;
      default ->
          throw new S3Exception(
              S3Error.InvalidArgument, "The session mode must be ReadOnly or ReadWrite.");
    };
  }
}
