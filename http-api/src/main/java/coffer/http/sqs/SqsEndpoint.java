package coffer.http.sqs;

import coffer.http.auth.Authentication;
import coffer.http.auth.Caller;
import coffer.http.error.S3Errors;
import coffer.http.iam.StsError;
import coffer.http.observe.audit.AuditRecords;
import coffer.http.observe.audit.AuditRecords.ErrorDetails;
import coffer.http.wire.S3Request;
import coffer.http.wire.S3Response;
import coffer.iam.operation.Fields;
import coffer.store.event.Queue;
import coffer.store.event.queue.Queues;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * The HTTP endpoint of SQS. Each call runs on a virtual thread, where it may wait; the limit of
 * connections bounds their number.
 */
public final class SqsEndpoint {
  private static final Set<String> SERVICES = Set.of("sqs");
  private static final String SCOPE = "/sqs/aws4_request";
  private static final String REQUEST_ID = "x-amzn-RequestId";
  private static final Executor THREADS = task -> Thread.ofVirtual().name("coffer-sqs").start(task);

  /** The audit log has these calls, and of all others those that were denied. */
  private static final Set<String> AUDITED =
      Set.of(
          "CreateQueue",
          "DeleteQueue",
          "PurgeQueue",
          "SetQueueAttributes",
          "TagQueue",
          "UntagQueue");

  private final Authentication authentication;
  private final AuditRecords audit;
  private final String region;
  private final InstantSource clock;
  private final QueueCalls queues;
  private final MessageCalls messages;

  public SqsEndpoint(
      Authentication authentication,
      AuditRecords audit,
      Queues queues,
      String region,
      InstantSource clock) {
    this.authentication = authentication;
    this.audit = audit;
    this.region = region;
    this.clock = clock;
    this.queues = new QueueCalls(queues, region);
    this.messages = new MessageCalls(queues);
  }

  /**
   * Whether a request is for SQS. A form may be posted to the URL of its queue, which looks like
   * that of an object: only the signature tells.
   */
  public static boolean isIn(S3Request request) {
    if (!request.method().equals("POST") && !request.query().has("Action")) {
      return false;
    }
    var headers = request.headers();
    return headers.first(JsonProtocol.TARGET).orElse("").startsWith(JsonProtocol.TARGET_PREFIX)
        || headers.first("authorization").orElse("").contains(SCOPE)
        || request.query().first("X-Amz-Credential").orElse("").endsWith(SCOPE);
  }

  /** Handles a request; {@link #refusal} has the response to a failure. */
  public CompletionStage<S3Response> handle(S3Request request) {
    return authentication
        .readBody(request, SERVICES)
        .thenCompose(
            body -> {
              var caller = authentication.authenticate(request, SERVICES, body).caller();
              request.connection().admit(caller.principal());
              return CompletableFuture.supplyAsync(() -> answer(request, caller, body), THREADS);
            });
  }

  /** The attributes of a queue that a client can change, with their values. */
  public Map<String, String> settableAttributes(Queue queue) {
    return queues.settableAttributes(queue);
  }

  /** Handles an authenticated request. Blocks. */
  public S3Response answer(S3Request request, Caller caller, byte[] body) {
    var protocol = Protocol.of(request);
    var asked = protocol.read(body);
    var operation = operation(asked.operation());
    var call =
        new SqsCall(
            asked.operation(),
            asked.parameters(),
            caller.principal(),
            request,
            region,
            clock.instant(),
            authentication.admission());
    Fields result;
    try {
      result = operation.apply(call);
    } catch (RuntimeException failure) {
      var refused = Refusal.of(failure, request);
      record(call, caller, Optional.of(refused.error()));
      return refused.response(request);
    }
    record(call, caller, Optional.empty());
    return protocol.answer(call.operation(), result).with(REQUEST_ID, request.requestId());
  }

  private Function<SqsCall, Fields> operation(String name) {
    return switch (name) {
      case "CreateQueue" -> queues::create;
      case "DeleteQueue" -> queues::delete;
      case "GetQueueUrl" -> queues::url;
      case "ListQueues" -> queues::list;
      case "GetQueueAttributes" -> queues::attributes;
      case "SetQueueAttributes" -> queues::setAttributes;
      case "ListQueueTags" -> queues::tags;
      case "TagQueue" -> queues::tag;
      case "UntagQueue" -> queues::untag;
      case "ReceiveMessage" -> messages::receive;
      case "DeleteMessage" -> messages::delete;
      case "DeleteMessageBatch" -> messages::deleteBatch;
      case "ChangeMessageVisibility" -> messages::changeVisibility;
      case "ChangeMessageVisibilityBatch" -> messages::changeVisibilityBatch;
      case "PurgeQueue" -> messages::purge;
      case "SendMessage", "SendMessageBatch" ->
          throw unsupported(name, "these queues carry only the events of buckets");
      case "AddPermission", "RemovePermission" ->
          throw unsupported(name, "set the attribute Policy instead");
      case "ListDeadLetterSourceQueues",
          "StartMessageMoveTask",
          "CancelMessageMoveTask",
          "ListMessageMoveTasks" ->
          throw unsupported(name, "there are no dead-letter queues");
      default ->
          throw new SqsException(
              SqsError.InvalidAction,
              "The action %s is not valid for this endpoint.".formatted(SqsException.shown(name)));
    };
  }

  private static SqsException unsupported(String name, String why) {
    return new SqsException(
        SqsError.UnsupportedOperation, name + " is not supported: " + why + ".");
  }

  private void record(SqsCall call, Caller caller, Optional<StsError> error) {
    boolean denied =
        error.filter(of -> of.code().equals(SqsError.AccessDeniedException.code())).isPresent();
    if (denied || AUDITED.contains(call.operation())) {
      audit.recordServiceCall(
          new AuditRecords.ServiceCall(
              "sqs.amazonaws.com", call.operation(), caller, call.request()),
          call.parameters().audited(),
          Optional.empty(),
          error.map(of -> new ErrorDetails(of.code(), of.message())));
    }
  }

  /** The response to any failure, in the request's protocol. */
  public static S3Response refusal(S3Request request, Throwable failure) {
    return Refusal.of(failure, request).response(request);
  }

  /**
   * @param type the error's name in the JSON protocol
   */
  private record Refusal(String type, StsError error) {
    static Refusal of(Throwable failure, S3Request request) {
      if (S3Errors.cause(failure) instanceof SqsException refused) {
        var error = refused.error();
        return new Refusal(
            error.name(), new StsError(error.status(), error.code(), refused.sentence()));
      }
      var common = StsError.of(S3Errors.forClient(failure), request);
      return new Refusal(common.code(), common);
    }

    S3Response response(S3Request request) {
      request.facts().error(error.code());
      return Protocol.of(request).refusal(type, error).with(REQUEST_ID, request.requestId());
    }
  }
}
