package coffer.node.object;

import coffer.kms.envelope.ChecksumKey;
import coffer.kms.envelope.SealedKey;
import coffer.kms.service.KeyOperator;
import coffer.node.index.ObjectIndex;
import coffer.node.index.record.Extent;
import coffer.node.index.record.NewKeys;
import coffer.node.index.record.NewStreams;
import coffer.node.index.record.StreamOwner;
import coffer.node.index.record.StreamPage;
import coffer.node.peer.placement.Scope;
import coffer.stage.StageFailure;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.encryption.ObjectEncryption;
import coffer.store.encryption.SseAlgorithm;
import coffer.store.object.Body;
import coffer.store.object.Objects;
import coffer.store.object.Plaintext;
import coffer.store.object.ReencryptionPlan;
import coffer.store.object.TransferPace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * Re-encryption in place: each stream of an object version or upload is decrypted, and stored again
 * with a new data key. Its ETag, checksum and date stay. Whatever the size of the object, memory
 * holds one page of extents and the buffers of one transfer.
 *
 * <p>Each page is committed only if its streams are still the stored ones, so a client's write or
 * deletion wins. The work then begins again with what is stored now. A crash leaves a readable
 * object, and at most one page of blobs for the sweep.
 *
 * <p>All methods block, and throw StoreException or KmsException.
 */
public final class Reencryptor {
  private static final int ATTEMPTS = 5;

  /** The result of a re-encryption. */
  public enum Outcome {
    REENCRYPTED,
    /** Nothing was outdated. */
    UNCHANGED,
    /** The owner does not exist. After a rename or a completion, its streams have another owner. */
    GONE
  }

  private final ObjectIndex index;
  private final StoredStreams streams;

  public Reencryptor(ObjectIndex index, StoredStreams streams) {
    this.index = index;
    this.streams = streams;
  }

  /** Whether the owner's row or any of its streams has such a sealed key. Reads no blobs. */
  public boolean dependsOn(StreamOwner owner, Predicate<SealedKey> matches) {
    var found = await(index.streams(owner, 0));
    while (found.isPresent()) {
      var page = found.get();
      if (matches.test(page.sealedKey())
          || page.extents().stream().map(Extent::sealedKey).anyMatch(matches)) {
        return true;
      }
      found = page.last() ? Optional.empty() : await(index.streams(owner, lastNumber(page)));
    }
    return false;
  }

  /** Fails with ConditionalRequestConflict if clients keep changing the owner. */
  public Outcome reencrypt(StreamOwner owner, ReencryptionPlan plan) {
    for (int attempt = 1; ; attempt++) {
      try {
        return await(index.streams(owner, 0))
            .map(first -> new Attempt(owner, plan, first).run())
            .orElse(Outcome.GONE);
      } catch (StoreException failure) {
        if (failure.failure() != Failure.CONFLICT || attempt == ATTEMPTS) {
          throw failure;
        }
      }
    }
  }

  /** The work on an owner for as long as it has the group and the sealed key of its first page. */
  private final class Attempt {
    private final StreamOwner owner;
    private final ReencryptionPlan plan;
    private final StreamPage first;
    private final ObjectEncryption target;
    private final SealedKey newKey;
    private boolean changed;

    Attempt(StreamOwner owner, ReencryptionPlan plan, StreamPage first) {
      this.owner = owner;
      this.plan = plan;
      this.first = first;
      target = plan.target().apply(first.encryption());
      requirePossible(owner.bucket(), first.encryption(), target);
      var caller = plan.requester().principal();
      // The operator's retirement of a key has checked that its target has the same readers.
      if (!target.kmsKeyArn().equals(first.encryption().kmsKeyArn())
          && owner.uploadId().isEmpty()
          && !caller.equals(KeyOperator.PRINCIPAL)) {
        var now = Optional.of(streams.clock().instant());
        await(index.info(owner.bucket(), owner.key(), owner.versionId()))
            .ifPresent(version -> NewKeys.requireMovable(version, target, now));
      }
      newKey =
          target.equals(first.encryption()) && !plan.outdated().test(first.sealedKey())
              ? first.sealedKey()
              : await(streams.wrappingKeys().choose(owner.bucket(), owner.key(), target, caller));
    }

    /** The passes after the first replace only the parts that clients have added meanwhile. */
    Outcome run() {
      boolean finished = pass(first, plan.outdated());
      for (int passes = 1; !finished; passes++) {
        if (passes == ATTEMPTS) {
          throw new StoreException(Failure.CONFLICT);
        }
        finished = pass(pageAfter(0), _ -> false);
      }
      return changed ? Outcome.REENCRYPTED : Outcome.UNCHANGED;
    }

    private boolean pass(StreamPage start, Predicate<SealedKey> outdated) {
      var page = start;
      while (!page.last()) {
        replace(page, outdated);
        page = pageAfter(lastNumber(page));
      }
      return replace(page, outdated);
    }

    private StreamPage pageAfter(int partNumber) {
      return await(index.streams(owner, partNumber))
          .filter(page -> page.group().equals(first.group()))
          .filter(page -> page.sealedKey().sameAs(first.sealedKey()))
          .orElseThrow(() -> new StoreException(Failure.CONFLICT));
    }

