package coffer.http.s3.operation.bucketconfig;

import coffer.http.auth.S3Call;
import coffer.http.error.S3Error;
import coffer.http.error.S3Exception;
import coffer.http.s3.access.S3Roles;
import coffer.http.s3.configuration.RuleParsing;
import coffer.http.wire.S3Response;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Buckets;
import coffer.store.bucket.Versioning;
import coffer.store.event.EventDocuments;
import coffer.store.event.Site;
import coffer.store.event.Targets;
import coffer.store.replication.Destination;
import coffer.store.replication.DestinationOwners;
import coffer.store.replication.ReplicationConfiguration;
import coffer.store.replication.ReplicationRequest;
import coffer.store.replication.ReplicationRule;
import coffer.store.replication.Replications;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The {@code ReplicationConfiguration} of a bucket. PUT does not ask the other sites, which may be
 * down; the index requires versioning.
 */
public final class ReplicationKind implements ConfigurationKind {
  private final Targets<Site> sites;
  private final Replications replications;
  private final Buckets buckets;
  private final S3Roles roles;

  public ReplicationKind(
      Targets<Site> sites, Replications replications, Buckets buckets, S3Roles roles) {
    this.sites = sites;
    this.replications = replications;
    this.buckets = buckets;
    this.roles = roles;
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
    var rules = ReplicationConfiguration.parse(xml).rules();
    for (var rule : rules) {
      rule.local()
          .ifPresentOrElse(
              local ->
                  roles.requirePassing(call, local.role(), S3Roles.Purpose.replication(bucket)),
              () -> site(bucket, rule.destination()));
    }
    return Change.async(
        now ->
            RuleParsing.OF_NODE
                .of(ReplicationConfiguration.STORED, now)
                .thenApply(stored -> stored.map(ReplicationConfiguration::rules).orElse(List.of()))
                .thenCompose(before -> prepare(now, before, rules))
                .thenApply(_ -> now.withDocument(EventDocuments.REPLICATION, Optional.of(xml))),
        S3Response.empty(200));
  }

  private CompletionStage<Void> prepare(
      Bucket bucket, List<ReplicationRule> before, List<ReplicationRule> rules) {
    CompletionStage<Void> checked = CompletableFuture.completedStage(null);
    if (!isVersioned(bucket)) {
      // The index refuses the configuration, which must then have claimed nothing.
      return checked;
    }
    for (var rule : rules) {
      checked =
          checked.thenCompose(
              _ ->
                  rule.local().isPresent()
                      ? buckets
                          .find(rule.destination().bucket())
                          .thenAccept(found -> requireLocal(bucket, rule, found))
                      : claim(bucket, rule.destination()));
    }
    return checked.thenCompose(_ -> replications.changing(bucket, before, rules));
  }

  private static void requireLocal(Bucket source, ReplicationRule rule, Optional<Bucket> found) {
    var to =
        found.orElseThrow(
            () ->
                new S3Exception(
                    S3Error.InvalidRequest,
                    "Destination bucket must exist. For a bucket at another site, the Role is"
                        + " arn:coffer:site:::SITE."));
    if (to.id().equals(source.id())) {
      throw new S3Exception(
          S3Error.InvalidRequest, "Destination bucket cannot be the same as the source bucket.");
    }
    if (!isVersioned(to)) {
      throw new S3Exception(
          S3Error.InvalidRequest, "Destination bucket must have versioning enabled.");
    }
    if (!rule.local().orElseThrow().expects(to)) {
      throw new S3Exception(
          S3Error.InvalidRequest, "Account is not the owner of the destination bucket.");
    }
  }

  private static boolean isVersioned(Bucket bucket) {
    return bucket.versioning().equals(Optional.of(Versioning.ENABLED));
  }

  private CompletionStage<Void> claim(Bucket bucket, Destination to) {
    return replications
        .owners()
        .claim(site(bucket, to), to.bucket(), bucket.account())
        .thenAccept(
            owned -> {
              if (!owned) {
                throw invalid(to, DestinationOwners.refusal(to));
              }
            });
  }

  /** One answer for both causes, so that an account does not learn of the sites of others. */
  private Site site(Bucket bucket, Destination to) {
    return sites
        .find(to.targetId())
        .map(Targets.Versioned::target)
        .filter(site -> site.admits(bucket.account()))
        .orElseThrow(
            () ->
                invalid(
                    to,
                    "There is no site %s that account %s may use. An operator adds sites with `coffer target add`."
                        .formatted(to.site(), bucket.account())));
  }

  private static S3Exception invalid(Destination to, String message) {
    return new S3Exception(
        S3Error.InvalidArgument,
        message,
        Map.of("ArgumentName", "Destination", "ArgumentValue", Site.ARN + to.name()));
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
