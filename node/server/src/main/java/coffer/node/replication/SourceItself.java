package coffer.node.replication;

import coffer.policy.Principal;
import coffer.store.replication.Replica;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A destination that is the rule's own bucket. It has every version, but no copy of any. */
record SourceItself() implements Receiver {
  @Override
  public Optional<Replica> put(SourceVersion version, Upload upload, LockGuard guard) {
    throw refusal();
  }

  @Override
  public boolean update(SourceVersion version, LockGuard guard) {
    throw refusal();
  }

  @Override
  public void putMarker(Principal reader, String key, String versionId, Instant time) {
    throw refusal();
  }

  @Override
  public Receiver.Versions list(String prefix, String after) {
    return _ -> List.of();
  }

  @Override
  public boolean isUp(String prefix) {
    return true;
  }

  private static Refusal refusal() {
    return new Refusal(
        "DstBucketIsSource",
        "the destination is this same bucket: the site's URL leads to this store");
  }
}
