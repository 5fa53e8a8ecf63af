package coffer.http;

import coffer.http.admin.AdminEndpoint;
import coffer.http.auth.Authentication;
import coffer.http.console.Console;
import coffer.http.console.ConsoleRedirect;
import coffer.http.declared.Declarer;
import coffer.http.declared.Declarers;
import coffer.http.error.S3Errors;
import coffer.http.iam.QueryEndpoint;
import coffer.http.iam.SignOnEndpoint;
import coffer.http.iam.SignOnSettings;
import coffer.http.iam.StsAnswer;
import coffer.http.iam.StsException;
import coffer.http.iam.StsForm;
import coffer.http.iam.StsOperations;
import coffer.http.kms.KmsEndpoint;
import coffer.http.observe.audit.AuditRecords;
import coffer.http.observe.trail.TrailEndpoint;
import coffer.http.wire.Addressing;
import coffer.http.wire.OtherApi;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.iam.IamException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The handler of requests that are not for S3: health and metrics, the console, KMS, IAM, STS and
 * CloudTrail.
 */
final class AccountServices {
  private final CountedResponses responses;
  private final HealthEndpoint health;
  private final AdminEndpoint admin;
  private final KmsEndpoint kms;
  private final TrailEndpoint trail;
  private final QueryEndpoint query;
  private final Optional<SignOnEndpoint> signOn;
  private final String provider;
  private final String region;

  /** Created at the first request for it, as a start need not load its classes. */
  private @Nullable Console console;

  AccountServices(
      KeyServiceGateway.Dependencies parts,
      Authentication authentication,
      AuditRecords audit,
      CountedResponses responses) {
    this.responses = responses;
    region = parts.region();
    admin = new AdminEndpoint(authentication, parts.admin(), parts.clock(), parts.region());
    health =
        new HealthEndpoint(
            parts.metrics(), parts.ready(), parts.status(), parts.monitoring(), admin);
    kms = new KmsEndpoint(authentication, parts.kms());
    trail = new TrailEndpoint(authentication, parts.trail(), audit, parts.clock(), parts.region());
    var sts =
        new StsOperations(
            parts.iam(),
            parts.tickets().temporary(),
            parts.clock(),
            parts.region(),
            parts.identities(),
            parts.signOn());
    query = new QueryEndpoint(authentication, parts.iam(), sts, audit);
    signOn = parts.signOn().map(given -> new SignOnEndpoint(given, sts, audit, parts.clock()));
    provider = parts.signOn().map(SignOnSettings::name).orElse("");
  }

  Declarers declarers(KeyServiceGateway.Dependencies parts, Declarer.Host host) {
    return new Declarers(host, kms, parts.iam().directory().binding(), parts.strictness());
  }

  /** Handles a request; returns null if it is for S3. */
  @Nullable CompletionStage<S3Response> handle(S3Request request) {
    if (Addressing.isOfNode(request)) {
      if (request.rawPath().startsWith("/-/console")) {
        request.facts().operation(OtherApi.CONSOLE.label());
        return console().handle(request);
      }
      if (request.rawPath().startsWith("/-/admin/")) {
        return responses.respond(
            OtherApi.ADMIN.label(),
            request,
            () -> admin.handle(request),
            of -> AdminEndpoint.refusal(request, of));
      }
      if (request.rawPath().startsWith(SignOnEndpoint.PATH)) {
        return responses.respond(
            OtherApi.STS.label(),
            request,
            () -> signOn.orElseThrow(SignOnEndpoint::absent).handle(request),
            of -> stsRefusal(request, of));
      }
    }
    if (Addressing.isOfNode(request) || MinioPaths.isProbe(request)) {
      request.facts().operation(OtherApi.HEALTH.label());
      return health.handle(request);
    }
    var target = request.headers().first("x-amz-target");
    boolean service = request.bucket().isEmpty() && request.method().equals("POST");
    if (service && target.filter(TrailEndpoint::isTarget).isPresent()) {
      return responses.respond(
          OtherApi.CLOUDTRAIL.label(),
          request,
          () -> trail.handle(request, target.get()),
          TrailEndpoint::refusal);
    }
    if (service && target.isPresent()) {
      return responses.respond(
          OtherApi.KMS.label(),
          request,
          () -> kms.handle(request, target.get()),
          KmsEndpoint::refusal);
    }
    if (service || request.bucket().isEmpty() && StsForm.isIn(request)) {
      return responses.respond(
          QueryEndpoint.service(request),
          request,
          () -> query.handle(request),
          of -> stsRefusal(request, of));
    }
    return null;
  }

  /** Sends a browser that opens the root to the console; returns null for any other request. */
  static @Nullable CompletionStage<S3Response> redirectBrowser(S3Request request) {
    if (!ConsoleRedirect.appliesTo(request)) {
      return null;
    }
    request.facts().operation(OtherApi.CONSOLE.label());
    return CompletableFuture.completedFuture(ConsoleRedirect.response());
  }

  /** Two first requests may each create one; the files are the same. */
  private Console console() {
    var known = console;
    if (known == null) {
      known = new Console(region, provider);
      console = known;
    }
    return known;
  }

  static S3Response stsRefusal(S3Request request, Throwable failure) {
    var answer = new StsAnswer(request);
    return switch (failure) {
      case StsException refused -> answer.refusal(refused);
      case IamException refused -> answer.refusal(refused);
      default -> answer.refusal(S3Errors.forClient(failure));
    };
  }
}
