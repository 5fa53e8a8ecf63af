package coffer.node.config;

import coffer.stage.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The store that was last served at the path of a data folder. The host folder has a {@link
 * ClusterIdFile} for each such path, beside its {@link RememberedMount}. Methods block.
 */
@NullMarked
public final class RememberedStore {
  private static final Logger LOG = LoggerFactory.getLogger(RememberedStore.class);

  private final Path data;

  /** Empty without a host folder apart from the data. */
  private final Optional<RememberedMount> mount;

  private final NodeConfiguration given;
  private final Optional<ClusterIdFile> named;
  private Optional<ClusterIdFile> decisive;
  private NodeConfiguration expected;

  public RememberedStore(NodeConfiguration configuration) {
    this(configuration, Mount::of);
  }

  RememberedStore(NodeConfiguration configuration, RememberedMount.Probe probe) {
    given = configuration;
    named = configuration.clusterIdFile();
    decisive = named;
    expected = configuration;
    data = expected.data().toAbsolutePath().normalize();
    mount = RememberedMount.of(configuration.hostFolder(), data, probe);
  }

  /**
   * Returns the configuration with the remembered store as its {@code --cluster-id}, unless the
   * folder may get another.
   *
   * @throws StartException as {@link #requireMounted} does, for a node that joins a cluster
   */
  public NodeConfiguration configuration() {

    if (given.cluster().flatMap(ClusterSettings::join).isPresent()) {
      requireMounted();
    } else if (given.store().isEmpty() && ofKnownStore().filter(this::binds).isPresent()) {
      decisive = mount.map(known -> new ClusterIdFile(known.clusterIdFile()));
      expected = given.withStore(decisive.orElseThrow().read(data));
    }
    return expected;
  }

  private Optional<RememberedMount> ofKnownStore() {
    return mount.filter(known -> Files.exists(known.clusterIdFile()));
  }

  /** The operator's own file is deleted to get a new store, and that must be enough. */
  private boolean binds(RememberedMount known) {
    return named.isPresent() || DataFolder.exists(data) ? known.isUnmounted() : !known.wasDeleted();
  }

  /**
   * Opens or creates the store with the {@link #configuration}, and records it. A refusal names the
   * file that has caused it.
   *
   * @param home the folder with the store's identity, which may be a mirror
   */
  public <T> T open(Supplier<T> opening, Function<T, Path> home) {
    T opened;
    try {
      opened = opening.get();
    } catch (StartException refusal) {
      throw decisive.map(file -> file.explained(refusal, expected)).orElse(refusal);
    }
    named.ifPresent(file -> file.remember(home.apply(opened)));
    remember();
    return opened;
  }

  /**
   * For a join or a restore, which may fill a new disk, but not the mount point of a missing one.
   *
   * @throws StartException with the way out
   */
  public void requireMounted() {
    if (!DataFolder.exists(data)) {
      ofKnownStore()
          .ifPresent(
              known ->
                  known.requireMounted("the data folder " + data + " was", known.clusterIdFile()));
    }
  }

  /** Records the store in the data folder, if that is there. A failure is logged. */
  public void remember() {
    if (mount.isEmpty() || !DataFolder.exists(data)) {
      return;
    }
    try {
      mount.get().rememberWith(DataFolder.clusterIdOf(data));
    } catch (IOException | StartException failed) {
      LOG.error(
          "cannot write {} ({}): without --cluster-id, a start without the disk of {} would create"
              + " a new store",
          mount.get().clusterIdFile(),
          Reason.of(failed),
          data);
    }
  }
}
