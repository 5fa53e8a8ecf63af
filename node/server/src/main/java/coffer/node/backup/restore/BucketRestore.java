package coffer.node.backup.restore;

import coffer.node.backup.HeldGarbage;
import coffer.node.backup.NodeConnection;
import coffer.node.backup.SavedGroups;
import coffer.node.backup.format.BlobIds;
import coffer.node.backup.format.Manifest;
import coffer.node.backup.format.PlaceLock;
import coffer.node.backup.place.BackupPlace;
import coffer.node.backup.place.PlaceFiles;
import coffer.node.backup.resume.UnusedIds;
import coffer.node.backup.service.FrozenIndexes;
import coffer.node.backup.service.NodeCall;
import coffer.node.backup.service.NodeCall.Description;
import coffer.node.backup.service.NodeCall.FoundBucket;
import coffer.node.backup.service.NodeCall.From;
import coffer.node.index.NewIds;
import coffer.node.index.ObjectRestore.Target;
import coffer.node.index.SavedBucket;
import coffer.node.index.SavedIndex;
import coffer.node.index.SavedVersion;
import coffer.node.index.record.RestorePlacement;
import coffer.node.peer.placement.Scope;
import coffer.node.runtime.Count;
import coffer.node.runtime.pace.Heartbeat;
import coffer.node.runtime.scratch.Scratch;
import coffer.node.runtime.scratch.ScratchTable;
import coffer.store.bucket.BucketNames;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The restore of one bucket, or of the objects under a prefix, into a cluster that is in use. First
 * it asks which objects the cluster lacks, then it writes their blobs, then the bucket if there is
 * none, then their rows. An interrupted restore can be repeated, and keeps the blobs that it has
 * written under its {@link UnusedIds}.
 */
public final class BucketRestore {
  private final NodeConnection node;
  private final Manifest manifest;
  private final Request request;
  private final SavedIndex region;
  private final SavedBucket saved;
  private final From from;
  private final UnusedIds unused;
  private final Consumer<String> report;
  private final Heartbeat heartbeat;

  /** Whether the cluster has a key, by its ARN and the ID of a material. */
  private final Map<List<String>, Boolean> keys = new HashMap<>();

  private final Set<String> reportedOfKeys = new HashSet<>();

  /** The versions to write, by their number in the order of the pages. */
  private final ScratchTable planned;

  private final BlobIds wanted;
  private long seen;

  private long restored;
  private long there;
  private long kept;
  private long unversioned;
  private long leftOut;
  private long refused;

  /**
   * What to restore.
   *
   * @param bucket its name in the backup
   * @param prefix of the keys; empty for all
   * @param as the bucket that gets the objects; created if there is none
   * @param overwrite whether objects that it has are replaced
   * @param withKeys whether KMS keys that the cluster lacks are restored, too
   * @param skipDamaged whether to go on without the objects whose data the backup has lost
   */
  public record Request(
      String bucket,
      String prefix,
      String as,
      boolean overwrite,
      boolean withKeys,
      boolean skipDamaged) {}

  /**
   * Numbers of objects and older versions.
   *
   * @param created whether the bucket was
   * @param expiring whether it has lifecycle rules: disabled ones if created, else enabled ones
   * @param there the bucket had them
   * @param kept the bucket has others in their place
   * @param unversioned older versions, for a bucket without versioning
   * @param leftOut their data or their key is lacking
   * @param refused rows left out, since they had been changed on the disk before the backup
   * @param incomplete restored blobs that lack a copy or a shard
   */
  public record Result(
      boolean created,
      boolean expiring,
      long restored,
      long there,
      long kept,
      long unversioned,
      long leftOut,
      long refused,
      long incomplete) {}

  private BucketRestore(
      NodeConnection node,
      Manifest manifest,
      Request request,
      SavedIndex region,
      SavedBucket saved,
      String group,
      UnusedIds unused,
      Scratch scratch,
      Consumer<String> report) {
    this.node = node;
    this.manifest = manifest;
    this.request = request;
    this.region = region;
    this.saved = saved;
    this.unused = unused;
    planned = scratch.table();
    wanted = new BlobIds(scratch);
    this.report = report;
    heartbeat = new Heartbeat(report);
    from = new From(group, manifest.unbound());
  }

