package coffer.store.replication;

import coffer.policy.Principal;
import coffer.store.bucket.Bucket;
import coffer.store.object.Objects;
import coffer.store.object.Provenance;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * Writes replicas to a bucket of this store, for the role of a rule. Stages fail with {@link
 * ReplicationException}, as the requests of another site would.
 */
public interface LocalReplicas {
  /**
   * @param headers as a request to another Coffer would have them
   */
  record Write(
      Principal role, Bucket bucket, String key, Provenance version, Map<String, String> headers) {}

  CompletionStage<Void> put(Write write, Objects.Handle original);

  /** Replaces the tags and the lock. */
  CompletionStage<Void> update(Write write);

  CompletionStage<Void> putMarker(Write write);
}
