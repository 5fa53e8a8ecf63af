package coffer.http.auth;

import coffer.http.auth.TemporaryCredentials.Opened;
import coffer.http.auth.admission.Admission;
import coffer.http.auth.sigv2.SigV2Request;
import coffer.http.auth.sigv2.SigV2Verifier;
import coffer.http.auth.sigv4.PayloadHash;
import coffer.http.auth.sigv4.PayloadSigning;
import coffer.http.auth.sigv4.QueryHeaders;
import coffer.http.auth.sigv4.SigV4Errors;
import coffer.http.auth.sigv4.SigV4Verifier;
import coffer.http.auth.sigv4.SignedRequest;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.BodyBufferBudget.Sender;
import coffer.http.wire.S3Request;
import coffer.policy.Principal;
import coffer.store.bucket.BucketKind;
import coffer.store.bucket.BucketNames;
import coffer.store.identity.Identities;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * The authentication of requests. Requests to directory buckets may be signed with session
 * credentials, or with long-term credentials for the service {@code s3express} or {@code s3};
 * clients use all three. The temporary credentials of STS are accepted wherever long-term ones are.
 *
 * <p>A session is checked in this order: the token is valid (otherwise InvalidRequest), it belongs
 * to the signing access key ID (InvalidAccessKeyId), the signature is correct
 * (SignatureDoesNotMatch), and the session has neither expired nor been ended, its creator still
 * exists and it is for this bucket (AccessDenied). Operations check the session's mode.
 */
public final class Authentication {
  /** Bytes of a body at most that is signed as a whole. */
  public static final int BODY_BYTES_MAX = 1024 * 1024;

  /**
   * The services in the credential scope of session requests. The AWS SDK for JavaScript uses
   * {@code s3} once the same client has accessed a general purpose bucket.
   */
  private static final Set<String> SESSION_SCOPES = Set.of("s3express", "s3");

  /**
   * A dummy secret, used for unknown access keys to make the response time independent of their
   * existence.
   */
  private static final String NO_SECRET = "0000000000000000000000000000000000000000";

  private final Identities identities;
  private final SessionTickets tickets;
  private final TemporaryCredentials temporary;
  private final Signatures signatures;
  private final boolean kmsRequiresSigV4;
  private final Admission admission;

  /** The signature verification, replaceable for tests; see {@link SigV4Verifier#verify}. */
  @FunctionalInterface
  public interface Signatures {
    /**
     * @param wholeBody the body, for services whose clients sign its hash without sending it in a
     *     header
     */
    PayloadSigning verify(
        S3Request request, SignedRequest signed, String secret, Optional<byte[]> wholeBody);

    /** Verifies a signature of version 2. */
    default PayloadSigning verify(SigV2Request request, String secret) {
      throw SigV4Errors.oldVersion();
    }

    /** Performs the checks that need no body. */
    default void verifyHead(S3Request request, SignedRequest signed) {}
  }

  /** The verification by {@link SigV4Verifier}. */
  private record Verified(SigV4Verifier verifier) implements Signatures {
    @Override
    public PayloadSigning verify(
        S3Request request, SignedRequest signed, String secret, Optional<byte[]> wholeBody) {
      return wholeBody.isPresent()
          ? verifier.verify(request, signed, secret, wholeBody.get())
          : verifier.verify(request, signed, secret);
    }

    @Override
    public PayloadSigning verify(SigV2Request request, String secret) {
      return new SigV2Verifier(verifier.clock()).verify(request, secret);
    }

    @Override
    public void verifyHead(S3Request request, SignedRequest signed) {
      verifier.verifyHead(request, signed);
    }
  }

  /**
   * @param kmsRequiresSigV4 whether objects under KMS keys are closed to requests with another
   *     signature or none
   */
  public Authentication(
      Identities identities,
      SessionTickets tickets,
      SigV4Verifier verifier,
      boolean kmsRequiresSigV4) {
    this(identities, tickets, new Verified(verifier), kmsRequiresSigV4);
  }

  Authentication(
      Identities identities,
      SessionTickets tickets,
      Signatures signatures,
      boolean kmsRequiresSigV4) {
    this(identities, tickets, signatures, kmsRequiresSigV4, Admission.OPEN);
  }

  private Authentication(
      Identities identities,
      SessionTickets tickets,
      Signatures signatures,
      boolean kmsRequiresSigV4,
      Admission admission) {
    this.admission = admission;
    this.kmsRequiresSigV4 = kmsRequiresSigV4;
    this.identities = identities;
    this.tickets = tickets;
    this.temporary = tickets.temporary();
    this.signatures = signatures;
  }

  /**
   * Returns an authentication with the same identities that verifies signatures in another way, for
   * requests whose signature is in their body.
   */
  public Authentication with(Signatures other) {
    return new Authentication(identities, tickets, other, kmsRequiresSigV4, admission);
  }

  /** Returns an authentication that also refuses the callers that {@code other} does not admit. */
  public Authentication with(Admission other) {
    return new Authentication(identities, tickets, signatures, kmsRequiresSigV4, other);
  }

