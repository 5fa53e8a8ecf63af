package coffer.http.s3.operation.bucketconfig;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.wire.S3Response;
import coffer.store.bucket.Bucket;
import coffer.store.event.EventDocuments;
import coffer.store.event.Site;
import coffer.store.event.Targets;
import coffer.store.replication.Destination;
import coffer.store.replication.ReplicationConfiguration;
import coffer.store.replication.ReplicationRequest;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The {@code ReplicationConfiguration} of a bucket. PUT does not ask the other sites, which may be
 * down; the index requires versioning.
 */
public final class ReplicationKind implements ConfigurationKind {
  private final Targets<Site> sites;

  public ReplicationKind(Targets<Site> sites) {
    this.sites = sites;
  }

  @Override
  public S3Response get(Bucket bucket) {
    var xml =
        bucket
            .document(EventDocuments.REPLICATION)
            .orElseThrow(() -> new S3Exception(S3Error.ReplicationConfigurationNotFoundError));
    return S3Response.xml(200, xml.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public Change put(S3Call call, Bucket bucket, byte[] body) {
    var xml = ReplicationRequest.checked(body, () -> UUID.randomUUID().toString());
    ReplicationConfiguration.parse(xml)
        .rules()
        .forEach(rule -> require(bucket, rule.destination()));
    return Change.of(
        now -> now.withDocument(EventDocuments.REPLICATION, Optional.of(xml)),
        S3Response.empty(200));
  }

  /** One answer for both causes, so that an account does not learn of the sites of others. */
  private void require(Bucket bucket, Destination to) {
    if (sites
        .find(to.targetId())
        .filter(site -> site.target().admits(bucket.account()))
        .isEmpty()) {
      throw new S3Exception(
          S3Error.InvalidArgument,
          "There is no site %s that account %s may use. An operator adds sites with `coffer target add`."
              .formatted(to.site(), bucket.account()),
          Map.of("ArgumentName", "Destination", "ArgumentValue", Site.ARN + to.name()));
    }
  }

  /** Returns the bucket without this configuration. */
  public Bucket without(Bucket bucket) {
    return bucket.withDocument(EventDocuments.REPLICATION, Optional.empty());
  }

  @Override
  public int bodyBytesMax() {
    return 1024 * 1024;
  }
}