  /**
   * Restores objects. Blocks.
   *
   * @param data the folder of a running node, which also gets temporary files
   * @param id of the backup
   * @param report receives sentences about the progress, and the name of each object left out
   * @throws IOException with a sentence
   */
  public static Result run(
      Path data,
      BackupPlace place,
      String id,
      Request request,
      Clock clock,
      Consumer<String> report)
      throws IOException {
    if (!BucketNames.valid(request.as)
        || BucketNames.kindOf(request.as) != BucketNames.kindOf(request.bucket)) {
      throw new IOException(request.as + " is not a valid name for this type of bucket");
    }
    var job = "restore-" + UUID.randomUUID();
    try (var node = NodeConnection.open(data);
        var lock = PlaceLock.readOnly(place, clock)) {
      var about = node.call(new NodeCall.Describe(), Description.class);
      var manifest = Restore.authentic(place, id, node, about, data);
      requireReady(node, about, request);
      var attempt = String.join("/", id, request.bucket, request.as, request.prefix);
      try (var held = HeldGarbage.hold(node, job);
          var scratch = Scratch.in(FrozenIndexes.folder(data, job));
          var unused =
              UnusedIds.take(
                      FrozenIndexes.isOwn(data) ? data : scratch.folder(), attempt, clock.millis())
                  .orElseThrow(
                      () -> new IOException("another command is restoring these objects"))) {

        var files = new PlaceFiles(place, scratch);
        try (var groups =
            new SavedGroups(
                files, node, request.skipDamaged ? Optional.of(report) : Optional.empty())) {
          var group = groups.holding(manifest, request.bucket);
          var restore =
              new BucketRestore(
                  node,
                  manifest,
                  request,
                  groups.index(manifest, Manifest.REGION),
                  groups.index(manifest, group).bucket(request.bucket).orElseThrow(),
                  group,
                  unused,
                  scratch,
                  report);
          restore.leftOut = groups.salvaged(group).losses();
          var result = restore.restore(about, new BlobRestore(files, node, report), held);
          lock.requireHeld();
          return result;
        }
      }
    }
  }

  private static void requireReady(NodeConnection node, Description about, Request request)
      throws IOException {
    if (node.call(new NodeCall.FindRestore()).length > 0) {
      throw new IOException("a full restore into this cluster has to finish first");
    }
    var zone = BucketNames.zone(request.as).filter(named -> !about.alone());
    if (zone.isPresent() && about.groupOf(Scope.of(zone)).isEmpty()) {
      throw new IOException(
          "the cluster has no node in zone " + zone.get() + ": name another bucket with --as");
    }
  }

  private Result restore(Description about, BlobRestore blobs, HeldGarbage held)
      throws IOException {
    var found = open(about, false);
    var ids = unused.ids().keepingCopies(found.copies());
    refused += saved.forEachPage(request.prefix, page -> plan(page, found, ids));
    if (seen + refused == 0 && !request.prefix.isEmpty()) {
      throw new IOException(
          "backup " + manifest.id() + " has no key with this prefix in " + request.bucket);
    }
    BlobRestore.OnDamage check = () -> requireWhole(blobs);
    check.check();

    var lost = blobs.restore(found.group(), wanted, ids::blob, unused.resumed(), check);
    long incomplete = blobs.incomplete(found.group(), wanted, lost, ids::blob);
    held.requireHeld();
    unused.use();
    var bucket = open(about, true);
    if (found.id() != null && !found.id().equals(bucket.id())) {
      throw new IOException(request.as + " was deleted in the meantime: repeat the restore");
    }
    var defaultKey = saved.bucket().encryption().pinnedKeyArn();
    if (bucket.created() && defaultKey.isPresent()) {
      hasKey(defaultKey.get(), "");
    }
    var write = new NodeCall.WriteObjects(from, target(bucket), ids);
    forEachPlanned(
        page -> {
          var whole = without(page, lost, "left out, its data is lost: ");
          SavedBucket.forEachBatch(
              whole, rows -> refused += ByteBuffer.wrap(node.call(write, rows)).getInt());
          restored += whole.stream().filter(version -> !version.isMarker()).count();
          heartbeat.offer(() -> Count.of(restored, "object") + " restored so far");
        });
    held.requireHeld();
    return new Result(
        bucket.created(),
        bucket.expiring(),
        restored,
        there,
        kept,
        unversioned,
        leftOut,
        refused,
        incomplete);
  }

  private FoundBucket open(Description about, boolean create) throws IOException {
    var zone = BucketNames.zone(request.as).map(named -> about.alone() ? about.zone() : named);
    var call =
        new NodeCall.OpenBucket(
            from, request.bucket, request.as, zone.orElse(null), unused.ids().millis(), create);
    return NodeCall.JSON.readValue(node.call(call, saved.row()), FoundBucket.class);
  }

  private Target target(FoundBucket bucket) {
    return new Target(request.as, String.valueOf(bucket.id()), bucket.group(), request.overwrite);
  }

