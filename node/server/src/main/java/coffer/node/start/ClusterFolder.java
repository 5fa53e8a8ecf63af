package coffer.node.start;

import coffer.kms.rootkey.PassphraseRule;
import coffer.kms.rootkey.RootKeyException;
import coffer.kms.rootkey.RootKeySource;
import coffer.kms.rootkey.RootKeys;
import coffer.node.cluster.join.JoinClient;
import coffer.node.cluster.join.JoinReply;
import coffer.node.cluster.join.JoinTokens;
import coffer.node.cluster.local.LocalCluster;
import coffer.node.config.ClusterSettings;
import coffer.node.config.DataFolder;
import coffer.node.config.DataFolder.Place;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.NodeOptions;
import coffer.node.config.StartException;
import coffer.node.folder.host.HostSecrets;
import coffer.node.folder.mirror.Home;
import coffer.node.folder.part.StoreParts;
import coffer.node.index.StoppedIndex;
import coffer.node.peer.Member;
import coffer.node.peer.PeerNetwork;
import coffer.node.peer.tls.ClusterAuthority;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The setup of data folders as members of a cluster: the first one by {@code init}, the others by
 * joining.
 */
public final class ClusterFolder implements LocalCluster.Commands {
  /** Short, since whoever has a token can join and read all data. */
  public static final Duration TOKEN_VALIDITY = Duration.ofHours(1);

  private final Map<String, String> environment;
  private final Clock clock;

  public ClusterFolder(Map<String, String> environment, Clock clock) {
    this.environment = Map.copyOf(environment);
    this.clock = clock;
  }

  /** The folder of the certificate authority. */
  public static Path tls(Path data) {
    return DataFolder.tls(data);
  }

  /**
   * Creates the first data folder of a cluster; repeating it changes nothing.
   *
   * @throws StartException when the folder belongs to another cluster
   */
  public static ClusterToken init(NodeConfiguration settings, Clock clock) {
    var cluster =
        settings.cluster().orElseThrow(() -> new StartException("init needs --cluster-host"));
    try (var home = Home.choose(settings, Set.of())) {
      if (DataFolder.exists(settings.data())) {
        requireReachableBuckets(DataFolder.openUnlocked(settings.data()), settings.zone());
      }
      home.endMirrors();
    }
    StoreParts.requireStoreOrNew(settings.data(), settings.store());
    try (var folder = DataFolder.open(settings.data(), settings.zone(), settings.store())) {
      if (folder.place().filter(place -> !place.foundsRegion()).isPresent()) {
        throw new StartException("the data folder " + folder.path() + " has joined a cluster");
      }
      var secrets = new HostSecrets(settings, folder);
      try (var rootKey = secrets.openKey()) {
        ClusterAuthority.open(tls(folder.path()), rootKey, clock);
        secrets.credentials(rootKey);
      }
      folder.save(new Place(cluster.host(), cluster.portOrDefault(), true, true));
    }
    return token(settings, clock);
  }

  /**
   * Refuses to turn a standalone store into a cluster that could not reach all its buckets. A
   * standalone node keeps every directory bucket in its own zone's group, but a cluster looks in
   * the zone that the name gives, and there is no way back.
   */
  static void requireReachableBuckets(DataFolder folder, String zone) {
    if (folder.place().isPresent()) {
      return;
    }
    var stranded = StoppedIndex.bucketsOfOtherZones(folder.path(), zone);
    if (!stranded.isEmpty()) {
      throw new StartException(
          ("a cluster could not reach these directory buckets, because their names do not have this"
                  + " node's zone %s: %s. Start without --cluster-host. Then copy their objects to"
                  + " other buckets and delete them, or make a backup and restore it into a new"
                  + " cluster with their zones")
              .formatted(zone, String.join(", ", stranded)));
    }
  }

  /** Creates a join token for the cluster of a data folder, which a running node may be using. */
  public static ClusterToken token(NodeConfiguration settings, Clock clock) {
    return token(settings, TOKEN_VALIDITY, clock);
  }

  /** Creates a token that lasts for the given time. */
  public static ClusterToken token(NodeConfiguration settings, Duration validity, Clock clock) {
    var cluster = DataFolder.clusterIdOf(settings.data());
    try (var rootKey = RootKeys.open(settings.rootKey(), settings.data())) {
      var authority = ClusterAuthority.open(tls(settings.data()), rootKey, clock);
      return new ClusterToken(
          cluster, JoinTokens.make(rootKey, cluster, authority, validity, clock));
    }
  }

  /**
   * Joins a cluster by asking one of its nodes for keys and members, and stores these.
   *
   * @return the members to announce this node to
   */
  static List<Member> join(
      DataFolder folder,
      HostSecrets secrets,
      ClusterSettings.Join join,
      PeerNetwork network,
      RootKeySource source,
      Clock clock) {
    if (source instanceof RootKeySource.Passphrase(char[] characters)) {
      try {
        PassphraseRule.require(characters);
      } catch (RootKeyException weak) {
        throw new StartException(
            weak.getMessage()
                + ". If the cluster has this passphrase, first change it with coffer root-key"
                + " passphrase on the node that --join names");
      }
    }
    var reply =
        JoinClient.join(network, join.host(), join.port(), join.clusterId(), join.tokenToJoin());
    try {
      keep(folder, secrets, reply, source, clock);
    } finally {
      reply.clear();
    }
    return reply.members();
  }

  private static void keep(
      DataFolder folder, HostSecrets secrets, JoinReply reply, RootKeySource source, Clock clock) {
    reply.rootKey().install(source, folder.path());
    try (var rootKey = RootKeys.open(source, folder.path())) {
      ClusterAuthority.adopt(
          tls(folder.path()), rootKey, reply.authority(), reply.authorityKey(), clock);
      reply.rootCredentials().ifPresent(given -> secrets.save(given, rootKey));
    }
  }

  @Override
  public void init(Path data, String zone, String clusterHost, int clusterPort) {
    init(
        NodeConfiguration.of(
            NodeOptions.ofFirstNode(data, zone, clusterHost, clusterPort), environment),
        clock);
  }

  @Override
  public ClusterToken token(Path data) {
    return token(settings(NodeOptions.ofFolder(data.toString(), null)), clock);
  }

  private NodeConfiguration settings(NodeOptions options) {
    return NodeConfiguration.of(options, environment);
  }
}
