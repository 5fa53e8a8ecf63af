package coffer.node.start;

import coffer.kms.rootkey.RootKey;
import coffer.kms.rootkey.RootKeys;
import coffer.kms.rootkey.Rotation.Stage;
import coffer.node.cluster.join.ClusterKey;
import coffer.node.cluster.recover.Fence;
import coffer.node.cluster.rotation.FolderRotation;
import coffer.node.config.ClusterSettings;
import coffer.node.config.DataFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.RootCredentials;
import coffer.node.config.UserPolicyReview;
import coffer.node.folder.host.HostSecrets;
import coffer.node.folder.part.StoreParts;
import coffer.node.peer.Member;
import coffer.node.peer.tls.ClusterAuthority;
import coffer.node.runtime.clock.NodeClock;
import coffer.node.runtime.machine.Machine;
import coffer.node.upgrade.FolderUpgrade;
import coffer.store.identity.ConfiguredIdentities.Credentials;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Phase 2 of a start: the root key is open, the folder has this release's format, and the trusted
 * clock runs. A new member has fetched the cluster's keys. Index and chunks are still closed.
 *
 * <p>The order keeps the data safe. A fenced node gets no key, a folder that lacks a part is
 * refused before anything is written to it, and the settings are tried before the upgrade, which
 * cannot be undone.
 *
 * @param joined the members of the cluster whose keys the node has just fetched, if it has
 * @param generatedCredentials those of the root user, unless the environment has them
 */
record OpenedFolder(
    LockedFolder locked,
    Fence fence,
    StoreParts parts,
    RootKey rootKey,
    HostSecrets secrets,
    NodeClock time,
    Optional<List<Member>> joined,
    Optional<RootCredentials> generatedCredentials) {
  private static final Logger LOG = LoggerFactory.getLogger(OpenedFolder.class);

  static OpenedFolder open(LockedFolder locked) {
    var run = locked.run();
    var settings = locked.settings();
    var data = locked.data();
    var clocks = run.platform().clocks();
    var network = run.platform().ports().peers();
    if (locked.isMember()) {
      ClusterFolder.requireReachableBuckets(data, settings.zone());
      locked.home().endMirrors();
    }

    var secrets = new HostSecrets(locked.home().configured(), data, locked.isReadOnly());
    var fence = new Fence(data);
    fence.requireAdmitted();
    var joining = settings.cluster().flatMap(ClusterSettings::join);
    secrets.findKey(() -> joining.flatMap(join -> ClusterKey.fetch(join, network)));
    var parts = checkedParts(locked);
    var joined =
        joining
            .filter(_ -> data.place().isEmpty())
            .map(
                join ->
                    ClusterFolder.join(
                        data, secrets, join, network, settings.rootKey(), clocks.wall()));
    var rootKey = run.stops().add("root key", RootKeys.open(settings.rootKey(), data.path()));
    parts.require(rootKey);

    upgrade(locked, secrets, rootKey);
    LOG.info("sized for {}", Machine.here().describe(settings.indexCache()));
    var time =
        NodeClock.start(data.path(), clocks.wall(), clocks.lead(), clocks.uptime(), run.workers());
    run.stops().add("clock", time);
    var opened =
        new OpenedFolder(
            locked, fence, parts, rootKey, secrets, time, joined, secrets.credentials(rootKey));
    if (!locked.isMember() && !locked.isReadOnly()) {
      locked.home().begin(rootKey.rotation().stage() == Stage.DONE);
    }
    opened.rotation().moveFiles();
    return opened;
  }

  /** Refuses a folder with a part that is missing or wrong, unless other nodes can refill it. */
  private static StoreParts checkedParts(LockedFolder locked) {
    var configured = locked.home().settings();
    var parts =
        StoreParts.of(locked.data(), configured.rootKey(), locked.run().platform().clocks().wall());
    if (!parts.flaws().stream()
        .allMatch(flaw -> Refill.canRefill(flaw, locked.data(), configured.zone()))) {
      throw parts.refusal(parts.flaws());
    }
    return parts;
  }

  /** Brings the folder of an earlier release up to date, and moves its secrets off the drives. */
  private static void upgrade(LockedFolder locked, HostSecrets secrets, RootKey rootKey) {
    var settings = locked.settings();
    var data = locked.data();
    var platform = locked.run().platform();
    UserPolicyReview.run(settings.accounts(), data.path());
    secrets.requireUsable();
    var clusterAddress =
        locked.isMember()
            ? Optional.of(PeerEndpoint.address(settings, data.place()))
            : Optional.<InetSocketAddress>empty();
    new FolderUpgrade(
            data,
            rootKey,
            settings.zone(),
            clusterAddress,
            platform.ports().peers(),
            platform.clocks().wall())
        .run(() -> SettingsTrial.run(locked, clusterAddress));
    secrets.moveOffDrive(rootKey);
    if (!locked.isReadOnly()) {
      locked.home().changeOthers(other -> secrets.clear(other, rootKey));
    }
  }

  NodeRun run() {
    return locked.run();
  }

  NodeConfiguration settings() {
    return locked.settings();
  }

  DataFolder data() {
    return locked.data();
  }

  boolean isReadOnly() {
    return locked.isReadOnly();
  }

  /** A member does so even without S3, since it stores the objects of the other nodes. */
  boolean storesObjects() {
    return settings().s3() || locked.isMember();
  }

  /** The machine's clock. */
  Clock wallClock() {
    return run().platform().clocks().wall();
  }

  /** Those of the root user at the start. */
  Credentials rootCredentials() {
    return settings()
        .rootCredentials()
        .or(() -> generatedCredentials.map(RootCredentials::credentials))
        .orElseThrow();
  }

  /** The steps that a rotation of the root key has left for this start. */
  FolderRotation rotation() {
    return new FolderRotation(data(), settings().zone(), rootKey, wallClock(), LOG::info);
  }

  /** Opens the certificate authority, or creates it. */
  ClusterAuthority openAuthority() {
    var authority = ClusterAuthority.open(DataFolder.tls(data().path()), rootKey, wallClock());
    authority.publish();
    return authority;
  }
}