    /** Returns whether the owner is finished. */
    private boolean replace(StreamPage page, Predicate<SealedKey> outdated) {
      var due =
          page.extents().stream()
              .filter(
                  extent ->
                      outdated.test(extent.sealedKey())
                          || NewStreams.blocksChange(extent, first.sealedKey(), newKey))
              .toList();
      boolean rowChanges = page.last() && (page.moving() || !newKey.sameAs(first.sealedKey()));
      if (due.isEmpty() && !rowChanges) {
        return page.last();
      }
      changed = true;
      var written = rewrite(due);
      try {
        return await(
            index.replaceStreams(
                owner,
                new NewStreams(
                    first.group(), first.sealedKey(), target, newKey, written, page.last())));
      } catch (RuntimeException failure) {
        if (Failures.isRefusal(failure)) {
          discard(written);
        }
        throw failure;
      }
    }

    private List<NewStreams.Replacement> rewrite(List<Extent> extents) {
      var written = new ArrayList<NewStreams.Replacement>();
      var holdExpiry = KillSwitches.shared("reencryption");
      try (var _ = streams.holds().hold(blobIds(extents), holdExpiry::abort)) {
        for (var old : extents) {
          var fresh = rewrite(old, holdExpiry);
          // It must be discarded even if its checksum key cannot be had.
          written.add(new NewStreams.Replacement(old.streamId(), fresh));
          written.set(written.size() - 1, withChecksumKeys(old, fresh));
        }
        return written;
      } catch (RuntimeException failure) {
        discard(written);
        throw failure;
      }
    }

    private NewStreams.Replacement withChecksumKeys(Extent old, Extent fresh) {
      var keys = streams.checksumKeys();
      Function<Extent, ChecksumKey> keyOf =
          stream -> keys.of(owner.bucket(), stream, plan.requester());
      return new NewStreams.Replacement(
          old.streamId(),
          fresh,
          Optional.of(old).filter(Extent::hasSealedChecksum).map(keyOf),
          Optional.of(fresh).filter(_ -> keys.seals(newKey)).map(keyOf));
    }

    private Extent rewrite(Extent old, SharedKillSwitch holdExpiry) {
      var plaintext = await(plan.pacer().open(old.plainLength(), () -> read(old)));
      var body = new StoredBody(old, plaintext, holdExpiry);
      var fresh =
          await(
              streams
                  .writer()
                  .write(
                      owner.bucket(),
                      old.partNumber(),
                      newKey,
                      Objects.EtagRule.OPAQUE,
                      body,
                      plan.requester()));
      return new Extent(
          old.partNumber(),
          fresh.plainLength(),
          fresh.streamId(),
          fresh.sealedKey(),
          fresh.wrappedKey(),
          fresh.streamHeader(),
          fresh.location(),
          old.etag(),
          old.checksum(),
          old.lastModified());
    }

    private CompletionStage<Plaintext> read(Extent extent) {
      return streams
          .reader()
          .read(
              owner.bucket(),
              List.of(extent),
              0,
              extent.plainLength(),
              plan.requester(),
              TransferPace.FAST);
    }

    private void discard(List<NewStreams.Replacement> uncommitted) {
      for (var replacement : uncommitted) {
        streams.writer().discard(Scope.of(owner.bucket()), replacement.extent().location());
      }
    }
  }

  /** The plaintext of a stored stream. Decryption authenticates it, so it needs no digest. */
  private record StoredBody(Extent extent, Plaintext plaintext, SharedKillSwitch holdExpiry)
      implements Body {
    @Override
    public OptionalLong length() {
      return OptionalLong.of(extent.plainLength());
    }

    @Override
    public Source<ByteString, NotUsed> bytes() {
      return plaintext.bytes().via(holdExpiry.flow());
    }

    @Override
    public Optional<ByteString> whole() {
      return plaintext instanceof Plaintext.Whole(var content)
          ? Optional.of(content)
          : Optional.empty();
    }

    @Override
    public CompletionStage<Body.Digests> digests() {
      return CompletableFuture.completedFuture(
          new Body.Digests(extent.plainLength(), Optional.empty(), Optional.empty()));
    }
  }

  private static void requirePossible(
      Bucket bucket, ObjectEncryption present, ObjectEncryption target) {
    if (present.algorithm() == SseAlgorithm.CUSTOMER) {
      throw new StoreException(
          Failure.INVALID_REQUEST,
          "An object under SSE-C cannot be re-encrypted, because only its client has the key.");
    }
    if (bucket.kind() == BucketKind.DIRECTORY && !present.kmsKeyArn().equals(target.kmsKeyArn())) {
      throw new StoreException(
          Failure.INVALID_REQUEST,
          "A directory bucket keeps its KMS key. Rotate that key, and re-encrypt under it.");
    }
  }

  private static int lastNumber(StreamPage page) {
    return page.extents().getLast().partNumber();
  }

  private static List<String> blobIds(List<Extent> extents) {
    var ids = new ArrayList<String>();
    for (var extent : extents) {
      if (extent.location() instanceof Extent.Blob blob) {
        ids.add(blob.blobId());
      }
    }
    return ids;
  }

  private static <T> T await(CompletionStage<T> stage) {
    try {
      return stage.toCompletableFuture().join();
    } catch (CompletionException failure) {
      throw StageFailure.cause(failure) instanceof RuntimeException cause ? cause : failure;
    }
  }
}
