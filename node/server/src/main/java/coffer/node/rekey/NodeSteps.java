package coffer.node.rekey;

import coffer.admin.AdminException;
import coffer.kms.rootkey.RootKey;
import coffer.kms.rootkey.Rotation;
import coffer.node.index.GroupRows;
import coffer.node.index.IndexNode;
import coffer.node.object.Reencryptor;
import coffer.node.peer.placement.GroupDirectory;
import coffer.node.rekey.RekeyEvent.Kind;
import coffer.node.runtime.Count;
import coffer.node.storage.drive.Drives;
import coffer.node.storage.quarantine.Quarantine;
import coffer.stage.Reason;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.Buckets;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The steps that a node takes for the one that leads a run. Each blocks.
 *
 * @param objects empty on a standalone node that serves only the KMS API
 * @param clock dates this node's garbage
 */
public record NodeSteps(
    IndexNode index,
    LeakedKeys keys,
    Optional<ObjectServices> objects,
    Drives drives,
    Quarantine quarantine,
    RootKey rootKey,
    InstantSource clock) {
  /**
   * @param collectGarbage deletes the garbage of the groups that this node leads, without the usual
   *     grace period
   */
  public record ObjectServices(Reencryptor reencryptor, Buckets buckets, Runnable collectGarbage) {}

  enum Action {
    /** Counts as if the run had not begun, when all material is leaked. */
    PREVIEW,
    COUNT,
    REENCRYPT_UPLOADS,
    REENCRYPT,
    COLLECT_GARBAGE,
    ERASE_BLOBS
  }

  /**
   * @param group whose buckets are counted or re-encrypted
   * @param untilMillis the date of the last garbage that has to be collected
   */
  record Step(Action action, Leak leak, @Nullable String group, long untilMillis) {}

  /**
   * @param rootKey its fingerprint
   * @param rotating whether the node's files still have secrets under an earlier root key
   */
  record Standing(String rootKey, boolean rotating, List<String> groups, long nowMillis) {}

  /** Returns once this node obeys every change of keys that was made before the call. */
  Standing synchronize() {
    index.obeyKeyRing().toCompletableFuture().join();
    return new Standing(
        rootKey.fingerprint(),
        rootKey.rotation().stage() != Rotation.Stage.DONE,
        wholeGroups(),
        clock.millis());
  }

  private List<String> wholeGroups() {
    return whole(index.index().groups(), index::holds);
  }

  /**
   * Leaves out a replica on an index node that is being filled or closed. The objects that it lacks
   * would pass for safe.
   */
  static List<String> whole(List<String> replicas, Predicate<String> held) {
    return replicas.stream()
        .filter(group -> !group.equals(GroupDirectory.OBJECTS) || held.test(group))
        .toList();
  }

  void take(Step step, Reporter reporter) throws IOException {
    index.caughtUp().toCompletableFuture().join();
    switch (step.action()) {
      case PREVIEW -> count(step, Optional.empty(), reporter);
      case COUNT -> count(step, Optional.of(run(step)), reporter);
      case REENCRYPT_UPLOADS, REENCRYPT -> reencrypt(step, reporter);
      case COLLECT_GARBAGE -> collectGarbage(step, reporter);
      case ERASE_BLOBS -> eraseBlobs(run(step), reporter);
    }
  }

  private Run run(Step step) {
    return new Runs(index.keyRing())
        .find(step.leak())
        .orElseThrow(() -> AdminException.conflict("no run has begun for this key"));
  }

  private GroupRows rows(Step step) {
    return GroupRows.of(index).stream()
        .filter(rows -> rows.group().equals(step.group()) && wholeGroups().contains(rows.group()))
        .findFirst()
        .orElseThrow(() -> AdminException.invalid("this node has no group " + step.group()));
  }

  private void count(Step step, Optional<Run> run, Reporter reporter) {
    var exposure = keys.exposure(step.leak(), run);
    var rows = rows(step);
    var count = new DependentCount(rows, exposure, new BucketSettings(keys, exposure), reporter);
    forEachBucket(rows, reporter, count::report);
    if (rows.diverged() || rows.damage() == GroupRows.Damage.REPAIRING) {
      reporter.send(
          Kind.OBSTACLE.of("the index of " + rows.group() + " is not intact: see coffer status"));
    }
  }

  private void reencrypt(Step step, Reporter reporter) {
    if (objects.isEmpty()) {
      reporter.send(Kind.OBSTACLE.of("the node needs s3 = true to re-encrypt objects"));
      return;
    }
    var services = objects.get();
    var exposure = keys.exposure(step.leak(), Optional.of(run(step)));
    keys.requireSafeTarget(step.leak());
    var rows = rows(step);
    var settings = new BucketSettings(keys, exposure);
    var pass = new ReencryptionPass(services.reencryptor(), keys, exposure, reporter);
    forEachBucket(
        rows,
        reporter,
        bucket -> {
          if (settings.hasDefaultToMove(bucket)) {
            settings.moveDefault(bucket, services.buckets());
          }
          var walks = rows.sealedVersions(bucket);
          (step.action() == Action.REENCRYPT_UPLOADS ? walks.subList(0, 1) : walks)
              .forEach(pages -> pass.run(bucket, pages));
        });
  }

  /** A bucket that fails is an obstacle, and does not hold up the others. */
  private static void forEachBucket(GroupRows rows, Reporter reporter, Consumer<Bucket> work) {
    rows.buckets()
        .forEach(
            row -> {
              reporter.requireOpen();
              try {
                work.accept(
                    row.bucket()
                        .orElseThrow(() -> new IllegalStateException("its row is damaged")));
              } catch (AdminException endOfRun) {
                throw endOfRun;
              } catch (RuntimeException failed) {
                reporter.send(Kind.OBSTACLE.of("bucket " + row.name() + ": " + Reason.of(failed)));
              }
            });
  }

  private void collectGarbage(Step step, Reporter reporter) {
    if (run(step).stage() != Run.Stage.ERASING) {
      throw AdminException.conflict("the same command is running elsewhere: let it finish");
    }
    objects.ifPresent(services -> services.collectGarbage().run());
    for (var group : wholeGroups()) {
      if (index.index().garbage(group, 1).toCompletableFuture().join().stream()
          .anyMatch(oldest -> oldest.since().toEpochMilli() <= step.untilMillis())) {
        reporter.send(
            Kind.OBSTACLE.of(
                "old ciphertext of "
                    + group
                    + (objects.isPresent()
                        ? " is still held for a backup or a download"
                        : " stays until the node runs with s3 = true")));
      }
    }
  }

  private void eraseBlobs(Run run, Reporter reporter) throws IOException {
    // This comes first, since a blob that left the quarantine after the erasure would go unnoticed.
    var unnamed = quarantine.countUnnamedBefore(Instant.ofEpochMilli(run.startedMillis()));
    var remains = new ArrayList<>(drives.eraseDeleted());
    if (unnamed.isEmpty()) {
      remains.add("it is still listing its blobs");
    } else if (unnamed.getAsLong() > 0) {
      remains.add(
          Count.of(unnamed.getAsLong(), "unreferenced blob")
              + " may hold old ciphertext until lifecycle.quarantine has passed");
    }
    var node = reporter.call().self().name();
    remains.forEach(reason -> reporter.send(Kind.OBSTACLE.of("node " + node + ": " + reason)));
  }
}
