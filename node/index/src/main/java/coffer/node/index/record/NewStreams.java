package coffer.node.index.record;

import coffer.kms.envelope.ChecksumKey;
import coffer.kms.envelope.SealedKey;
import coffer.store.encryption.ObjectEncryption;
import java.util.List;
import java.util.Optional;

/**
 * Streams that replace others with the same plaintext.
 *
 * @param group the group that the owner must still have
 * @param before the sealed key that the owner's row must still have
 * @param sealedKey opens the data keys of the new streams
 * @param last whether the owner's row is to get the new encryption and sealed key now
 */
public record NewStreams(
    String group,
    SealedKey before,
    ObjectEncryption encryption,
    SealedKey sealedKey,
    List<Replacement> replacements,
    boolean last) {
  /**
   * The new stream of a part.
   *
   * @param streamId the stream that the part must still have
   * @param opens the key of that stream's checksums, if they are sealed
   * @param seals the key of the new stream's checksums, if they are to be sealed
   */
  public record Replacement(
      String streamId, Extent extent, Optional<ChecksumKey> opens, Optional<ChecksumKey> seals) {
    /** For a stream whose checksums stay as they are. */
    public Replacement(String streamId, Extent extent) {
      this(streamId, extent, Optional.empty(), Optional.empty());
    }

    /** Whether the stream stays, and only its keys are new. */
    public boolean keepsStream() {
      return streamId.equals(extent.streamId());
    }
  }

  /**
   * Whether a stream must be replaced before its owner's row can change from one sealed key to
   * another. A stream that shares the row's key would become unreadable, and one under another KMS
   * key would depend on a key that the row does not name.
   */
  public static boolean blocksChange(Extent stream, SealedKey from, SealedKey to) {
    var key = stream.sealedKey();
    return !key.sameAs(to) && (key.sameAs(from) || !key.keyArn().equals(to.keyArn()));
  }
}
