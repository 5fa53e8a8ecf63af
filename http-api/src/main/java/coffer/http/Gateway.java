package coffer.http;

import coffer.audit.Audit;
import coffer.http.admin.S3Delegation;
import coffer.http.auth.Authentication;
import coffer.http.auth.S3Call;
import coffer.http.auth.admission.DocumentPace;
import coffer.http.auth.sigv4.SigV4Verifier;
import coffer.http.batch.JobGateway;
import coffer.http.console.ConsoleOrigin;
import coffer.http.control.ControlEndpoint;
import coffer.http.control.ControlOperations;
import coffer.http.declared.Declarer;
import coffer.http.error.S3Errors;
import coffer.http.error.S3Exception;
import coffer.http.iam.ServiceRoles;
import coffer.http.observe.audit.AuditRecords;
import coffer.http.s3.access.Access;
import coffer.http.s3.access.Permissions;
import coffer.http.s3.access.RequestPayment;
import coffer.http.s3.accesspoint.AccessPoints;
import coffer.http.s3.accesspoint.FileSystemBuckets;
import coffer.http.s3.acl.RequestedAcl;
import coffer.http.s3.encryption.EncryptionDecider;
import coffer.http.s3.operation.EarlyHeaders;
import coffer.http.s3.operation.bucket.NewBucketDefaults;
import coffer.http.s3.operation.event.Notifications;
import coffer.http.s3.operation.object.ExistingObjects;
import coffer.http.s3.operation.replication.RoleReplicas;
import coffer.http.s3.operation.replication.SourcePolicies;
import coffer.http.s3.routing.FileSystemRoutes;
import coffer.http.s3.routing.Route;
import coffer.http.s3.routing.Router;
import coffer.http.s3.routing.S3Environment;
import coffer.http.s3.routing.S3Operations;
import coffer.http.s3.website.ErrorPage;
import coffer.http.s3.website.WebsitePage;
import coffer.http.s3.website.Websites;
import coffer.http.server.load.LoadControl;
import coffer.http.sqs.SqsEndpoint;
import coffer.http.wire.Headers;
import coffer.http.wire.OtherApi;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.kms.key.KmsCallListener;
import coffer.kms.service.S3Keys;
import coffer.leniency.Leniency;
import coffer.leniency.Strictness;
import coffer.metrics.Metrics;
import coffer.policy.Principal;
import coffer.stage.Span;
import coffer.stage.Step;
import coffer.store.accesspoint.FileSystems;
import coffer.store.acl.ObjectOwnership;
import coffer.store.bucket.Buckets;
import coffer.store.bucket.RegionAliases;
import coffer.store.event.Site;
import coffer.store.event.Targets;
import coffer.store.event.queue.Queues;
import coffer.store.job.Jobs;
import coffer.store.object.Objects;
import coffer.store.object.Uploads;
import coffer.store.replication.LocalReplicas;
import coffer.store.replication.Replications;
import coffer.store.replication.SourceAccess;
import coffer.store.session.Sessions;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The handler of all requests on an S3 port: health and metrics, KMS, IAM, STS, SQS and S3.
 * Requests are authenticated, routed, handled, counted and, depending on the operation, audited.
 * Every failure becomes an error response; only internal errors have status 5xx and are logged.
 */
public final class Gateway {
  private static final String NO_OPERATION = "None";

  private final Dependencies dependencies;
  private final Authentication authentication;
  private final AdmittedCalls admitted;
  private final S3Environment environment;
  private final Router router;
  private final FileSystemRoutes files;
  private final CrossOrigin crossOrigin;
  private final ConsoleOrigin console;
  private final Websites websites;
  private final ControlEndpoint control;
  private final SqsEndpoint sqs;
  private final AccountServices services;
  private final CountedResponses responses;
  private final AuditedOperations operations;
  private final LongRunningResponses longRunningResponses = new LongRunningResponses();

