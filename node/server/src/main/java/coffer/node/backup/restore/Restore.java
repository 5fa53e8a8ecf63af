package coffer.node.backup.restore;

import coffer.kms.rootkey.RootKey;
import coffer.node.backup.HeldGarbage;
import coffer.node.backup.NodeConnection;
import coffer.node.backup.SavedAuditLogs;
import coffer.node.backup.SavedGroups;
import coffer.node.backup.format.BlobIds;
import coffer.node.backup.format.Manifest;
import coffer.node.backup.format.PlaceLock;
import coffer.node.backup.place.BackupPlace;
import coffer.node.backup.place.PlaceFiles;
import coffer.node.backup.service.FrozenIndexes;
import coffer.node.backup.service.NodeCall;
import coffer.node.backup.service.NodeCall.Description;
import coffer.node.backup.service.RestoreMark;
import coffer.node.backup.service.RestoreMark.Position;
import coffer.node.backup.service.RestoreMark.Progress;
import coffer.node.index.SavedIndex;
import coffer.node.peer.placement.Scope;
import coffer.node.runtime.Count;
import coffer.node.runtime.pace.Heartbeat;
import coffer.node.runtime.scratch.Scratch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The restore of a backup through a running node into its empty cluster: first the blobs, then the
 * rows, last the buckets. Everything is checked before anything is written. An interrupted restore
 * goes on when it is repeated: without the blobs that the cluster has, and after the last row that
 * its {@link RestoreMark} names.
 */
public final class Restore {
  /** Batches of rows between two marks, each of about 1 MiB. */
  private static final int MARKED = 16;

  private final NodeConnection node;
  private final PlaceFiles files;
  private final Manifest manifest;
  private final BlobRestore blobs;
  private final boolean skipDamaged;
  private final Consumer<String> progress;
  private final Heartbeat heartbeat;

  /** The groups that are restored, the region's first, since it has the keys. */
  private final List<Source> sources = new ArrayList<>();

  private long rowBytes;
  private long missing;
  private long incomplete;
  private long refused;
  private long leftOut;
  private long objectsLeftOut;

  /**
   * What was restored.
   *
   * @param refused rows left out, since they had been changed on the disk before the backup
   * @param missing blobs that the backup does not have
   * @param leftOut objects, versions and uploads that consist of these, and what a damaged index
   *     has lost
   * @param incomplete restored blobs that lack a copy or a shard
   */
  public record Result(
      long buckets,
      long objects,
      long blobs,
      long refused,
      long missing,
      long leftOut,
      long incomplete) {}

  /** A saved group, and the group that gets its rows. */
  private record Source(String from, String to, SavedIndex index, BlobIds blobs) {}

  private Restore(
      PlaceFiles files,
      NodeConnection node,
      Manifest manifest,
      boolean skipDamaged,
      Consumer<String> progress) {
    this.files = files;
    this.node = node;
    this.manifest = manifest;
    this.skipDamaged = skipDamaged;
    this.progress = progress;
    heartbeat = new Heartbeat(progress);
    blobs = new BlobRestore(files, node, progress);
  }

  /** Whether a restore into the cluster of a running node has begun to write, and not ended. */
  public static boolean isUnfinished(Path data) throws IOException {
    try (var node = NodeConnection.open(data)) {
      return findBegun(node).isPresent();
    }
  }

  /** Whether a node serves the folder. */
  public static boolean isServed(Path data) {
    return NodeConnection.find(data)
        .map(
            node -> {
              try (node) {
                return true;
              } catch (IOException ended) {
                return false;
              }
            })
        .orElse(false);
  }

  /**
   * Restores a backup. Blocks.
   *
   * @param data the folder of a running node, which also gets temporary files
   * @param id of the backup
   * @param skipDamaged whether to go on without what the backup has lost; {@code progress} receives
   *     the names
   * @throws IOException with a sentence; nothing was written if the backup does not fit
   */
  public static Result run(
      Path data,
      BackupPlace place,
      String id,
      boolean skipDamaged,
      Clock clock,
      Consumer<String> progress)
      throws IOException {
    try (var node = NodeConnection.open(data);
        var lock = PlaceLock.readOnly(place, clock)) {
      var about = node.call(new NodeCall.Describe(), Description.class);
      var manifest = authentic(place, id, node, about, data);
      var targets = targets(manifest, about);
      var begun = findBegun(node);
      if (begun.isEmpty()) {
        var groups = new LinkedHashSet<>(targets.values());
        groups.add(Manifest.REGION);
        requireEmpty(node, groups, data);
      } else if (!begun.get().backup().equals(id)) {
        throw new IOException(
            "the restore of backup "
                + begun.get().backup()
                + " into the cluster of "
                + data
                + " was interrupted: repeat it with --backup "
                + begun.get().backup()
                + "; nothing was written");
      }
      var job = "restore-" + UUID.randomUUID();
      try (var held = HeldGarbage.hold(node, job);
          var scratch = Scratch.in(FrozenIndexes.folder(data, job))) {
        var restored =
            new Restore(new PlaceFiles(place, scratch), node, manifest, skipDamaged, progress)
                .restore(targets, held, begun, about, data);
        lock.requireHeld();
        node.call(new NodeCall.EndRestore());
        return restored;
      }
    }
  }

