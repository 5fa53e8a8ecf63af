package coffer.lab.fault;

import coffer.lab.gateway.Effect;
import coffer.lab.gateway.RequestFilter;
import coffer.lab.gateway.Service;
import coffer.lab.gateway.ServiceError;
import coffer.lab.gateway.TrafficRule;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;

/** The text forms of faults between applications and S3. */
final class ClientFaultForms {
  private static final String CREATE_SESSION = "CreateSession";
  private static final String FILTER = "SHARE [FILTER]";

  static final List<FaultForm> ALL =
      List.of(
          new FaultForm(
              "client-latency",
              "ZONE TIME [JITTER]",
              "requests to the zone are delayed by TIME",
              ClientFaultForms::latency),
          new FaultForm(
              "client-bandwidth",
              "ZONE RATE",
              "all requests to the zone share a bandwidth of RATE",
              words -> {
                var zone = words.zone();
                var rate = words.rate();
                return zoned(
                    "client-bandwidth " + zone + " " + rate,
                    zone,
                    new Effect.Bandwidth(rate.bytesPerSecond()));
              }),
          new FaultForm(
              "client-loss",
              "ZONE SHARE",
              "packets between clients and the zone are lost and retransmitted",
              words -> {
                var zone = words.zone();
                var share = words.share();
                return zoned(
                    "client-loss " + zone + " " + share,
                    zone,
                    new Effect.Loss(share.probability()));
              }),
          new FaultForm(
              "client-cut-off",
              "ZONE",
              "clients cannot reach the zone, but other nodes can",
              words -> {
                var zone = words.zone();
                return zoned("client-cut-off " + zone, zone, Effect.NoAnswer.LASTING);
              }),
          shared(
              "reset-before-answer",
              "requests are executed, but the connection is reset before the response",
              new Effect.ResetBeforeAnswer()),
          shared(
              "reset-in-body",
              "the connection is reset in the middle of an upload or download",
              new Effect.ResetInBody()),
          shared("slow-down", "S3 returns 503 SlowDown", new Effect.Answer(ServiceError.SLOW_DOWN)),
          shared(
              "internal-error",
              "S3 returns 500 InternalError",
              new Effect.Answer(ServiceError.INTERNAL_ERROR)),
          shared(
              "conflict",
              "conditional writes get 409 ConditionalRequestConflict",
              new Effect.Answer(ServiceError.CONFLICT)),
          shared(
              "error-in-200",
              "copies and CompleteMultipartUpload get 200, with InternalError in the body",
              new Effect.Answer(ServiceError.LATE_INTERNAL_ERROR)),
          throttled("kms-throttled", "calls of KMS get 400 ThrottlingException", Service.KMS),
          throttled("sts-throttled", "calls of STS get 400 Throttling", Service.STS),
          shared("no-answer", "S3 does not respond, so clients time out", Effect.NoAnswer.LASTING),
          new FaultForm(
              "session-refused",
              "ZONE",
              "CreateSession returns 503, so clients get no new sessions for directory buckets",
              words -> {
                var zone = words.zone();
                var filter = RequestFilter.ofOperation(CREATE_SESSION).inZone(filtered(zone));
                return new Fault.OfRequests(
                    "session-refused " + zone,
                    TrafficRule.always(
                        filter, new Effect.Answer(ServiceError.SERVICE_UNAVAILABLE)));
              }),
          new FaultForm(
              "session-ends",
              "ZONE TIME",
              "sessions of directory buckets expire after TIME, with AccessDenied",
              words -> {
                var zone = words.zone();
                var after = words.delay();
                return zoned(
                    "session-ends " + zone + " " + TimeText.of(after),
                    zone,
                    new Effect.SessionsEnd(after));
              }));

  private ClientFaultForms() {}

  private static Fault latency(FaultWords words) {
    var zone = words.zone();
    var delay = words.delay();
    var jitter = words.more() ? words.delay() : Duration.ZERO;
    var varies = jitter.isZero() ? "" : " " + TimeText.of(jitter);
    return zoned(
        "client-latency " + zone + " " + TimeText.of(delay) + varies,
        zone,
        new Effect.Latency(delay, jitter));
  }

  private static Fault zoned(String text, ZoneName zone, Effect effect) {
    return new Fault.OfRequests(
        text, TrafficRule.always(RequestFilter.ofZone(filtered(zone)), effect));
  }

  private static String filtered(ZoneName zone) {
    return zone.equals(ZoneName.ALL) ? "" : zone.name();
  }

  private static FaultForm throttled(String word, String summary, Service service) {
    var effect = new Effect.Throttled(service);
    return new FaultForm(
        word,
        "SHARE",
        summary,
        words -> {
          var portion = Portion.read(words);
          return portion.of(word + " " + portion, RequestFilter.ALL, effect);
        });
  }

  private static FaultForm shared(String word, String summary, Effect effect) {
    return new FaultForm(
        word,
        FILTER,
        summary,
        words -> {
          var portion = Portion.read(words);
          var text = new StringBuilder(word).append(' ').append(portion);
          var filter = filter(words, text);
          if (effect instanceof Effect.Answer answer) {
            requirePossible(word, answer.error(), filter.operation());
          }
          return portion.of(text.toString(), filter, effect);
        });
  }

  private static void requirePossible(String word, ServiceError error, String operation) {
    var possible = error.operations();
    if (!operation.isEmpty() && !possible.isEmpty() && !possible.contains(operation)) {
      throw new IllegalArgumentException(
          word + " cannot affect " + operation + ", only " + error.requests());
    }
  }

  /** Refuses the spellings of other tools, which would match no request. */
  private static String place(String word) {
    if (word.startsWith("s3://") || word.startsWith("arn:") || word.endsWith("*")) {
      throw new IllegalArgumentException(
          "in needs a bucket or BUCKET/PREFIX, without a scheme or *, not " + word);
    }
    return word;
  }

  /** Reads a filter, and appends it in the order of its parts. */
  private static RequestFilter filter(FaultWords words, StringBuilder text) {
    var filter = RequestFilter.ALL;
    var parts = new HashSet<String>();
    while (words.more()) {
      var part = words.word("");
      if (!parts.add(part)) {
        throw new IllegalArgumentException(part + " is given twice: inject a fault for each");
      }
      filter =
          switch (part) {
            case "of" -> filter.of(Operations.known(words.word("an operation")));
            case "in" -> filter.in(place(words.word("a bucket")));
            case "at" -> filter.inZone(filtered(words.zone()));
            default ->
                throw new IllegalArgumentException(
                    "unknown word " + part + Suggestion.of(part, List.of("of", "in", "at")));
          };
    }
    text.append(filter.operation().isEmpty() ? "" : " of " + filter.operation());
    text.append(filter.bucket().isEmpty() ? "" : " in " + filter.place());
    text.append(filter.zone().isEmpty() ? "" : " at " + filter.zone());
    return filter;
  }
}
