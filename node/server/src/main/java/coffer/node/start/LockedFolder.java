package coffer.node.start;

import coffer.node.config.ClusterSettings;
import coffer.node.config.DataFolder;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.VitalFiles;
import coffer.node.folder.FolderSpace;
import coffer.node.folder.Overlay;
import coffer.node.folder.mirror.Home;
import coffer.node.folder.part.StoreParts;
import coffer.node.runtime.dispatch.CarrierWatch;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Phase 1 of a start: the node's folder is found or created, and locked. No key is open yet.
 *
 * @param home the data folder, or the mirror that stands in for it
 * @param settings those of the home, or of its overlay while the node runs for reading only
 * @param data the folder of these settings
 * @param isMember whether the node belongs to a cluster, or is about to found or join one
 * @param isFull whether the node runs for reading only because its disk is full
 */
record LockedFolder(
    NodeRun run,
    Home home,
    NodeConfiguration settings,
    DataFolder data,
    boolean isMember,
    boolean isFull,
    FolderWatch watch) {
  private static final Logger LOG = LoggerFactory.getLogger(LockedFolder.class);

  /**
   * @param ranOutOfRoom whether an attempt to start for writing has failed on a full disk
   */
  static LockedFolder lock(NodeRun run, Home home, boolean ranOutOfRoom) {
    var stops = run.stops();
    stops.add(
        "watch of virtual threads",
        run.workers()
            .every(CarrierWatch.INTERVAL, "watch of virtual threads", new CarrierWatch()::check));
    boolean full =
        Overlay.isPossibleFor(home.settings())
            && (ranOutOfRoom || FolderSpace.isExhausted(home.settings().data()));
    var settings = writableSettings(home, full, stops);
    // A certificate that cannot be used is refused before a store is created.
    settings
        .clients()
        .certificate()
        .ifPresent(own -> own.open(run.platform().clocks().wall().instant()));

    var data = openData(settings);
    // The lock keeps a new mirror out of the folder while old parts may still write there.
    stops.addStepAfterAll("data folder", data::close);
    boolean member = settings.cluster().isPresent() || data.place().isPresent();
    var watch = new FolderWatch(data.path(), member, run.supervision().displaced(), run.workers());
    stops.add("watch of the data folder", watch);
    return new LockedFolder(run, home, settings, data, member, full, watch);
  }

  /** The settings with a folder that can be written: the node's own, or an overlay of it. */
  private static NodeConfiguration writableSettings(Home home, boolean full, StopOrder stops) {
    var folder = home.settings().data();
    boolean readOnly = Overlay.isNeededFor(folder);
    if (!readOnly && !full) {
      VitalFiles.mendSecretsInUse(home.settings());
      return home.settings();
    }
    if (!readOnly) {
      // The drives are opened in place, and get new files as soon as they have room.
      DataFolder.requireOwner(folder);
    }
    var overlay =
        stops.add(
            "overlay of the data folder", Overlay.of(home.settings(), home.folderOfCommands()));
    home.freeze();
    LOG.error(
        "STARTING FOR READING ONLY, because {} is on a {} file system. Temporary files and"
            + " the audit log are in {}",
        folder,
        readOnly ? "read-only" : "full",
        overlay.settings().data());
    return overlay.settings();
  }

  /** A node that joins may have nothing but the chunks of the node that it replaces. */
  private static DataFolder openData(NodeConfiguration settings) {
    var joining = settings.cluster().flatMap(ClusterSettings::join);
    if (joining
        .flatMap(join -> StoreParts.ownerOfLoneChunks(settings.data(), join.clusterId()))
        .isEmpty()) {
      StoreParts.requireStoreOrNew(
          settings.data(), settings.store().filter(_ -> joining.isEmpty()));
    }
    joining.ifPresent(join -> Joining.chooseId(settings, join));
    return DataFolder.open(
        settings.data(),
        settings.zone(),
        joining.map(ClusterSettings.Join::clusterId).or(settings::store));
  }

  /** The path of the home, also while the node writes to an overlay of it. */
  Path homePath() {
    return home.settings().data();
  }

  /** Whether the node runs for reading only, in an overlay. */
  boolean isReadOnly() {
    return !homePath().equals(data.path());
  }

  /** Stops all parts of the node, unless another folder has taken this one's place. Blocks. */
  void stopNode() {
    watch.lookNow();
    run.stops().stopAll();
  }
}
