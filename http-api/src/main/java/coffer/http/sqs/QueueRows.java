package coffer.http.sqs;

import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.store.event.Queue;
import coffer.store.event.Targets;
import coffer.store.event.Targets.Versioned;
import coffer.store.event.queue.QueuePolicy;
import coffer.store.event.queue.Queues;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/** The stored queues, for callers who may use them. Blocks. */
record QueueRows(Queues queues) {
  private static final int ATTEMPTS_MAX = 20;

  /** A queue as this node knows it, which may be a moment behind. */
  Queue recent(SqsCall call, QueueName name) {
    return permitted(call, name, queues.rows().find(name.id()).or(() -> find(name))).target();
  }

  /** A queue with all acknowledged changes. */
  Versioned<Queue> current(SqsCall call, QueueName name) {
    return permitted(call, name, find(name));
  }

  /** Who may not use a queue does not learn whether it exists. */
  private static Versioned<Queue> permitted(
      SqsCall call, QueueName name, Optional<Versioned<Queue>> row) {
    call.authorize(name, policyOf(name, row));
    return row.orElseThrow(QueueName::absent);
  }

  static QueuePolicy policyOf(QueueName name, Optional<Versioned<Queue>> row) {
    return row.map(found -> QueuePolicy.of(found.target()))
        .orElseGet(() -> QueuePolicy.none(name.account()));
  }

  /** Checks no permission, like {@link #names}. */
  Optional<Versioned<Queue>> find(QueueName name) {
    catchUp();
    return queues.rows().find(name.id());
  }

  /** The first names of an account's queues that have a prefix and follow a name. */
  List<String> names(String account, String prefix, String after, long limit) {
    catchUp();
    int start = Queue.id(account, "").length();
    return queues
        .rows()
        .ids(Queue.id(account, prefix), Queue.id(account, after))
        .limit(limit)
        .map(id -> id.substring(start))
        .toList();
  }

  int count(String account) {
    catchUp();
    return queues.rows().count(Queue.id(account, ""));
  }

  private void catchUp() {
    queues.caughtUp().get().toCompletableFuture().join();
  }

  /** Changes the call's queue. */
  void change(SqsCall call, UnaryOperator<Queue> change) {
    untilStored(
        () -> {
          var row = current(call, call.queue());
          return store(change.apply(row.target()), row.version());
        });
  }

  boolean store(Queue queue, long version) {
    try {
      return queues.rows().store(queue, version).toCompletableFuture().join();
    } catch (Targets.QuotaExceeded full) {
      throw new SqsException(SqsError.OverLimit, String.valueOf(full.getMessage()));
    }
  }

  /** Repeats a conditional write that others have come before. */
  static void untilStored(BooleanSupplier attempt) {
    for (int attempts = 0; attempts < ATTEMPTS_MAX; attempts++) {
      if (attempt.getAsBoolean()) {
        return;
      }
    }
    throw new S3Exception(S3Error.SlowDown, "Other calls are changing this queue. Try again.");
  }
}
