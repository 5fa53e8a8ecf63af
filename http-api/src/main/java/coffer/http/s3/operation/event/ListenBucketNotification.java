package coffer.http.s3.operation.event;

import coffer.http.auth.Authentication;
import coffer.http.auth.S3Call;
import coffer.http.s3.access.Access;
import coffer.http.s3.operation.S3Operation;
import coffer.http.wire.Query;
import coffer.http.wire.S3Response;
import coffer.store.bucket.Bucket;
import coffer.store.event.Entry;
import coffer.store.event.EventMessage;
import coffer.store.event.EventNames;
import coffer.store.event.EventType;
import coffer.store.event.NotificationRule.Selection;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * MinIO's ListenBucketNotification, for {@code mc watch}: an answer without end, with a line of
 * JSON for each event from now on.
 */
public final class ListenBucketNotification implements S3Operation {
  public static final String ACTION = "ListenBucketNotification";

  private static final ByteString PING = ByteString.fromString("{\"Records\":null}\n");
  private static final ByteString SPACE = ByteString.fromString(" ");
  private static final Duration SPACE_INTERVAL = Duration.ofMillis(500);

  /** Below the time after which the server closes an idle connection. */
  private static final int PING_SECONDS_MAX = 60;

  private static final int CHUNK_BYTES = 32 * 1024;

  /** What {@code mc watch} can ask for besides changes. It asks for reads unless told otherwise. */
  private static final List<String> NEVER_SENT =
      List.of(
          "s3:ObjectAccessed:",
          "s3:ObjectRestore:",
          "s3:ObjectTransition:",
          "s3:Scanner:",
          "s3:BucketCreated:",
          "s3:BucketRemoved:");

  private final Access access;
  private final Authentication authentication;
  private final Listeners listeners;

  public ListenBucketNotification(
      Access access, Authentication authentication, Listeners listeners) {
    this.access = access;
    this.authentication = authentication;
    this.listeners = listeners;
  }

  @Override
  public CompletionStage<S3Response> handle(S3Call call) {
    return access
        .authorize(call, "s3:" + ACTION, Access.Need.READ)
        .thenCompose(bucket -> listen(call, bucket));
  }

  private CompletionStage<S3Response> listen(S3Call call, Bucket bucket) {
    var query = call.request().query();
    var ping = query.first("ping").map(ListenBucketNotification::interval);
    var account = call.caller().principal().account();
    // Those who were told of the bucket would keep it in memory.
    var kept = call.with(_ -> {});
    return listeners
        .listen(new Listeners.Request(bucket, account, selection(query), now -> permits(kept, now)))
        .thenApply(
            entries ->
                new S3Response(
                    200,
                    Map.of(
                        "Content-Type", "text/event-stream",
                        "Cache-Control", "no-cache",
                        "X-Accel-Buffering", "no"),
                    new S3Response.Chunked(lines(entries, ping))));
  }

  private boolean permits(S3Call call, Bucket bucket) {
    return authentication
        .current(call, bucket.account())
        .filter(now -> access.permits(now, bucket, "", "s3:" + ACTION, Access.Need.READ))
        .isPresent();
  }

  /** The first keep-alive comes at once, and tells the client that no later event is missed. */
  private static Source<ByteString, NotUsed> lines(
      Source<Entry, NotUsed> entries, Optional<Duration> ping) {
    var alive = ping.isPresent() ? PING : SPACE;
    return entries
        .map(entry -> ByteString.fromString(EventMessage.listened(entry) + "\n"))
        .batchWeighted(CHUNK_BYTES, line -> (long) line.size(), line -> line, ByteString::concat)
        .prepend(Source.single(alive))
        .keepAlive(ping.orElse(SPACE_INTERVAL), () -> alive);
  }

  static Selection selection(Query query) {
    var types = EnumSet.noneOf(EventType.class);
    var names = values(query, "events");
    for (var name : names) {
      var selected = EventNames.inMinio(name);
      if (selected.isEmpty() && NEVER_SENT.stream().noneMatch(name::startsWith)) {
        throw NotificationRequest.unsupported(name);
      }
      types.addAll(selected);
    }
    if (types.isEmpty()) {
      throw NotificationRequest.invalid(
          "None of these events is ever sent: only changes of objects are.",
          "events",
          String.join(",", names));
    }
    return new Selection(types, affix(query, "prefix"), affix(query, "suffix"));
  }

  private static String affix(Query query, String name) {
    var values = values(query, name);
    if (values.size() > 1) {
      throw NotificationRequest.invalid(
          "Cannot specify more than one " + name + ".", name, values.get(1));
    }
    var value = values.isEmpty() ? "" : values.getFirst();
    NotificationRequest.requireNoWildcard(name, value);
    return value;
  }

  private static List<String> values(Query query, String name) {
    return query.parameters().stream()
        .filter(parameter -> parameter.name().equals(name))
        .map(Query.Parameter::value)
        .toList();
  }

  private static Duration interval(String seconds) {
    if (!seconds.matches("0*[1-9]\\d{0,8}")) {
      throw NotificationRequest.invalid(
          "ping must be a positive number of seconds.", "ping", seconds);
    }
    return Duration.ofSeconds(Math.min(Integer.parseInt(seconds), PING_SECONDS_MAX));
  }
}
