package coffer.node.start;

import coffer.http.server.load.LoadControl;
import coffer.node.cluster.health.ServiceSources;
import coffer.node.cluster.report.OverloadReport;
import coffer.node.cluster.report.SettingDigests;
import coffer.node.cluster.status.ServiceFacts;
import coffer.node.object.dependents.PendingDeletions;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** What the services of a node contribute to its health. Only the constructor blocks. */
final class ServiceHealth implements ServiceSources {
  private final OpenedStore store;
  private final NodeEvents events;
  private final KeyServices keys;
  private final Optional<S3Services> s3;
  private final LoadControl load;
  private final BooleanSupplier sealsChecksums;
  private final SecretsReview secrets;
  private final OwnSettingDigests digests;

  ServiceHealth(
      OpenedStore store,
      NodeEvents events,
      KeyServices keys,
      Optional<S3Services> s3,
      LoadControl load,
      BooleanSupplier sealsChecksums) {
    this.store = store;
    this.events = events;
    this.keys = keys;
    this.s3 = s3;
    this.load = load;
    this.sealsChecksums = sealsChecksums;
    secrets = new SecretsReview(store, keys::generatedRootCredentials);
    digests = new OwnSettingDigests(store.settings(), store.folder().rootKey());
  }

  @Override
  public ServiceFacts facts() {
    return new ServiceFacts(
        events.pause().isInForce(),
        secrets.standing(),
        NodeAuthority.health(store),
        events.backlogs());
  }

  @Override
  public Optional<OverloadReport> overload() {
    return load.overload()
        .map(now -> new OverloadReport(now.cause().text(), now.waiting(), now.refused()));
  }

  @Override
  public SettingDigests settings() {
    return digests.with(keys.generatedRootCredentials().orElseGet(store.folder()::rootCredentials));
  }

  @Override
  public boolean sealsChecksums() {
    return sealsChecksums.getAsBoolean();
  }

  @Override
  public Optional<PendingDeletions.Dependents> keyDependents() {
    return s3.flatMap(of -> of.deletions().dependents());
  }
}
