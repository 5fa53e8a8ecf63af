package coffer.simulation.client;

import coffer.simulation.cluster.SimulatedNode;
import coffer.simulation.cluster.Time;
import coffer.simulation.scheduler.Scheduler;
import coffer.simulation.standin.ClientPort;
import coffer.stage.Reason;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the requests of all clients, and knows which of them have no answer yet. */
final class Requests {
  /** How long a healthy cluster may take to serve a request that is repeated. */
  static final Duration AVAILABLE_WITHIN = Duration.ofMinutes(1);

  private static final Logger LOG = LoggerFactory.getLogger(Requests.class);

  private final List<String> inProgress = new ArrayList<>();
  private int acknowledged;

  <T> CompletableFuture<T> send(SimulatedNode through, String what, ClientPort.Request<T> request) {
    var description = what + " through " + through + " at " + Time.now().toMillis() / 1e3;
    inProgress.add(description);
    return through
        .send(request)
        .handle(
            (answer, failure) -> {
              inProgress.remove(description);
              Scheduler.current().record(Objects.hashCode(answer));
              if (failure != null) {
                LOG.debug("{}: failed", description, failure);
                throw new CompletionException(description + ": " + Reason.of(failure), failure);
              }
              LOG.debug("{}: {}", description, answer);
              acknowledged++;
              return answer;
            });
  }

  /** Whether the store has answered with one of these errors. */
  static boolean isRefusal(@Nullable Throwable thrown, Failure... errors) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
        .anyMatch(
            cause ->
                cause instanceof StoreException refusal
                    && List.of(errors).contains(refusal.failure()));
  }

  List<String> inProgress() {
    return List.copyOf(inProgress);
  }

  int acknowledged() {
    return acknowledged;
  }
}
