package coffer.node.replication;

import coffer.policy.Principal;
import coffer.store.object.ObjectInfo;
import coffer.store.replication.Destination;
import coffer.store.replication.ReplicationConfiguration;
import coffer.store.replication.ReplicationRule;
import coffer.store.replication.SourceAccess;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.stream.Materializer;

/**
 * What the sender of one outbox works with, for one state of its site and its bucket.
 *
 * @param own the rule of the outbox. If it has been deleted or renamed, its entries go by whatever
 *     rules now send their versions to the same site
 */
record Route(
    String site,
    LocalBucket source,
    ReplicationConfiguration configuration,
    Optional<ReplicationRule> own,
    Readers readers,
    Receivers receivers,
    SiteBudget budget,
    Materializer streams) {
  /** {@link SourceAccess} for the bucket as it is now. Blocks. */
  interface Readers {
    Principal of(ReplicationRule rule, String key, Optional<ObjectInfo> version);
  }

  List<Destination> destinations() {
    return own.map(Stream::of)
        .orElseGet(() -> configuration.rules().stream())
        .map(ReplicationRule::destination)
        .filter(to -> to.site().equals(site))
        .distinct()
        .toList();
  }
}
