package coffer.node.cli;

import coffer.node.backup.format.Manifest;
import coffer.node.backup.place.BackupPlace;
import coffer.node.backup.restore.BucketRestore;
import coffer.node.backup.restore.Restore;
import coffer.node.cli.folder.FolderRestore;
import coffer.node.cli.option.LocalOnly;
import coffer.node.config.NodeConfiguration;
import coffer.node.config.NodeOptions;
import coffer.node.config.RememberedStore;
import coffer.node.config.StartException;
import coffer.node.config.UserPath;
import coffer.node.folder.mirror.Home;
import coffer.node.runtime.Count;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code coffer restore}. */
@LocalOnly("it handles key material")
@Command(
    name = "restore",
    customSynopsis = "coffer restore --from PLACE [OPTIONS]",
    description = {
      "Restores a backup into an empty data folder, or into the empty cluster of a running node.",
      "With --bucket it restores one bucket, or a part of it, into a cluster that is in use.",
      "It needs the passphrase or external key that seals the root key, or else a copy of that key."
    })
final class RestoreCommand implements Runnable {
  @Option(
      names = "--from",
      paramLabel = "PLACE",
      description = "a folder or s3://BUCKET/PREFIX, as given to coffer backup --to")
  private @Nullable String place;

  @Option(
      names = "--backup",
      paramLabel = "ID",
      description = "a backup that coffer backup list shows (default: the newest)")
  private @Nullable String id;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "an empty folder, or that of a running node (default: data)")
  private @Nullable String data;

  @Option(
      names = "--drive",
      paramLabel = "DIR",
      description = "an empty folder on a further drive of the new node; can be repeated")
  private List<String> drives = new ArrayList<>();

  @Option(names = "--host-folder", hidden = true, description = "host folder of the new node")
  private @Nullable String hostFolder;

  @Option(
      names = "--root-key",
      paramLabel = "FILE",
      description =
          "the file that coffer root-key export wrote, or a copy of root-key or root-key.sealed")
  private @Nullable String rootKey;

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description = "zone of the new folder (default: that of the node that made the backup)")
  private @Nullable String zone;

  @Option(
      names = "--keys-only",
      description =
          "creates the folder of a new cluster's first node with only the root key and credentials")
  private boolean keysOnly;

  @Option(
      names = "--skip-damaged",
      description = "skips and lists the objects whose data is missing or damaged in the backup")
  private boolean skipDamaged;

  @Mixin private BucketRestoreOptions part = new BucketRestoreOptions();

  @Option(names = "--config", paramLabel = "FILE", description = "configuration file of the node")
  private @Nullable String config;

  @Override
  public void run() {
    var request = part.request(skipDamaged);
    if (request.isPresent() && (keysOnly || zone != null)) {
      throw new StartException(
          "--keys-only and --zone make a new folder, and --bucket needs a running node");
    }
    var home = Home.find(settings()).data();
    // The drives also lead to a node that runs from a mirror.
    boolean running =
        home.equals(settings().data()) && (Restore.isServed(home) || request.isPresent());
    if (!drives.isEmpty() && (keysOnly || running)) {
      throw new StartException(
          keysOnly
              ? "--keys-only writes to no drive: give --drive to coffer serve"
              : "--drive is for a restore into empty folders: a running node uses the drives that"
                  + " it has");
    }
    if (running && !keysOnly && (zone != null || rootKey != null)) {
      System.err.println(
          "coffer: warning: --zone and --root-key have no effect on a running node, which has its"
              + " own");
    }
    if (keysOnly && skipDamaged) {
      System.err.println("coffer: warning: --skip-damaged has no effect with --keys-only");
    }
    try (var named = Places.of("--from", place)) {
      var chosen = id == null ? newest(named) : id;
      if (request.isPresent()) {
        var result =
            BucketRestore.run(
                home, named, chosen, request.get(), Clock.systemUTC(), RestoreCommand::tell);
        BucketRestoreOptions.summary(chosen, request.get(), result).forEach(RestoreCommand::tell);
        tellRedundancy(result.incomplete());
        requireComplete(result.leftOut(), result.refused());
        return;
      }
      var remembered = new RememberedStore(settings());
      if (!Restore.isServed(home)) {
        remembered.requireMounted();
      }
      if (keysOnly) {
        FolderRestore.keys(settings(), chosenZone(), keyFile(), named, chosen);
        remembered.remember();
        tell("made " + settings().data() + " with the keys of backup " + chosen);
        return;
      }
      var restored = restore(home, named, chosen);
      if (!running) {
        remembered.remember();
      }
      System.out.println(
          "coffer: restored backup %s: %s, %s, %s"
              .formatted(
                  chosen,
                  Count.of(restored.buckets(), "bucket"),
                  Count.of(restored.objects(), "object"),
                  Count.of(restored.blobs(), "blob")));
      tell(
          "any webhooks, replication and lifecycle rules are paused: run \"coffer resume\" if this"
              + " store takes the place of its original");
      tellRedundancy(restored.incomplete());
      requireComplete(restored.leftOut(), restored.refused());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static void tellRedundancy(long incomplete) {
    if (incomplete > 0) {
      System.err.println(
          "coffer: warning: %s not yet have all copies or shards in place, because a node or drive was down or full. Running nodes repair this: keep the backup until coffer status reports healthy"
              .formatted(Count.of(incomplete, "restored blob does", "restored blobs do")));
    }
  }

  private static void requireComplete(long leftOut, long refused) {
    if (leftOut + refused > 0) {
      throw new StartException(
          "the restore is incomplete: %s left out as listed"
                  .formatted(Count.of(leftOut, "item was", "items were"))
              + (refused == 0
                  ? ""
                  : ", as well as %s that had been modified on disk"
                      .formatted(Count.of(refused, "index row"))));
    }
  }

  private static String newest(BackupPlace named) throws IOException {
    var ids = Manifest.ids(named);
    if (ids.isEmpty()) {
      throw new StartException("there are no backups in " + named);
    }
    return ids.getLast();
  }

  private Restore.Result restore(Path folder, BackupPlace named, String chosen) throws IOException {
    if (Restore.isServed(folder)) {
      return Restore.run(
          folder, named, chosen, skipDamaged, Clock.systemUTC(), RestoreCommand::tell);
    }
    return FolderRestore.run(
        this::settings,
        chosenZone(),
        keyFile(),
        named,
        chosen,
        skipDamaged,
        Clock.systemUTC(),
        RestoreCommand::tell);
  }

  private Optional<String> chosenZone() {
    return Optional.ofNullable(zone);
  }

  private Optional<Path> keyFile() {
    return Optional.ofNullable(rootKey).map(UserPath::of);
  }

  private NodeConfiguration settings() {
    return NodeConfiguration.of(
        NodeOptions.ofFolder(data, config, drives).withHostFolder(hostFolder), System.getenv());
  }

  private static void tell(String text) {
    System.out.println("coffer: " + text);
  }
}