  /**
   * The components that a gateway uses.
   *
   * @param services what a node without S3 has too
   * @param settings the operator's settings
   * @param points the access points of buckets and file systems
   * @param fileSystems the directories of this node that access points can serve
   */
  public record Dependencies(
      KeyServiceGateway.Dependencies services,
      Buckets buckets,
      Sessions sessions,
      Objects objects,
      Uploads uploads,
      Targets<Site> sites,
      Replications replications,
      S3Keys keys,
      SecureRandom random,
      Settings settings,
      Notifications notifications,
      Queues queues,
      AccessPoints points,
      Optional<FileSystems> fileSystems,
      LoadControl load,
      Jobs jobs) {}

  /**
   * The operator's settings.
   *
   * @param zones the zones in which directory buckets can currently be created; empty for any
   * @param strictSessions whether CreateSession fails for missing buckets, as documented by AWS.
   *     SDKs then cannot create directory buckets, because they open a session first
   * @param newBucketsUnblocked whether new buckets are created without a public access block
   * @param newBucketOwnership the Object Ownership of buckets whose creator chooses none
   * @param domains the domain names of this server, in lower case
   * @param kmsRequiresSigV4 whether objects under SSE-KMS and DSSE-KMS are read and written only by
   *     requests with Signature Version 4, as on AWS
   * @param kmsPartsRequireDecrypt whether the parts of such objects take {@code kms:Decrypt}, as on
   *     AWS
   * @param regionAliases other regions that S3 requests may name
   */
  public record Settings(
      Supplier<Set<String>> zones,
      boolean strictSessions,
      boolean newBucketsUnblocked,
      ObjectOwnership newBucketOwnership,
      List<String> domains,
      boolean kmsRequiresSigV4,
      boolean kmsPartsRequireDecrypt,
      RegionAliases regionAliases) {}

  public Gateway(Dependencies parts) {
    this.dependencies = parts;
    var shared = parts.services();
    var region = shared.region();
    var verifier = new SigV4Verifier(region, parts.settings().regionAliases(), shared.clock());
    this.authentication =
        new Authentication(
                shared.identities(),
                shared.tickets(),
                verifier,
                parts.settings().kmsRequiresSigV4())
            .with(shared.admission());
    this.admitted =
        new AdmittedCalls(shared.admission(), parts.buckets(), DocumentPace.ofHeap(), parts.load());

    this.environment =
        environment(parts, verifier, parts.buckets(), parts.objects(), parts.uploads());
    this.files =
        new FileSystemRoutes(
            parts.points(),
            parts.fileSystems(),
            served ->
                environment(
                    parts,
                    verifier,
                    new FileSystemBuckets(parts.points()),
                    served.objects(),
                    served.uploads()));
    this.crossOrigin = new CrossOrigin(parts.buckets());
    this.console = new ConsoleOrigin(parts.settings().domains());
    this.router = new Router(S3Operations.of(environment));
    this.websites =
        new Websites(
            parts.buckets(),
            parts.settings().domains(),
            region,
            call ->
                admitted.handle(
                    authentication.withoutVersion4(call),
                    router.route(call.request(), "s3").handler()::handle));
    var audit = new AuditRecords(shared.audit(), shared.clock(), region);
    this.responses = new CountedResponses(shared.metrics());
    this.services = new AccountServices(shared, authentication, audit, responses);
    this.operations = new AuditedOperations(parts.buckets(), audit);
    this.sqs = new SqsEndpoint(authentication, audit, parts.queues(), region, shared.clock());
    var controlled =
        new ArrayList<>(
            ControlOperations.of(
                parts.points(),
                parts.buckets(),
                environment.access(),
                parts.fileSystems(),
                region,
                shared.clock(),
                parts.random()));
    controlled.addAll(
        ControlOperations.ofJobs(
            parts.jobs(), environment.access(), environment.roles(), region, shared.clock()));
    this.control = new ControlEndpoint(authentication, audit, controlled);
  }

  private S3Environment environment(
      Dependencies parts,
      SigV4Verifier verifier,
      Buckets buckets,
      Objects objects,
      Uploads uploads) {
    var settings = parts.settings();
    var shared = parts.services();
    var access =
        new Access(
            buckets,
            new Permissions(),
            new ExistingObjects(objects),
            parts.keys(),
            shared.region(),
            shared.clock(),
            parts.points());
    return new S3Environment(
        buckets,
        objects,
        uploads,
        parts.sites(),
        parts.replications(),
        new ServiceRoles(shared.iam(), shared.identities(), shared.clock(), shared.region()),
        access,
        new EncryptionDecider(parts.keys(), parts.settings().kmsPartsRequireDecrypt()),
        authentication,
        verifier,
        shared.tickets(),
        parts.sessions(),
        shared.identities(),
        settings.strictSessions(),
        new NewBucketDefaults(
            shared.region(),
            settings.regionAliases(),
            settings.zones(),
            settings.newBucketsUnblocked(),
            settings.newBucketOwnership()),
        shared.clock(),
        parts.random(),
        parts.notifications(),
        parts.points());
  }

