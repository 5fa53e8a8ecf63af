package coffer.http.event.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import coffer.outbound.Call;
import coffer.outbound.OutboundClient;
import coffer.outbound.TargetNetwork;
import coffer.store.event.Entry;
import coffer.store.event.EventMessage;
import coffer.store.event.TargetSecrets;
import coffer.store.event.Webhook;
import coffer.trust.Authorities;
import java.net.ConnectException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpResponse;
import org.jspecify.annotations.Nullable;

/** The requests to one webhook, over connections that it shares with no other. For one thread. */
final class WebhookClient implements AutoCloseable {
  /** A longer answer costs its connection. */
  private static final int ANSWER_BYTES_MAX = 64 << 10;

  /** What follows from a webhook's secret and authorities, until the operator changes them. */
  private record Prepared(
      Webhook of,
      OutboundClient http,
      Optional<String> authorization,
      Optional<Signature> signature) {}

  private final TargetSecrets secrets;
  private final TargetNetwork network;
  private final InstantSource clock;
  private @Nullable Prepared prepared;

  WebhookClient(TargetSecrets secrets, TargetNetwork network, InstantSource clock) {
    this.network = network;
    this.secrets = secrets;
    this.clock = clock;
  }

  /** Posts an event once. Unless the status is 2xx, the stage fails; see {@link PostException}. */
  CompletionStage<Void> post(Webhook webhook, Entry entry) {
    try {
      network.requireReachable(webhook.id());
      return request(webhook, prepared(webhook), entry);
    } catch (ConnectException | RuntimeException failure) {
      return CompletableFuture.failedFuture(failure);
    }
  }

  private CompletionStage<Void> request(Webhook webhook, Prepared with, Entry entry) {
    var message =
        switch (webhook.format()) {
          case AWS -> EventMessage.aws(entry);
          case MINIO -> EventMessage.minio(entry);
        };
    var body = message.getBytes(UTF_8);
    var id = "evt_" + entry.sequencer();
    long seconds = clock.instant().getEpochSecond();
    var headers = new LinkedHashMap<String, String>();
    headers.put("Content-Type", "application/json");
    headers.put("User-Agent", "Coffer");
    headers.put("webhook-id", id);
    headers.put("webhook-timestamp", Long.toString(seconds));
    with.authorization.ifPresent(value -> headers.put("Authorization", value));
    with.signature.ifPresent(key -> headers.put("webhook-signature", key.of(id, seconds, body)));
    var timeMax = Duration.ofSeconds(webhook.timeoutSeconds());
    return post(with.http, new Call(webhook.url(), headers, body, timeMax));
  }

  /** The status alone decides. The body is read only so that the connection can be used again. */
  private static CompletionStage<Void> post(OutboundClient http, Call call) {
    var head = new AtomicReference<@Nullable HttpResponse>();
    return http.submit(
            call,
            answer -> {
              head.set(answer);
              var body = answer.getEntity();
              return body == null ? 0 : body.getContent().readNBytes(ANSWER_BYTES_MAX).length;
            })
        .handle((_, failure) -> outcome(head.get(), failure))
        .thenCompose(outcome -> outcome);
  }

  private static CompletionStage<Void> outcome(@Nullable HttpResponse answer, Throwable failure) {
    if (answer == null) {
      return CompletableFuture.failedFuture(failure);
    }
    var retryAfter =
        Optional.ofNullable(answer.getFirstHeader("Retry-After")).map(Header::getValue).orElse("");
    return answer.getCode() / 100 == 2
        ? CompletableFuture.completedFuture(null)
        : CompletableFuture.failedFuture(
            PostException.ofStatus(answer.getCode(), retryAfter, Instant.now()));
  }

  private Prepared prepared(Webhook webhook) {
    var known = prepared;
    if (known != null
        && Arrays.equals(known.of.sealed(), webhook.sealed())
        && Objects.equals(known.of.authorities(), webhook.authorities())) {
      return known;
    }
    var made = prepare(webhook);
    if (known != null) {
      known.http.close();
    }
    prepared = made;
    return made;
  }

  private Prepared prepare(Webhook webhook) {
    Optional<String> authorization = Optional.empty();
    Optional<Signature> signature = Optional.empty();
    switch (webhook.proof()) {
      case NONE -> {}
      case TOKEN -> authorization = Optional.of(withScheme(secrets.open(webhook)));
      case SIGNATURE ->
          signature = Optional.of(Signature.withKey(secrets.open(webhook)).orElseThrow());
    }
    var trust =
        Optional.ofNullable(webhook.authorities())
            .map(pem -> Authorities.ofTarget(pem).orElseThrow());
    return new Prepared(webhook, OutboundClient.pooled(trust), authorization, signature);
  }

  /** As in MinIO, a token of two words brings its own scheme. */
  private static String withScheme(String token) {
    return token.contains(" ") ? token : "Bearer " + token;
  }

  /** Ends open requests. A later one connects again. */
  @Override
  public void close() {
    if (prepared != null) {
      prepared.http.close();
      prepared = null;
    }
  }
}
