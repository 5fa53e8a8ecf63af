package coffer.http;

import coffer.admin.AdminApi;
import coffer.audit.Audit;
import coffer.audit.AuditTrail;
import coffer.http.auth.Authentication;
import coffer.http.auth.SessionTickets;
import coffer.http.auth.admission.Admission;
import coffer.http.auth.sigv4.SigV4Verifier;
import coffer.http.declared.Declarer;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.iam.SignOnSettings;
import coffer.http.observe.audit.AuditRecords;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.iam.operation.IamService;
import coffer.kms.service.KmsService;
import coffer.leniency.Strictness;
import coffer.metrics.Metrics;
import coffer.store.identity.Identities;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The handler of all requests to a node without S3: health and metrics, KMS, IAM and STS. Whoever
 * asks for anything else learns that S3 is switched off.
 */
public final class KeyServiceGateway {
  private final AccountServices services;
  private final CountedResponses responses;
  private final Strictness strictness;
  private final Dependencies parts;

  /**
   * The components that the services use.
   *
   * @param region the region that signatures must name
   * @param ready whether this node can serve requests now
   * @param status the state of the cluster as JSON, without secrets
   * @param signOn empty without single sign-on
   */
  public record Dependencies(
      Identities identities,
      Admission admission,
      SessionTickets tickets,
      KmsService kms,
      IamService iam,
      Audit audit,
      AuditTrail trail,
      Metrics metrics,
      Clock clock,
      String region,
      BooleanSupplier ready,
      Supplier<CompletionStage<String>> status,
      Monitoring monitoring,
      Optional<SignOnSettings> signOn,
      Strictness strictness,
      AdminApi admin) {}

  public KeyServiceGateway(Dependencies parts) {
    this.parts = parts;
    strictness = parts.strictness();
    responses = new CountedResponses(parts.metrics());
    services =
        new AccountServices(
            parts,
            new Authentication(
                    parts.identities(),
                    parts.tickets(),
                    new SigV4Verifier(parts.region(), parts.clock()),
                    false)
                .with(parts.admission()),
            new AuditRecords(parts.audit(), parts.clock(), parts.region()),
            responses);
  }

  /** Applies declared keys with the operations of this gateway. */
  public Declarer declarer(Declarer.Host host) {
    return services.declarers(parts, host).ofKeys();
  }

  /** Handles a request; the stage never fails. */
  public CompletionStage<S3Response> handle(S3Request received) {
    var request = received.with(strictness);
    var redirect = AccountServices.redirectBrowser(request);
    var answer = redirect != null ? redirect : services.handle(request);
    return answer != null
        ? answer
        : responses.respond(
            "None",
            request,
            () ->
                CompletableFuture.failedFuture(
                    new S3Exception(
                        S3Error.NotImplemented,
                        "This server has no S3: it is a key service, with KMS, IAM and STS.")));
  }
}