  private void plan(List<SavedVersion> page, FoundBucket bucket, NewIds ids) throws IOException {
    if (request.overwrite && request.withKeys) {
      // The plan depends on the state in which the keys come back.
      for (var version : page) {
        hasAllKeys(version);
      }
    }
    var placements =
        bucket.id() == null
            ? Collections.nCopies(page.size(), RestorePlacement.CURRENT)
            : List.of(
                NodeCall.JSON.readValue(
                    node.call(
                        new NodeCall.PlanObjects(from, target(bucket), ids),
                        SavedBucket.encode(page)),
                    RestorePlacement[].class));
    for (int at = 0; at < page.size(); at++) {
      var version = page.get(at);
      count(version, placements.get(at));
      if (placements.get(at).isWritten() && hasKey(version)) {
        planned.put(key(seen), 0);
        version.blobs().forEach(wanted::add);
      } else if (placements.get(at) == RestorePlacement.KEY_UNUSABLE && hasKey(version)) {
        leftOut++;
        report.accept(
            "not overwritten, the KMS key of the saved object is not enabled: " + version.name());
      }
      seen++;
    }
    heartbeat.offer(() -> Count.of(seen, "object") + " of the backup examined so far");
  }

  private void count(SavedVersion version, RestorePlacement placement) {
    int objects = version.isMarker() ? 0 : 1;
    switch (placement) {
      case THERE -> there += objects;
      case KEPT -> kept += objects;
      case UNVERSIONED -> unversioned += objects;
      case OLDER -> kept += version.isCurrent() ? 1 : 0;
      case CURRENT, ON_TOP, MENDED, KEY_UNUSABLE -> {}
    }
  }

  private boolean hasKey(SavedVersion version) throws IOException {
    if (hasAllKeys(version)) {
      return true;
    }
    leftOut++;
    report.accept("left out, its KMS key is missing: " + version.name());
    return false;
  }

  private boolean hasAllKeys(SavedVersion version) throws IOException {
    var own = version.keyArn();
    boolean all = own.isEmpty() || hasKey(own.get(), version.materialId());
    for (var arn : version.partKeyArns()) {
      all &= hasKey(arn, "");
    }
    return all;
  }

  private void reportOnce(String sentence) {
    if (reportedOfKeys.add(sentence)) {
      report.accept(sentence);
    }
  }

  private boolean hasKey(String arn, String materialId) throws IOException {
    var known = keys.get(List.of(arn, materialId));
    if (known == null) {
      var row = region.keyRow(arn);
      var call =
          new NodeCall.EnsureKey(
              manifest.unbound(), request.withKeys, manifest.created(), materialId);
      var answer = row.isPresent() ? node.call(call, row.get()) : new byte[] {0};
      known = answer[0] == 1;
      keys.put(List.of(arn, materialId), known);
      if (answer.length > 1) {
        reportOnce("warning: " + new String(answer, 1, answer.length - 1, StandardCharsets.UTF_8));
      }
      if (!known) {
        reportOnce(
            row.isPresent() && !request.withKeys
                ? "the cluster does not have the key " + arn + ": --with-keys restores it"
                : "the backup does not have the key " + arn);
      }
    }
    return known;
  }

  /** Blobs that the backup never had do not count: nobody can expect them. */
  private void requireWhole(BlobRestore blobs) throws IOException {
    if (!request.skipDamaged) {
      var lost = blobs.lacking(wanted);
      if (blobs.hasLost(manifest, lost)) {
        leftOut = 0;
        forEachPlanned(page -> without(page, lost, "lost in the backup: "));
        throw BlobRestore.refusal(manifest, leftOut);
      }
    }
  }

  /** Reports the versions that consist of lost blobs, and returns the others. */
  private List<SavedVersion> without(List<SavedVersion> page, BlobIds lost, String sentence)
      throws IOException {
    var whole = new ArrayList<SavedVersion>();
    for (var version : page) {
      if (lost.size() > 0 && version.blobs().stream().anyMatch(lost::contains)) {
        leftOut++;
        report.accept(sentence + version.name());
      } else {
        whole.add(version);
      }
    }
    return whole;
  }

  private static byte[] key(long number) {
    return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
  }

  private void forEachPlanned(SavedBucket.Pages visitor) throws IOException {
    var number = new long[1];
    saved.forEachPage(
        request.prefix,
        page -> {
          var chosen = new ArrayList<SavedVersion>();
          for (var version : page) {
            if (planned.contains(key(number[0]++))) {
              chosen.add(version);
            }
          }
          visitor.accept(chosen);
        });
  }
}
