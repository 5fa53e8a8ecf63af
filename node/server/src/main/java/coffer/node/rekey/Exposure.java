package coffer.node.rekey;

import coffer.kms.envelope.SealedKey;
import coffer.kms.key.CiphertextBlob;
import coffer.kms.key.KeyStates;
import coffer.kms.ring.KeyRecord;
import coffer.node.index.SealedVersion;
import coffer.store.bucket.Bucket;
import coffer.store.bucket.BucketKind;
import coffer.store.encryption.ObjectEncryption;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which data a leak exposes, and whether Coffer can re-encrypt it.
 *
 * @param rotated whether the keys have their new material; until then, all material is leaked
 * @param importedMaterials see {@link Run}
 */
record Exposure(Leak leak, KeyStates keys, boolean rotated, Set<String> importedMaterials) {
  boolean exposes(Bucket bucket, SealedVersion version) {
    return version.sealedKeys().stream().anyMatch(key -> exposes(bucket, key));
  }

  boolean exposes(Bucket bucket, SealedKey sealed) {
    if (sealed.purpose() == SealedKey.Purpose.CUSTOMER_KEY) {
      return false;
    }
    var blob = CiphertextBlob.parse(sealed.blob());
    return leak.covers(blob.keyArn())
        && (!rotated
            || moves(bucket)
            || keys.isRetired(blob.materialId())
            || importedMaterials.contains(blob.materialId())
            // A key that was deleted here is still in the old backup.
            || keys.key(blob.keyArn()).isEmpty());
  }

  /** A directory bucket keeps its one key, and only gets new material. */
  private boolean moves(Bucket bucket) {
    return leak.targetArn() != null && bucket.kind() == BucketKind.GENERAL_PURPOSE;
  }

  ObjectEncryption target(Bucket bucket, ObjectEncryption present) {
    var targetArn = leak.targetArn();
    return targetArn != null
            && moves(bucket)
            && present.kmsKeyArn().filter(leak::covers).isPresent()
        ? present.withKey(targetArn)
        : present;
  }

  /** Says why an exposed version cannot be re-encrypted, if that is so. */
  Optional<String> obstacle(Bucket bucket, SealedVersion version) {
    return target(bucket, version.encryption()).kmsKeyArn().flatMap(this::obstacle);
  }

  /** Says why a key cannot protect new data, if that is so. */
  Optional<String> obstacle(String keyArn) {
    var key = keys.key(keyArn);
    if (key.isEmpty()) {
      return Optional.of(keyArn + " is deleted, but old backups have it: delete its objects");
    }
    return key.filter(this::needsImport)
        .map(
            _ ->
                keyArn
                    + " has imported material: its owner must import new material and rotate the"
                    + " key");
  }

  boolean needsImport(KeyRecord key) {
    return leak.covers(key.arn())
        && key.external() != null
        && !key.materials().isEmpty()
        && (!rotated || importedMaterials.contains(key.current().id()));
  }
}
