package coffer.node.index.decision;

import coffer.kms.envelope.SealedKey;
import coffer.kms.key.KeyStates;
import coffer.kms.key.KmsException;
import coffer.node.index.call.IndexCall;
import coffer.node.index.record.NewStreams;
import coffer.node.index.record.ObjectRecord;
import coffer.node.index.record.RestorePlacement;
import coffer.node.index.row.ExtentCodec;
import coffer.node.index.row.IndexView;
import coffer.node.index.row.RowKeys;
import coffer.stage.StageFailure;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.object.Uploads;
import java.util.Map;

/**
 * The leader's check of the keys that a write is about to commit under. The gateway has checked
 * them when the request began, which may be hours ago. Without this check, an object could appear
 * under a key after its owner had disabled it and found that nothing needs it.
 */
public record CommitKeys(KeyStates keys) {
  /**
   * @throws StoreException if a key is not enabled, or its material is retired
   */
  public void check(IndexView view, IndexCall.Write write) {
    switch (write) {
      case IndexCall.Put put -> requireWritable(put.record());
      case IndexCall.Append append -> requireWritable(append.draft());
      case IndexCall.CreateUpload create -> requireWritable(create.upload().sealedKey());
      case IndexCall.PutPart part -> requireWritable(part.part().sealedKey());
      case IndexCall.CompleteUpload call -> checkCompletion(view, call.complete());
      case IndexCall.Reencrypt rewrap -> requireWritable(rewrap.keys().sealedKey());
      case IndexCall.ReplaceStreams replace -> checkReplacement(replace.streams());
      case IndexCall.Restore(var rows) when RestoreDecision.isOfObjects(rows) ->
          checkRestore(view, RestoredObjects.decode(rows));
      default -> {}
    }
  }

  /** Whether a write has failed this check. */
  public static boolean refused(Throwable failure) {
    return StageFailure.cause(failure) instanceof StoreException refusal
        && refusal.details().containsKey(StoreException.KMS_ERROR);
  }

  /**
   * The repetition of a completion finds no upload, and gets its answer whatever the key's state.
   */
  private void checkCompletion(IndexView view, Uploads.Complete complete) {
    var key = complete.upload().key();
    var uploadId = complete.upload().uploadId();
    var upload = UploadDecisions.find(view, complete.bucket(), key, uploadId);
    if (upload.isEmpty()) {
      return;
    }
    requireWritable(upload.get().sealedKey());
    var group = RowKeys.uploadGroup(key, uploadId);
    for (var part : complete.parts()) {
      view.get(RowKeys.extent(complete.bucket().id(), group, part.number()))
          .flatMap(ExtentCodec::ownSealedKey)
          .ifPresent(this::requireWritable);
    }
  }

  /** The operator renews the objects of a disabled key too, which gives it no new dependent. */
  private void checkReplacement(NewStreams streams) {
    if (streams.sealedKey().keyArn().equals(streams.before().keyArn())) {
      requireNotRetired(streams.sealedKey());
    } else {
      requireWritable(streams.sealedKey());
    }
  }

  private void checkRestore(IndexView view, RestoredObjects restored) {
    if (restored.overwrite()
        && restored.plan(view, keys::isEnabled).contains(RestorePlacement.KEY_UNUSABLE)) {
      throw refusal(
          Failure.INVALID_REQUEST,
          KmsException.Code.KMSInvalidStateException,
          "An object would be replaced by one whose KMS key is not enabled. Repeat the restore.");
    }
  }

  private void requireWritable(ObjectRecord object) {
    object.extents().forEach(extent -> requireWritable(extent.sealedKey()));
  }

  private void requireWritable(SealedKey sealed) {
    try {
      keys.requireEnabled(sealed);
    } catch (KmsException unusable) {
      throw refusal(
          Failure.INVALID_REQUEST, unusable.code(), String.valueOf(unusable.getMessage()));
    }
    requireNotRetired(sealed);
  }

  /** Clients repeat a request that fails in this way, and then get the new material. */
  private void requireNotRetired(SealedKey sealed) {
    if (keys.isRetired(sealed)) {
      throw refusal(
          Failure.UNAVAILABLE,
          KmsException.Code.KeyUnavailableException,
          "The key material was retired after this upload began. Try again.");
    }
  }

  private static StoreException refusal(Failure failure, KmsException.Code code, String message) {
    return new StoreException(failure, message, Map.of(StoreException.KMS_ERROR, code.name()));
  }
}
