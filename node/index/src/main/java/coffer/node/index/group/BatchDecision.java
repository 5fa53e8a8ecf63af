package coffer.node.index.group;

import coffer.node.index.call.CallId;
import coffer.node.index.call.IndexCodec;
import coffer.node.index.call.IndexReply;
import coffer.node.index.decision.Decision;
import coffer.node.index.log.ReplicatedLog;
import coffer.node.index.quota.WriteLimits;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.RowChanges;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The batching of waiting writes into one log entry. Each request is decided in order of arrival
 * against the applied rows plus the changes of earlier requests, until the entry is full: {@value
 * #REQUESTS} requests or {@value #BYTES} bytes. A retry of a call that was carried out before gets
 * the original answer.
 */
final class BatchDecision {
  static final int REQUESTS = 512;
  static final int BYTES = 1 << 20;

  /** Size of an entry apart from the changes of its requests. */
  private static final int ENTRY_OVERHEAD_BYTES = 1024;

  private static final Logger LOG = LoggerFactory.getLogger(BatchDecision.class);

  /**
   * A waiting request; its answer is completed exactly once.
   *
   * @param id empty when the call is never retried
   * @param limited whether quotas apply to it
   */
  record Request(
      Optional<CallId> id,
      Function<IndexView, Decision<IndexReply>> decide,
      CompletableFuture<IndexReply> answer,
      boolean limited) {
    Request(
        Optional<CallId> id,
        Function<IndexView, Decision<IndexReply>> decide,
        CompletableFuture<IndexReply> answer) {
      this(id, decide, answer, true);
    }
  }

  /** The result of a request, delivered once its batch is durable. */
  sealed interface Outcome {
    CompletableFuture<IndexReply> answer();

    record Done(CompletableFuture<IndexReply> answer, IndexReply reply) implements Outcome {}

    record Refused(CompletableFuture<IndexReply> answer, RuntimeException why) implements Outcome {}
  }

  /**
   * One log entry.
   *
   * @param calls the calls that it carries out, with their encoded answers
   */
  record Batch(RowChanges changes, List<Outcome> outcomes, Map<CallId, byte[]> calls) {}

  private final BatchOverlay pending = new BatchOverlay();
  private final IndexView view;
  private final RecentCalls recent;
  private final WriteLimits limits;
  private final Batch batch = new Batch(new RowChanges(), new ArrayList<>(), new LinkedHashMap<>());
  private long bytes;

  private BatchDecision(IndexView applied, RecentCalls recent, WriteLimits limits) {
    this.limits = limits;
    this.view = pending.over(applied);
    this.recent = recent;
  }

  /**
   * Decides requests and removes them from {@code waiting}.
   *
   * @param row the key of the row for the calls, used if there are any
   */
  static Batch decide(
      IndexView applied,
      ArrayDeque<Request> waiting,
      RecentCalls recent,
      WriteLimits limits,
      byte[] row) {
    var decision = new BatchDecision(applied, recent, limits);
    while (!waiting.isEmpty()
        && decision.batch.outcomes().size() < REQUESTS
        && decision.bytes < BYTES
        && decision.fits(waiting.element())) {
      waiting.remove();
    }
    var batch = decision.batch;
    if (!batch.calls().isEmpty()) {
      batch.changes().put(row, RecentCalls.encode(batch.calls()));
    }
    return batch;
  }

  /** False when the request's changes do not fit into the current entry. */
  private boolean fits(Request request) {
    try {
      var repeated = request.id().flatMap(this::answered);
      if (repeated.isPresent()) {
        batch.outcomes().add(new Outcome.Done(request.answer(), repeated.get()));
        return true;
      }
      return add(request, request.decide().apply(view));
    } catch (StoreException refusal) {
      batch.outcomes().add(new Outcome.Refused(request.answer(), refusal));
    } catch (RuntimeException fault) {
      LOG.error("cannot decide a write to the index", fault);
      batch.outcomes().add(new Outcome.Refused(request.answer(), fault));
    }
    return true;
  }

  private Optional<IndexReply> answered(CallId id) {
    return Optional.ofNullable(batch.calls().get(id))
        .or(() -> recent.answer(id))
        .map(IndexCodec::decodeReply);
  }

  private boolean add(Request request, Decision<IndexReply> decision) {
    var changes = decision.changes();
    // A call without changes can be decided again, so its answer need not be kept.
    var call =
        changes.isEmpty()
            ? Optional.<byte[]>empty()
            : request.id().map(id -> IndexCodec.encode(decision.result()));
    var added = changes.bytes() + call.map(RecentCalls::rowBytes).orElse(0);
    var room = ReplicatedLog.ENTRY_BYTES_MAX - ENTRY_OVERHEAD_BYTES;
    if (added > room) {
      throw new StoreException(Failure.INVALID_REQUEST, "The request is too large.");
    }
    if (bytes + added > room) {
      return false;
    }
    if (request.limited()) {
      limits.admit(view, changes);
    }
    bytes += added;
    pending.add(changes);
    batch.changes().addAll(changes);
    call.ifPresent(answer -> batch.calls().put(request.id().orElseThrow(), answer));
    batch.outcomes().add(new Outcome.Done(request.answer(), decision.result()));
    return true;
  }
}
