package coffer.node.rekey;

import coffer.kms.service.KeyOperator;
import coffer.node.index.GroupRows;
import coffer.node.index.SealedVersion;
import coffer.node.index.record.StreamOwner;
import coffer.node.object.Reencryptor;
import coffer.node.rekey.RekeyEvent.Kind;
import coffer.stage.Reason;
import coffer.store.bucket.Bucket;
import coffer.store.object.ReencryptionPlan;
import coffer.store.object.Requester;
import coffer.store.text.PercentCoding;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Re-encrypts the exposed versions that one walk over a group's rows meets. A walk can miss a
 * version that moves, and a version can fail, so only a {@link DependentCount} shows the result.
 */
final class ReencryptionPass {
  private static final int CONCURRENCY = 16;
  private static final int REPORTED_FAILURES_MAX = 20;

  private final Reencryptor reencryptor;
  private final LeakedKeys keys;
  private final Exposure exposure;
  private final Reporter reporter;
  private final AtomicLong failures = new AtomicLong();
  private long checkedRevision = -1;

  ReencryptionPass(Reencryptor reencryptor, LeakedKeys keys, Exposure exposure, Reporter reporter) {
    this.reencryptor = reencryptor;
    this.keys = keys;
    this.exposure = exposure;
    this.reporter = reporter;
  }

  /** Blocks. */
  void run(Bucket bucket, GroupRows.Pages<SealedVersion> pages) {
    Stream.generate(pages::next)
        .takeWhile(Optional::isPresent)
        .flatMap(page -> due(bucket, page.orElseThrow()))
        .gather(Gatherers.mapConcurrent(CONCURRENCY, version -> reencrypt(bucket, version)))
        .forEach(event -> event.ifPresent(reporter::send));
  }

  private Stream<SealedVersion> due(Bucket bucket, List<SealedVersion> page) {
    reporter.requireOpen();
    return page.stream()
        .filter(
            version ->
                exposure.exposes(bucket, version) && exposure.obstacle(bucket, version).isEmpty());
  }

  /** A pass can take days, and an owner who changes a policy meanwhile must be obeyed. */
  private synchronized void requireSafeTarget() {
    long revision = keys.ring().revision();
    if (revision != checkedRevision) {
      keys.requireSafeTarget(exposure.leak());
      checkedRevision = revision;
    }
  }

  private Optional<RekeyEvent> reencrypt(Bucket bucket, SealedVersion version) {
    reporter.requireOpen();
    requireSafeTarget();
    var owner =
        version.upload()
            ? StreamOwner.upload(bucket, version.key(), version.id())
            : StreamOwner.version(bucket, version.key(), version.id());
    var plan =
        new ReencryptionPlan(
            present -> exposure.target(bucket, present),
            key -> exposure.exposes(bucket, key),
            Requester.of(KeyOperator.PRINCIPAL),
            ReencryptionPlan.Pacer.NONE);
    try {
      return reencryptor.reencrypt(owner, plan) == Reencryptor.Outcome.REENCRYPTED
          ? Optional.of(new RekeyEvent(Kind.PROGRESS, "", 1, version.bytes()))
          : Optional.empty();
    } catch (RuntimeException failed) {
      // One damaged object must not leave all others exposed.
      var message =
          "cannot re-encrypt %s/%s (%s): %s"
              .formatted(
                  bucket.name(),
                  PercentCoding.encode(version.key(), true),
                  version.id(),
                  Reason.of(failed));
      return failures.incrementAndGet() <= REPORTED_FAILURES_MAX
          ? Optional.of(Kind.OBSTACLE.of(message))
          : Optional.empty();
    }
  }
}
