package coffer.http.observe.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import coffer.store.event.Entry;
import coffer.store.event.EventMessage;
import coffer.store.event.TargetSecrets;
import coffer.store.event.Webhook;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodySubscribers;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The requests to one webhook, over connections that it shares with no other. For one thread, which
 * it may block to look up the host.
 */
final class WebhookClient implements AutoCloseable {
  /** What follows from a webhook's secret and authorities, until the operator changes them. */
  private record Prepared(
      Webhook of, HttpClient http, Optional<String> authorization, Optional<Signature> signature) {}

  private final TargetSecrets secrets;
  private final InstantSource clock;
  private @Nullable Prepared prepared;

  WebhookClient(TargetSecrets secrets, InstantSource clock) {
    this.secrets = secrets;
    this.clock = clock;
  }

  /** Posts an event once. Unless the status is 2xx, the stage fails; see {@link PostException}. */
  CompletionStage<Void> post(Webhook webhook, Entry entry) {
    try {
      var with = prepared(webhook);
      return exchange(with.http, request(webhook, with, entry), webhook.timeoutSeconds());
    } catch (RuntimeException failure) {
      return CompletableFuture.failedFuture(failure);
    }
  }

  private HttpRequest request(Webhook webhook, Prepared with, Entry entry) {
    var message =
        switch (webhook.format()) {
          case AWS -> EventMessage.aws(entry);
          case MINIO -> EventMessage.minio(entry);
        };
    var body = message.getBytes(UTF_8);
    var id = "evt_" + entry.sequencer();
    long seconds = clock.instant().getEpochSecond();
    var request =
        HttpRequest.newBuilder(webhook.url())
            .POST(BodyPublishers.ofByteArray(body))
            .header("Content-Type", "application/json")
            .header("User-Agent", "Coffer")
            .header("webhook-id", id)
            .header("webhook-timestamp", Long.toString(seconds));
    with.authorization.ifPresent(value -> request.header("Authorization", value));
    with.signature.ifPresent(key -> request.header("webhook-signature", key.of(id, seconds, body)));
    return request.build();
  }

  /** The status alone decides. The body is read only so that the connection can be used again. */
  private static CompletionStage<Void> exchange(HttpClient http, HttpRequest request, int seconds) {
    var status = new AtomicInteger();
    var outcome = new CompletableFuture<Void>();
    var exchange =
        http.sendAsync(
            request,
            head -> {
              status.set(head.statusCode());
              return BodySubscribers.discarding();
            });
    // The timeout of a request ends with the headers of the answer, so it would not do.
    exchange
        .copy()
        .orTimeout(seconds, TimeUnit.SECONDS)
        .whenComplete(
            (answer, failure) -> {
              if (failure != null) {
                exchange.cancel(true);
              }
              if (status.get() / 100 == 2) {
                outcome.complete(null);
              } else {
                outcome.completeExceptionally(
                    status.get() == 0 ? failure : PostException.ofStatus(status.get()));
              }
            });
    return outcome;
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
      known.http.shutdown();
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
    var http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NEVER)
            .executor(Runnable::run);
    var authorities = webhook.authorities();
    if (authorities != null) {
      http.sslContext(Authorities.trusting(authorities).orElseThrow());
    }
    return new Prepared(webhook, http.build(), authorization, signature);
  }

  /** As in MinIO, a token of two words brings its own scheme. */
  private static String withScheme(String token) {
    return token.contains(" ") ? token : "Bearer " + token;
  }

  /** Ends open requests. A later one connects again. */
  @Override
  public void close() {
    if (prepared != null) {
      prepared.http.shutdownNow();
      prepared = null;
    }
  }
}
