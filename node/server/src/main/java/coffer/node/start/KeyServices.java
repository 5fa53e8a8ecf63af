package coffer.node.start;

import coffer.http.Gateway;
import coffer.iam.directory.AccountDirectory;
import coffer.iam.directory.IamDirectory;
import coffer.kms.key.KmsEnvironment;
import coffer.kms.key.RootKeySealer;
import coffer.kms.service.KmsService;
import coffer.node.cluster.credentials.RootCredentialsRow;
import coffer.node.cluster.credentials.RootUser;
import coffer.node.cluster.credentials.Rotation;
import coffer.node.object.lifecycle.LockedObjectKeys;
import coffer.node.peer.level.FeatureLevel;
import coffer.store.account.ReplicatedAccounts;
import coffer.store.identity.ConfiguredIdentities.Credentials;
import coffer.store.identity.Identities;
import coffer.store.identity.KeyUses;
import coffer.store.session.RevocationRows;
import java.security.SecureRandom;
import java.util.Optional;

/**
 * The services that need no objects: the KMS, the accounts and their identities.
 *
 * @param configured the identities of the configuration file, with the present root credentials
 * @param identities those and the ones that the IAM API has created
 * @param root empty if the environment has the root credentials
 */
record KeyServices(
    KmsService kms,
    AccountDirectory directory,
    Identities configured,
    IamDirectory identities,
    Optional<RootUser> root,
    KeyUses uses,
    RevocationRows revocations,
    SecureRandom random) {

  static KeyServices start(OpenedStore store, Telemetry telemetry) {
    var settings = store.settings();
    var index = store.index();
    var ring = index.keyRing();
    var time = store.time();
    var random = new SecureRandom();

    var accounts = ConfiguredAccounts.of(settings, store.folder().rootCredentials());
    var holds = new LockedObjectKeys(index.index(), time::agreed);
    var host = new NodeAccountHost(index, holds, store.folder().storesObjects());
    var directory = new AccountDirectory(ring, settings.account(), accounts.ids(), host);
    var configured = accounts.identities();
    var root = startRootUser(store);
    var identities = new IamDirectory(ring, configured.users(), directory);

    var environment =
        KmsEnvironment.of(
            ring,
            new RootKeySealer(store.folder().rootKey()),
            random,
            time.dates(),
            settings.region(),
            identities.binding(),
            () -> index.level().reached(FeatureLevel.SECRECY));
    var calls =
        Gateway.kmsCallListener(
            telemetry.metrics(), telemetry.audit(), store.clock(), settings.region());
    return new KeyServices(
        new KmsService(environment.with(holds), calls, store.run().platform().keyService()),
        directory,
        root.map(RootUser::identities).orElse(configured),
        identities,
        root,
        new KeyUses(ring, identities, store.clock(), settings.region()),
        new RevocationRows(ring, time.dates(), time::agreed),
        random);
  }

  private static Optional<RootUser> startRootUser(OpenedStore store) {
    var settings = store.settings();
    if (settings.rootCredentials().isPresent()) {
      return Optional.empty();
    }
    var folder = store.folder();
    var user =
        new RootUser(
            new RootCredentialsRow(store.index().keyRing(), folder.rootKey()),
            folder.rootCredentials(),
            rotated -> folder.secrets().save(rotated, folder.rootKey()),
            credentials -> ConfiguredAccounts.of(settings, credentials).identities(),
            store.workers());
    return Optional.of(store.stops().add("root user", user));
  }

  /** Blocks. */
  Rotation rotateRootCredentials() {
    return root.map(RootUser::rotate).orElse(Rotation.OF_ENVIRONMENT);
  }

  /** Empty if the root credentials are those of the environment. */
  Optional<Credentials> generatedRootCredentials() {
    return root.map(RootUser::credentials);
  }

  /** All accounts, of the configuration file and of the API. */
  ReplicatedAccounts accounts() {
    return new ReplicatedAccounts(directory);
  }
}
