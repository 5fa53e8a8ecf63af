package coffer.node.cluster.health;

import coffer.node.cluster.report.OverloadReport;
import coffer.node.cluster.report.SettingDigests;
import coffer.node.cluster.status.ServiceFacts;
import coffer.node.object.dependents.PendingDeletions;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The sources of health that start after it does, since they belong to the services for clients.
 * Until a group of them has started, the health uses cautious values. No source may block.
 */
public final class ServiceSources {
  /**
   * Those of the gateway, which every node has.
   *
   * @param settings the digests that other nodes compare with their own
   */
  public record OfGateway(
      Supplier<ServiceFacts> facts,
      Supplier<Optional<OverloadReport>> overload,
      Supplier<SettingDigests> settings) {}

  /**
   * Those that concern the objects.
   *
   * @param sealsChecksums whether checksums of an earlier release are still being sealed
   * @param keyDependents the objects under keys that await deletion
   */
  public record OfObjects(
      BooleanSupplier sealsChecksums,
      Supplier<Optional<PendingDeletions.Dependents>> keyDependents) {}

  private volatile Optional<OfGateway> gateway = Optional.empty();
  private volatile Optional<OfObjects> objects = Optional.empty();

  ServiceSources() {}

  public void started(OfGateway sources) {
    gateway = Optional.of(sources);
  }

  public void started(OfObjects sources) {
    objects = Optional.of(sources);
  }

  ServiceFacts facts() {
    return gateway.map(sources -> sources.facts().get()).orElse(ServiceFacts.NONE);
  }

  Optional<OverloadReport> overload() {
    return gateway.flatMap(sources -> sources.overload().get());
  }

  Optional<SettingDigests> settings() {
    return gateway.map(sources -> sources.settings().get());
  }

  /** Nothing is known of old checksums before their conversion has started. */
  boolean sealsChecksums() {
    return objects.map(sources -> sources.sealsChecksums().getAsBoolean()).orElse(true);
  }

  Optional<PendingDeletions.Dependents> keyDependents() {
    return objects.flatMap(sources -> sources.keyDependents().get());
  }
}
