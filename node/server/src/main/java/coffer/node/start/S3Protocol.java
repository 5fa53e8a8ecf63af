package coffer.node.start;

import coffer.http.Gateway;
import coffer.http.KeyServiceGateway;
import coffer.http.s3.accesspoint.AccessPoints;
import coffer.http.s3.operation.event.Notifications;
import coffer.node.config.StartException;
import coffer.node.object.StoredUploads;
import coffer.node.object.filesystem.ServedFolders;
import coffer.stage.Reason;
import coffer.store.accesspoint.FileSystems;
import coffer.store.event.Site;
import coffer.store.event.Targets;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.stream.Materializer;

/** The assembly of the gateway for S3 and SQS. */
final class S3Protocol {
  private S3Protocol() {}

  static RunningParts.S3 assemble(
      NodeServices services, S3Services s3, KeyServiceGateway.Dependencies keyProtocols) {
    var store = services.store();
    var keys = services.keys();
    var ring = store.index().keyRing();
    var principals = keys.identities().binding();
    var queues = services.events().queues();
    var stores =
        new Gateway.Dependencies(
            keyProtocols,
            s3.buckets(),
            NodeSessions.start(store, keys.revocations()),
            s3.objects(),
            new StoredUploads(store.index().index(), s3.streams()),
            new Targets<>(ring, Site.class),
            s3.replication().replications(),
            keys.kms().forS3(),
            keys.random(),
            settings(store),
            new Notifications(List.of(queues.access(), s3.targets().access()), s3.listeners()),
            queues.queues().with(principals),
            new AccessPoints(ring, principals),
            openFileSystems(store),
            services.load(),
            s3.jobs());
    var gateway = new Gateway(stores);
    services.load().register(services.telemetry().metrics());
    gateway.register(services.telemetry().metrics());
    return new RunningParts.S3(gateway, stores, s3.buckets(), s3.jobRows());
  }

  private static Gateway.Settings settings(OpenedStore store) {
    var settings = store.settings();
    return new Gateway.Settings(
        store.role()::zones,
        settings.strictSessions(),
        settings.newBucketsUnblocked().orElse(false),
        settings.newBucketOwnership(),
        settings.domains(),
        settings.clients().kmsRequiresSigV4().orElse(true),
        settings.clients().kmsPartsRequireDecrypt().orElse(true),
        settings.endpoint().regionAliases());
  }

  /** The folders that access points serve; empty if none is configured. */
  private static Optional<FileSystems> openFileSystems(OpenedStore store) {
    var settings = store.settings();
    if (settings.fileSystems().isEmpty()) {
      return Optional.empty();
    }
    try {
      var folders =
          new ServedFolders(
              settings.account(),
              settings.fileSystems(),
              settings.endpoint().encryptedFileSystems(),
              Materializer.matFromSystem(store.system()),
              store.clock());
      return Optional.of(store.stops().add("file systems", folders).served());
    } catch (IOException failed) {
      throw new StartException(Reason.of(failed));
    }
  }
}