  /**
   * Reads a manifest, and checks that it was sealed under a root key of the node, whose file keys
   * the connection gives from then on.
   */
  static Manifest authentic(
      BackupPlace place, String id, NodeConnection node, Description about, Path data)
      throws IOException {
    var sealed = Manifest.read(place, id);
    var manifest = sealed.manifest();
    if (!about.has(manifest.rootKey())) {
      throw new IOException(
          "backup %s was made with a different root key than that of %s: it needs %s, and that has %s; nothing was written"
              .formatted(id, data, manifest.fingerprint(), RootKey.fingerprint(about.rootKey())));
    }
    if (manifest.wasRotating() && !about.rotated()) {
      throw new IOException(
          ("backup %s was made during a rotation, and needs the earlier root keys too: make the"
                  + " first folder with coffer restore --keys-only; nothing was written")
              .formatted(id));
    }
    var seal = new NodeCall.Seal(sealed.digest(), manifest.rootKey());
    if (!sealed.seal().equals(node.call(seal, String.class))) {
      throw new IOException("the manifest of backup " + id + " was changed; nothing was written");
    }
    node.reading(manifest);
    return manifest;
  }

  private static Optional<Progress> findBegun(NodeConnection node) throws IOException {
    var answer = node.call(new NodeCall.FindRestore());
    return answer.length == 0
        ? Optional.empty()
        : Optional.of(NodeCall.JSON.readValue(answer, Progress.class));
  }

  private static void requireEmpty(NodeConnection node, Collection<String> groups, Path data)
      throws IOException {
    for (var group : groups) {
      if (node.call(new NodeCall.IsEmpty(group))[0] == 0) {
        throw new IOException(
            "the cluster of "
                + data
                + " already has buckets, keys or users: restore into an empty one, or one bucket"
                + " with --bucket; nothing was written");
      }
    }
  }

  /**
   * The group that gets the buckets of each saved one. All general purpose buckets go where new
   * ones would, whichever group had them.
   */
  private static Map<String, String> targets(Manifest manifest, Description about)
      throws IOException {
    var targets = new LinkedHashMap<String, String>();
    // The region first, since it has the keys.
    var general = about.groupOf(new Scope.Region()).orElse(Manifest.REGION);
    targets.put(Manifest.REGION, general);
    for (var group : SavedGroups.directory(manifest).groups()) {
      if (group.scope() instanceof Scope.Region) {
        targets.put(group.name(), general);
        continue;
      }
      var target = about.groupOf(about.alone() ? new Scope.Zone(about.zone()) : group.scope());
      if (target.isEmpty()) {
        throw new IOException(
            "the backup has directory buckets of "
                + group.name()
                + ", and the cluster has no node in that zone; nothing was written");
      }
      targets.put(group.name(), target.get());
    }
    return targets;
  }

  /**
   * @param begun the mark of an interrupted restore
   */
  private Result restore(
      Map<String, String> targets,
      HeldGarbage held,
      Optional<Progress> begun,
      Description about,
      Path data)
      throws IOException {
    try (var saved =
        new SavedGroups(files, node, skipDamaged ? Optional.of(progress) : Optional.empty())) {
      for (var target : targets.entrySet()) {
        open(saved, target.getKey(), target.getValue());
      }
      if (begun.filter(Progress::dataWritten).isPresent()) {
        leftOut = Math.max(leftOut, begun.get().leftOut());
        refused = begun.get().refused();
        countIncomplete();
      } else {
        for (var source : sources) {
          source.index.forEachBlob(blob -> source.blobs.add(blob.blobId()));
        }
        requireWhole();
        SavedAuditLogs.restore(
            manifest, files, node, data, skipDamaged ? Optional.of(progress) : Optional.empty());
        mark(begun.orElse(new Progress(manifest.id(), false)));
        progress.accept("storing blobs as " + about.storage());
        restoreData(begun);
        held.requireHeld();
        mark(new Progress(manifest.id(), true, leftOut, refused, null));
      }

      long buckets = 0;
      long objects = -objectsLeftOut;
      for (var source : sources) {
        source.index.forEachNameBatch(RestoreMark.ROW, rows -> write(source, rows));
        for (var bucketId : saved.salvaged(source.from).lostBucketIds()) {
          var adopt =
              new NodeCall.AdoptObjects(source.to, bucketId, manifest.time().toEpochMilli());
          progress.accept(
              "the name, owner and settings of a bucket are lost, Object Lock included: its objects"
                  + " are in "
                  + node.call(adopt, String.class));
          buckets++;
        }
        buckets += source.index.buckets();
        objects += source.index.objects();
      }
      return new Result(buckets, objects, blobs.count(), refused, missing, leftOut, incomplete);
    }
  }