  public Admission admission() {
    return admission;
  }

  /** Marks a call that has no signature of version 4; see {@link S3Call#requireSignatureFor}. */
  public S3Call withoutVersion4(S3Call call) {
    return new S3Call(
        call.request(), call.caller(), call.payload(), call.found(), kmsRequiresSigV4);
  }

  /**
   * Authenticates a request; fails with S3Exception. Unsigned requests are only accepted for
   * general purpose buckets, whose policies and ACLs may allow them, and for browser uploads, whose
   * signature is in the form; others fail with AccessDenied.
   */
  public S3Call authenticate(S3Request request) {
    if (SigV2Request.isIn(request)) {
      var version2 = SigV2Request.parse(request);
      return withoutVersion4(
          with((all, parts, secret, none) -> signatures.verify(version2, secret))
              .authenticate(version2.request(), version2.signature()));
    }
    var signed = SignedRequest.parse(request);
    if (signed.isPresent()) {
      var call = authenticate(request, signed.get());
      return signed.get().presigned() ? call.with(QueryHeaders.applied(call.request())) : call;
    }
    if (isForm(request)) {
      return new S3Call(request, new Caller.Anonymous(), new PayloadSigning.Unsigned());
    }
    if (request.bucket().map(BucketNames::kindOf).orElse(BucketKind.DIRECTORY)
        != BucketKind.GENERAL_PURPOSE) {
      throw new S3Exception(S3Error.AccessDenied);
    }
    if (request.query().parameters().stream().anyMatch(one -> one.name().startsWith("response-"))) {
      throw new S3Exception(
          S3Error.InvalidRequest,
          "Request specific response headers cannot be used for anonymous GET requests.");
    }
    return withoutVersion4(
        new S3Call(request, new Caller.Anonymous(), PayloadHash.ofAnonymous(request)));
  }

  /**
   * The call with its caller's present policies, for an answer that lasts. Empty if the credentials
   * have expired or are revoked, or if the caller's account or the owner's is suspended.
   *
   * @param owner the account of what the call reads
   */
  public Optional<S3Call> current(S3Call call, String owner) {
    Optional<Caller> caller =
        switch (call.caller()) {
          case Caller.Anonymous anonymous -> Optional.of(anonymous);
          case Caller.Session session -> Optional.empty();
          case Caller.Iam iam ->
              current(iam)
                  .map(
                      now ->
                          new Caller.Iam(now, iam.accessKeyId(), iam.service(), iam.reference()));
        };
    return caller
        .filter(now -> admission.serves(now.principal().account()) && admission.serves(owner))
        .map(now -> new S3Call(call.request(), now, call.payload()));
  }

  private Optional<Principal> current(Caller.Iam caller) {
    return TemporaryCredentials.isReference(caller.reference())
        ? temporary
            .ofReference(caller.reference())
            .filter(ticket -> !temporary.expired(ticket))
            .flatMap(identities::principal)
        : identities.accessKey(caller.accessKeyId()).map(Identities.AccessKey::principal);
  }

  /**
   * A long-term access key that a request names without a valid signature. Anybody can do that.
   *
   * @param account that of the key
   * @param service that of the credential scope
   */
  public record Claim(String accessKeyId, String account, String service) {}

  /** The claim of a request that failed to authenticate, if its signature is the reason. */
  public Optional<Claim> wrongSignature(S3Request request, S3Exception failure) {
    if (failure.error() != S3Error.SignatureDoesNotMatch) {
      return Optional.empty();
    }
    var signature =
        SigV2Request.isIn(request)
            ? Optional.of(SigV2Request.parse(request).signature())
            : SignedRequest.parse(request);
    return signature.flatMap(
        signed ->
            identities
                .accessKey(signed.accessKeyId())
                .map(
                    key ->
                        new Claim(key.accessKeyId(), key.principal().account(), signed.service())));
  }

  /** Whether a request can only be a browser upload: a POST to a bucket without a subresource. */
  private static boolean isForm(S3Request request) {
    return request.method().equals("POST")
        && request.bucket().isPresent()
        && request.key().isEmpty()
        && request.query().parameters().isEmpty();
  }

  /**
   * Authenticates a request to KMS or STS, which do not support bucket sessions.
   *
   * @param services the services allowed in the credential scope
   * @param wholeBody the complete body, as received
   */
  public S3Call authenticate(S3Request request, Set<String> services, byte[] wholeBody) {
    return longTerm(request, signed(request, services), Optional.of(wholeBody));
  }

  /**
   * Reads the body of such a request, whose signature is still to be verified. Whoever lacks a
   * signature, access key, credential scope or time that can be valid is refused before. Fails with
   * MaxMessageLengthExceeded beyond {@link #BODY_BYTES_MAX}.
   */
  public CompletionStage<byte[]> readBody(S3Request request, Set<String> services) {
    var signed = signed(request, services);
    var token = securityToken(request);
    if (token.isPresent()) {
      temporary(signed, token.get());
    } else if (identities.accessKey(signed.accessKeyId()).isEmpty()) {
      throw new S3Exception(S3Error.InvalidAccessKeyId);
    }
    signatures.verifyHead(request, signed);
    if (request.contentLength().orElse(0) > BODY_BYTES_MAX) {
      throw new S3Exception(S3Error.MaxMessageLengthExceeded);
    }
    return request.entity().collect(BODY_BYTES_MAX, Sender.UNVERIFIED);
  }

