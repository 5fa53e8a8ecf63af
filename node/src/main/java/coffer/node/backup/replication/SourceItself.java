package coffer.node.backup.replication;

import coffer.node.config.remote.listing.Listing;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.store.replication.ReplicationRule;
import java.time.Instant;

/** A destination that is the rule's own bucket. It has every version, but no copy of any. */
record SourceItself() implements Receiver {
  @Override
  public void put(Objects.Handle version, ReplicationRule rule, Upload upload) {
    throw refusal();
  }

  @Override
  public boolean update(ObjectInfo version) {
    throw refusal();
  }

  @Override
  public void putMarker(String key, String versionId, Instant time) {
    throw refusal();
  }

  @Override
  public Listing list(String prefix, String after) {
    return Listing.empty();
  }

  private static Refusal refusal() {
    return new Refusal(
        "DstBucketIsSource",
        "the destination is this same bucket: the site's URL leads to this store");
  }
}
