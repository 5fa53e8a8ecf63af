package coffer.http.s3.operation.event;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.operation.bucketconfig.ConfigurationKind;
import coffer.http.wire.S3Response;
import coffer.leniency.Leniency;
import coffer.store.bucket.Bucket;
import coffer.store.event.Event;
import coffer.store.event.EventDocuments;
import coffer.store.event.EventNames;
import coffer.store.event.EventType;
import coffer.store.event.NotificationConfiguration;
import coffer.store.event.NotificationRule;
import coffer.store.event.Queue;
import coffer.store.event.TargetAccess;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The {@code NotificationConfiguration} of a bucket. A PUT stores it only if each target admits the
 * bucket, which no header can skip.
 */
public final class NotificationKind implements ConfigurationKind {
  private static final String SKIP_TEST = "x-amz-skip-destination-validation";

  private final List<TargetAccess> kinds;
  private final Clock clock;

  public NotificationKind(List<TargetAccess> kinds, Clock clock) {
    this.kinds = List.copyOf(kinds);
    this.clock = clock;
  }

  @Override
  public S3Response get(Bucket bucket) {
    return S3Response.xml(
        200,
        bucket
            .document(EventDocuments.NOTIFICATION)
            .map(xml -> xml.getBytes(StandardCharsets.UTF_8))
            .orElseGet(() -> new NotificationConfiguration(List.of()).xml()));
  }

  @Override
  public Change put(S3Call call, Bucket bucket, byte[] body) {
    var configuration = NotificationRequest.read(body);
    var targets = new LinkedHashMap<String, TargetAccess>();
    for (var rule : configuration.rules()) {
      targets.put(rule.targetId().orElseThrow(), admitting(call, rule, bucket));
    }
    if (skipsTest(call)) {
      targets.clear();
    }
    var test = testEvent(call, bucket);
    var tested =
        CompletableFuture.allOf(
            targets.entrySet().stream()
                .map(target -> target.getValue().test(target.getKey(), test).toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new));
    var xml =
        Optional.of(configuration)
            .filter(asked -> !asked.rules().isEmpty())
            .map(asked -> new String(asked.xml(), StandardCharsets.UTF_8));
    return Change.async(
        now -> tested.thenApply(sent -> now.withDocument(EventDocuments.NOTIFICATION, xml)),
        S3Response.empty(200));
  }

  private TargetAccess admitting(S3Call call, NotificationRule rule, Bucket bucket) {
    if (rule.region().filter(region -> !region.equals(bucket.region())).isPresent()) {
      throw NotificationRequest.invalid(
          "The notification destination service region is not valid for the bucket location"
              + " constraint",
          "Queue",
          rule.arn());
    }
    var id = rule.targetId().orElseThrow();
    var kind =
        kinds.stream()
            .filter(known -> id.startsWith(known.kind() + "/"))
            .findFirst()
            .orElseThrow(() -> refused(rule, "This store has no such targets."));
    var refusal = kind.refusal(id, bucket, call.request().strictness());
    if (refusal.isPresent()) {
      throw refused(rule, refusal.get());
    }
    for (var event : rule.events()) {
      if (kind.kind().equals(Queue.KIND) && EventNames.isBeyondAws(event)) {
        call.require(
            Leniency.EVENT_NAMES_BEYOND_AWS,
            S3Error.InvalidArgument,
            "The event is not supported for notifications: " + event + ".");
      }
    }
    return kind;
  }

  /** Most clients show only the message, so it repeats AWS's arguments. */
  private static S3Exception refused(NotificationRule rule, String why) {
    return new S3Exception(
        S3Error.InvalidArgument,
        "Unable to validate the following destination configurations: " + rule.arn() + ". " + why,
        Map.of("ArgumentName1", rule.arn(), "ArgumentValue1", why));
  }

  private static boolean skipsTest(S3Call call) {
    return call.request().headers().first(SKIP_TEST).filter("true"::equalsIgnoreCase).isPresent();
  }

  private Event testEvent(S3Call call, Bucket bucket) {
    return new Event(
        EventType.TEST,
        clock.instant(),
        Event.Source.of(bucket),
        "",
        "",
        Optional.empty(),
        Optional.empty(),
        call.origin("PutBucketNotificationConfiguration"));
  }
}