  private static SignedRequest signed(S3Request request, Set<String> services) {
    var signed =
        SignedRequest.parse(request).orElseThrow(() -> new S3Exception(S3Error.AccessDenied));
    if (!services.contains(signed.service()) || signed.sessionToken().isPresent()) {
      throw new S3Exception(S3Error.SignatureDoesNotMatch);
    }
    return signed;
  }

  /** Authenticates a request by the given signature; fails with S3Exception. */
  public S3Call authenticate(S3Request request, SignedRequest signed) {
    var token = signed.sessionToken();
    return token.isPresent()
        ? session(request, signed, token.get())
        : longTerm(request, signed, Optional.empty());
  }

  private S3Call session(S3Request request, SignedRequest signed, String token) {
    var ticket = tickets.open(token);
    if (!ticket.accessKeyId().equals(signed.accessKeyId())) {
      throw new S3Exception(S3Error.InvalidAccessKeyId);
    }
    var payload =
        signatures.verify(request, signed, tickets.secret(ticket.accessKeyId()), Optional.empty());
    var creator = tickets.creator(ticket, identities);
    if (tickets.expired(ticket)
        || creator.isEmpty()
        || !SESSION_SCOPES.contains(signed.service())
        || !request.addressed().equals(Optional.of(ticket.bucket()))) {
      throw new S3Exception(S3Error.AccessDenied);
    }
    if (tickets.ended(ticket, request.bucket().orElseThrow(), creator.get())) {
      throw new S3Exception(S3Error.AccessDenied, "The session has been ended. Create a new one.");
    }
    var caller = new Caller.Session(creator.get(), ticket.accessKeyId(), ticket);
    request.facts().requester(caller.principal());
    admission.admit(caller.principal(), signed.service());
    return new S3Call(
        ticket.doubledSlash() ? DoubledSlash.removeFrom(request) : request, caller, payload);
  }

  /** The token of temporary credentials, from header or query. */
  private static Optional<String> securityToken(S3Request request) {
    var header = request.headers().first("x-amz-security-token");
    return header.isPresent() ? header : request.query().first("X-Amz-Security-Token");
  }

  private Opened temporary(SignedRequest signed, String token) {
    var opened = temporary.open(token).orElseThrow(() -> new S3Exception(S3Error.InvalidToken));
    if (!opened.ticket().accessKeyId().equals(signed.accessKeyId())) {
      throw new S3Exception(S3Error.InvalidToken);
    }
    return opened;
  }

  /** Authenticates a request signed with temporary credentials of STS. */
  private S3Call temporary(
      S3Request request, SignedRequest signed, String token, Optional<byte[]> wholeBody) {
    var opened = temporary(signed, token);
    var ticket = opened.ticket();
    var secret = temporary.secret(ticket.accessKeyId());
    var payload = signatures.verify(request, signed, secret, wholeBody);
    if (temporary.expired(ticket)) {
      throw new S3Exception(S3Error.ExpiredToken);
    }
    long revocation = tickets.latestRevocation();
    var principal =
        identities.principal(ticket).orElseThrow(() -> new S3Exception(S3Error.InvalidAccessKeyId));
    var caller =
        new Caller.Iam(
            principal,
            ticket.accessKeyId(),
            signed.service(),
            opened.reference(),
            Optional.empty(),
            revocation);
    return call(request, caller, payload);
  }

  private S3Call longTerm(S3Request request, SignedRequest signed, Optional<byte[]> wholeBody) {
    var token = securityToken(request);
    if (token.isPresent()) {
      return temporary(request, signed, token.get(), wholeBody);
    }
    long revocation = tickets.latestRevocation();
    var found = identities.accessKey(signed.accessKeyId());
    if (found.isEmpty()) {
      failForUnknownKey(request, signed, wholeBody);
    }
    var key = found.orElseThrow(() -> new S3Exception(S3Error.InvalidAccessKeyId));
    var payload = signatures.verify(request, signed, key.secret(), wholeBody);
    identities.used(key, signed.service());
    return call(request, new Caller.Iam(key, signed.service(), revocation), payload);
  }

  private S3Call call(S3Request request, Caller.Iam caller, PayloadSigning payload) {
    request.facts().requester(caller.principal());
    admission.admit(caller.principal(), caller.service());
    return new S3Call(
        DoubledSlash.isSentByClient(request) ? DoubledSlash.removeFrom(request) : request,
        caller,
        payload);
  }

  private void failForUnknownKey(
      S3Request request, SignedRequest signed, Optional<byte[]> wholeBody) {
    try {
      signatures.verify(request, signed, NO_SECRET, wholeBody);
    } catch (S3Exception whatever) {
      throw new S3Exception(S3Error.InvalidAccessKeyId);
    }
  }
}
