package coffer.node.index.decision;

import coffer.kms.envelope.ChecksumKey;
import coffer.kms.envelope.SealedKey;
import coffer.node.index.call.IndexReply;
import coffer.node.index.record.SealedChecksums;
import coffer.node.index.record.SealedCompletion;
import coffer.node.index.record.SealingProgress;
import coffer.node.index.record.StreamOwner;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.ObjectRow;
import coffer.node.index.row.RowChanges;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.SealingCodec;
import coffer.node.index.row.UploadCodec;
import coffer.node.index.row.VersionRow;
import coffer.store.checksum.Checksum;
import coffer.store.object.CompletionDigest;
import coffer.store.object.ObjectInfo;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The decisions of sealing old checksums, beside {@link StreamDecisions#seal}. Pure functions. */
@NullMarked
public final class SealingDecisions {
  private SealingDecisions() {}

  /** Stores the progress, unless the stored one has changed since the caller read it. */
  static Decision<Boolean> note(IndexView view, SealingProgress next) {
    return SealingCodec.of(view).revision() + 1 == next.revision()
        ? new Decision<>(new RowChanges().put(SealingCodec.key(), SealingCodec.encode(next)), true)
        : Decision.unchanged(false);
  }

  /** Adds to a restore that the search begins again, if its rows may have open checksums. */
  static Decision<Void> afterRestore(IndexView view, Decision<Void> restore) {
    boolean open =
        restore.changes().rows().entrySet().stream()
            .anyMatch(
                row ->
                    row.getValue().filter(value -> mayBeOpen(row.getKey()[0], value)).isPresent());
    if (open) {
      restore
          .changes()
          .put(SealingCodec.key(), SealingCodec.encode(SealingCodec.of(view).restarted()));
    }
    return restore;
  }

  /** The extents may come in another call, so this goes by the row of their owner alone. */
  private static boolean mayBeOpen(byte kind, byte[] row) {
    return switch (kind) {
      case RowKeys.OBJECT -> mayBeOpen(ObjectRow.decode("", row));
      case RowKeys.VERSION ->
          VersionRow.decode("", row).object().filter(SealingDecisions::mayBeOpen).isPresent();
      case RowKeys.UPLOAD ->
          UploadCodec.decode("", "", row).upload().encryption().algorithm().usesKms();
      case RowKeys.COMPLETED -> keyOfOpenCompletion(row).isPresent();
      default -> false;
    };
  }

  private static boolean mayBeOpen(ObjectRow object) {
    var info = object.info();
    return isOpenUnderKms(info)
        || (info.encryption().algorithm().usesKms() && object.extents() > 1);
  }

  /** Whether an object under a KMS key has a checksum of its own that is not sealed. */
  public static boolean isOpenUnderKms(ObjectInfo info) {
    return info.encryption().algorithm().usesKms()
        && info.checksum().filter(checksum -> !checksum.isSealed()).isPresent();
  }

  /** Whether an answer of the index has such a checksum. */
  public static boolean isOpenUnderKms(IndexReply answer) {
    return switch (answer) {
      case IndexReply.Info(var info, _) -> isOpenUnderKms(info);
      case IndexReply.Found(var object) ->
          object.filter(found -> isOpenUnderKms(found.info())).isPresent();
      default -> false;
    };
  }

  /**
   * The sealed key in the row of a completed upload, if that has open checksums under a KMS key.
   */
  public static Optional<SealedKey> keyOfOpenCompletion(byte[] row) {
    var reader = GarbageDecisions.readExpiring(row);
    var made = ObjectRow.decode("", reader.bytes());
    var ofRequest =
        reader.hasMore() ? new CompletionDigest(reader.string(), reader.string()).checksums() : "";
    boolean openDigest =
        made.info().encryption().algorithm().usesKms()
            && !ofRequest.isEmpty()
            && !ofRequest.startsWith(Checksum.SEALED);
    return made.sealedKey().filter(_ -> openDigest || isOpenUnderKms(made.info()));
  }

  /**
   * Seals what is remembered of a completion, as {@link CompleteDecision} does with a new one.
   *
   * @param key empty if it is gone, so that the values are dropped
   */
  static Decision<Void> sealCompletion(
      IndexView view, StreamOwner upload, Optional<ChecksumKey> key) {
    var rowKey =
        RowKeys.completed(upload.bucket().id(), upload.key(), upload.uploadId().orElseThrow());
    var changes = new RowChanges();
    view.get(rowKey)
        .filter(row -> keyOfOpenCompletion(row).isPresent())
        .ifPresent(row -> changes.put(rowKey, sealed(row, key)));
    return BucketDecisions.done(changes);
  }

  private static byte[] sealed(byte[] row, Optional<ChecksumKey> key) {
    var reader = GarbageDecisions.readExpiring(row);
    var made = ObjectRow.decode("", reader.bytes());
    var whole =
        made.info()
            .checksum()
            .map(
                open ->
                    key.map(own -> SealedChecksums.seal(own, open))
                        .orElse(SealedChecksums.withoutValue(open)));
    var writer =
        GarbageDecisions.expiring(GarbageDecisions.expiry(row))
            .bytes(made.withInfo(made.info().withChecksum(whole)).encode());
    if (reader.hasMore()) {
      writer.string(reader.string());
      var ofRequest = reader.string();
      writer.string(
          key.filter(_ -> !ofRequest.isEmpty())
              .map(own -> SealedChecksums.seal(own, SealedCompletion.NAME, ofRequest))
              .orElse(""));
    }
    return writer.toBytes();
  }
}