  /** The policies of requests, as they apply to what replication reads. */
  public SourceAccess sourceAccess() {
    return new SourcePolicies(
        environment.access(),
        environment.roles(),
        dependencies.services().admission(),
        environment.clock());
  }

  public LocalReplicas localReplicas() {
    return new RoleReplicas(
        environment.access(),
        dependencies.services().admission(),
        environment.encryption(),
        environment.objects(),
        environment.uploads(),
        environment.clock());
  }

  /** Adds the operations that S3 carries out to the admin API. */
  public void serveAdminApi() {
    new S3Delegation(
            dependencies.services().admin(),
            dependencies.buckets(),
            (call, service) -> router.route(call.request(), service).handle(call))
        .addOperations();
  }

  /** The operations and policies, as batch jobs use them. */
  public JobGateway forJobs() {
    var shared = dependencies.services();
    return new JobGateway(
        call -> handleForJob(router.route(call.request(), "s3"), call),
        handler -> call -> handleForJob(S3Operations.reencryption(handler), call),
        environment.access(),
        environment.roles(),
        environment.encryption(),
        shared.admission(),
        environment.buckets(),
        environment.objects(),
        shared.region(),
        shared.strictness());
  }

  /** Applies declared keys, queues and buckets with the operations of this gateway. */
  public Declarer declarer(Declarer.Host host) {
    var shared = dependencies.services();
    return services
        .declarers(shared, host)
        .ofAll(sqs, forJobs().operations(), dependencies.buckets(), shared.region());
  }

  private CompletionStage<S3Response> handleForJob(Route route, S3Call call) {
    return admitted.withinLimits(call, paced -> operations.handle(route, paced));
  }

  /** Creates the listener for KMS calls, which updates the metrics and the audit log. */
  public static KmsCallListener kmsCallListener(
      Metrics metrics, Audit audit, Clock clock, String region) {
    var records = new AuditRecords(audit, clock, region);
    return call -> {
      metrics.onCall(call);
      records.onCall(call);
    };
  }

  public void register(Metrics metrics) {
    admitted.register(metrics);
  }

  /** Handles a request; the stage never fails. */
  public CompletionStage<S3Response> handle(S3Request received) {
    var request = received.with(dependencies.services().strictness());
    if (SqsEndpoint.isIn(request)) {
      return responses.respond(
          OtherApi.SQS.label(),
          request,
          () -> sqs.handle(request),
          of -> SqsEndpoint.refusal(request, of));
    }
    if (MinioPaths.isAdminCall(request)) {
      return responses.respond(
          NO_OPERATION,
          request,
          () -> CompletableFuture.failedFuture(MinioPaths.adminRefusal(request)));
    }
    if (MinioPaths.isProbe(request)) {
      return MinioPaths.probe(
          dependencies.buckets(), () -> forBuckets(request), () -> forServices(request));
    }
    return ConsoleOrigin.isPage(request) ? consolePage(request) : forServices(request);
  }

  private CompletionStage<S3Response> consolePage(S3Request request) {
    return websites
        .hasCustomHost(request)
        .thenCompose(
            taken ->
                taken
                    ? CompletableFuture.completedStage(ConsoleOrigin.takenByWebsite())
                    : forServices(request));
  }

  private CompletionStage<S3Response> forServices(S3Request request) {
    var answer = services.handle(request);
    return answer != null ? answer : forBuckets(request);
  }

  private CompletionStage<S3Response> forBuckets(S3Request request) {
    if (ControlEndpoint.isIn(request)) {
      return control(request);
    }
    return websites.answer(dependencies.points().resolve(request), this::website, this::s3);
  }