  /** For an attempt that finds the data written. */
  private void countIncomplete() throws IOException {
    for (var source : sources) {
      source.index.forEachBlob(blob -> source.blobs.add(blob.blobId()));
      var lost = blobs.lacking(source.blobs);
      incomplete += blobs.incomplete(source.to, source.blobs, lost, id -> id);
    }
  }

  private void open(SavedGroups saved, String from, String to) throws IOException {
    sources.add(new Source(from, to, saved.index(manifest, from), new BlobIds(files.scratch())));
    leftOut += saved.salvaged(from).losses();
  }

  /** Blobs that the backup never had do not count: nobody can expect them. */
  private void requireWhole() throws IOException {
    if (skipDamaged) {
      return;
    }
    long objects = 0;
    for (var source : sources) {
      var lost = blobs.lacking(source.blobs);
      if (blobs.hasLost(manifest, lost)) {
        objects +=
            source
                .index
                .damage(lost::contains, files.scratch())
                .forEachName(name -> progress.accept("lost in the backup: " + name));
      }
    }
    if (objects > 0) {
      throw BlobRestore.refusal(manifest, objects);
    }
  }

  private void mark(Progress reached) throws IOException {
    node.call(new NodeCall.MarkRestore(reached));
  }

  private void restoreData(Optional<Progress> begun) throws IOException {
    boolean again = begun.isPresent();
    var lost = new ArrayList<BlobIds>();
    try {
      for (var source : sources) {
        lost.add(blobs.restore(source.to, source.blobs, id -> id, again, this::requireWhole));
        missing += lost.getLast().size();
        incomplete += blobs.incomplete(source.to, source.blobs, lost.getLast(), id -> id);
      }
    } catch (SavedGroups.DamagedFileException damaged) {
      if (begun.isEmpty()) {
        // The cluster is still empty, and may take another backup.
        node.call(new NodeCall.EndRestore());
      }
      throw damaged;
    }
    progress.accept(Count.of(blobs.count(), "blob") + " restored; restoring the index");
    if (missing + leftOut == 0) {
      restoreAllRows(begun);
      return;
    }
    // What is left out may differ between attempts, so these begin with the first row.
    mark(new Progress(manifest.id(), false));
    for (int at = 0; at < sources.size(); at++) {
      restoreRows(sources.get(at), lost.get(at));
    }
  }

  private void restoreAllRows(Optional<Progress> begun) throws IOException {
    var written = begun.map(Progress::written);
    refused = written.isPresent() ? begun.orElseThrow().refused() : 0;
    for (var source : sources) {
      if (written.isPresent() && !written.get().group().equals(source.from)) {
        continue;
      }
      var batches = new long[1];
      source.index.forEachDataBatchAfter(
          HexFormat.of().parseHex(written.map(Position::key).orElse("")),
          rows -> {
            write(source, rows);
            if (++batches[0] % MARKED == 0) {
              var last =
                  new Position(source.from, HexFormat.of().formatHex(SavedIndex.lastKey(rows)));
              mark(new Progress(manifest.id(), false, 0, refused, last));
            }
          });
      written = Optional.empty();
    }
  }

  private void restoreRows(Source source, BlobIds lost) throws IOException {
    var damage = source.index.damage(lost::contains, files.scratch());
    leftOut += damage.forEachName(name -> progress.accept("left out, its data is lost: " + name));
    objectsLeftOut += damage.objects();
    source.index.forEachDataBatch(damage, rows -> write(source, rows));
    var hide = new NodeCall.HideObjects(source.from, source.to, manifest.unbound());
    damage.forEachHiddenBatch(rows -> node.call(hide, rows));
  }

  private void write(Source source, byte[] rows) throws IOException {
    var call = new NodeCall.WriteRows(source.from, source.to, manifest.unbound());
    refused += ByteBuffer.wrap(node.call(call, rows)).getInt();
    rowBytes += rows.length;
    heartbeat.offer(() -> "%,d MiB of the index restored so far".formatted(rowBytes >> 20));
  }
}