  private CompletionStage<S3Response> control(S3Request request) {
    CountedResponses.ErrorMapper refusals =
        failure -> {
          var refused = S3Errors.forClient(failure);
          request.facts().error(refused.error().code());
          return ControlEndpoint.refusal(refused, request);
        };
    ControlEndpoint.Found found;
    try {
      found = control.find(request);
    } catch (S3Exception refused) {
      return responses.respond(
          NO_OPERATION, request, () -> CompletableFuture.failedFuture(refused), refusals);
    }
    return responses.respond(
        found.operation().name(), request, () -> control.handle(found, request), refusals);
  }

  private CompletionStage<S3Response> website(S3Request request, WebsitePage page) {
    request.connection().admit(Principal.ANONYMOUS);
    return crossOrigin.withCorsHeaders(
        request,
        responses.respond(
            "Website",
            request,
            page::open,
            failure -> websiteRefusal(request, S3Errors.forClient(failure))));
  }

  private static S3Response websiteRefusal(S3Request request, S3Exception refused) {
    request.facts().error(refused.error().code());
    return ErrorPage.of(refused, request);
  }

  private CompletionStage<S3Response> s3(S3Request request) {
    var redirect = AccountServices.redirectBrowser(request);
    if (redirect != null) {
      return redirect;
    }
    if (request.key().filter(key -> key.indexOf(0) >= 0).isPresent()
        && !request.strictness().allows(Leniency.NUL_IN_KEY)) {
      // AWS refuses it before S3 sees it, and so without an error document.
      var refusal =
          S3Response.empty(400)
              .with("x-amz-error-message", Strictness.refusal("The key has a NUL character."));
      return responses.respond(
          NO_OPERATION, request, () -> CompletableFuture.completedStage(refusal));
    }
    return request.method().equals("OPTIONS")
        ? responses.respond("Preflight", request, () -> crossOrigin.preflight(request))
        : crossOrigin.withCorsHeaders(
            request, routed(request).thenApply(answer -> console.guarded(request, answer)));
  }

  private CompletionStage<S3Response> routed(S3Request request) {
    S3Call call;
    Route route;
    try {
      var signature = Span.begin(Step.AUTH);
      call = withoutEmptyAcl(authenticate(request));
      signature.end();
      dependencies.load().admit(request, call.caller().principal());
      var service = call.service();
      route = files.find(call.request()).orElseGet(() -> router.route(call.request(), service));
    } catch (RuntimeException failure) {
      return responses.respond(
          NO_OPERATION, request, () -> CompletableFuture.failedFuture(failure));
    }
    if (!route.handler().isLongRunning()) {
      return respond(route, request, call);
    }
    var early = new EarlyHeaders();
    return longRunningResponses.keepAlive(
        request, respond(route.offering(early), request, call), early);
  }

  private S3Call authenticate(S3Request request) {
    try {
      return authentication.authenticate(request);
    } catch (S3Exception refused) {
      authentication
          .wrongSignature(request, refused)
          .ifPresent(claim -> recordWrongSignature(request, claim));
      throw refused;
    }
  }

  private void recordWrongSignature(S3Request request, Authentication.Claim claim) {
    Route route;
    try {
      route = router.route(request, claim.service());
    } catch (RuntimeException noOperation) {
      // It would have had no record with a right signature either.
      return;
    }
    operations.audit().recordWrongSignature(route, request, claim);
  }

  private CompletionStage<S3Response> respond(Route route, S3Request request, S3Call call) {
    return responses.respond(
        route.operation(),
        request,
        () ->
            admitted.handle(
                call,
                paced -> RequestPayment.mark(paced, marked -> operations.handle(route, marked))));
  }

  /**
   * Some clients send {@code x-amz-acl} without a value for no ACL. Policies do not see it either.
   */
  private static S3Call withoutEmptyAcl(S3Call call) {
    var headers = call.request().headers();
    if (!headers.has(RequestedAcl.CANNED)
        || !headers.all(RequestedAcl.CANNED).stream().allMatch(String::isBlank)) {
      return call;
    }
    var others = new LinkedHashMap<>(headers.values());
    others.remove(RequestedAcl.CANNED);
    return call.with(call.request().with(new Headers(others)));
  }
}
