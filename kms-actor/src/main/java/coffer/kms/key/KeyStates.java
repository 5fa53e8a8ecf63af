package coffer.kms.key;

import coffer.kms.envelope.SealedKey;
import coffer.kms.ring.KeyMaterial;
import coffer.kms.ring.KeyRecord;
import coffer.kms.ring.KeyRing;
import coffer.kms.ring.KeyState;
import coffer.kms.ring.KeyTable;
import coffer.kms.ring.RowCodec;
import coffer.kms.ring.Stored;
import java.util.List;
import java.util.Optional;

/**
 * Whether keys and their materials are usable, by this node's copy of the key ring and whoever
 * asks. Never blocks.
 *
 * <p>Material is <em>retired</em> after a leak: it still decrypts, but nothing new may be stored
 * under it. The row {@code retired-material/<material id>} marks it, and outlasts the key.
 */
public final class KeyStates {
  private static final String RETIRED = "retired-material/";
  private static final String RESOURCE = ":key/";
  private static final RowCodec<Retirement> RETIREMENTS = new RowCodec<>(Retirement.class);

  private final KeyTable table;

  record Retirement(String keyArn, long retiredMillis) {}

  public KeyStates(KeyRing ring) {
    this(new KeyTable(ring));
  }

  public KeyStates(KeyTable table) {
    this.table = table;
  }

  /**
   * Finds a key of any account.
   *
   * @param arn of the key, or {@link StoreKey#NAME}
   */
  public Optional<KeyRecord> key(String arn) {
    return stored(arn).map(Stored::value);
  }

  /** As {@link #key}, with the version of its row. */
  public Optional<Stored<KeyRecord>> stored(String arn) {
    if (arn.equals(StoreKey.NAME)) {
      return table.storeKey();
    }
    int resource = arn.indexOf(RESOURCE);
    if (resource < 0) {
      return Optional.empty();
    }
    var account = arn.substring(arn.lastIndexOf(':', resource - 1) + 1, resource);
    return table.key(account, arn.substring(resource + RESOURCE.length()));
  }

  /** Whether the key exists and is enabled. */
  public boolean isEnabled(String arn) {
    return key(arn).filter(key -> key.state() == KeyState.ENABLED).isPresent();
  }

  /**
   * Requires that the KMS key above a sealed key is enabled. SSE-S3 and SSE-C always pass.
   *
   * @throws KmsException the error that a use of the key would get
   */
  public void requireEnabled(SealedKey sealed) {
    if (!sealed.keyArn().isEmpty() && header(sealed).isPresent()) {
      KeyStateRules.requireEnabled(key(sealed.keyArn()).orElseThrow(() -> absent(sealed.keyArn())));
    }
  }

  /** The error for a key that this node does not find. */
  public KmsException absent(String arn) {
    return KeyFinder.absent(table, "Key '" + arn + "' does not exist");
  }

  public boolean isRetired(String materialId) {
    return table.hasRow(RETIRED + materialId);
  }

  /** Whether the material that sealed the key is retired. */
  public boolean isRetired(SealedKey sealed) {
    return materialId(sealed).filter(this::isRetired).isPresent();
  }

  /** Whether the material that sealed the key is the one that its KMS key encrypts with now. */
  public boolean isCurrent(SealedKey sealed) {
    return header(sealed)
        .filter(blob -> blob.materialId().equals(currentMaterial(blob.keyArn())))
        .isPresent();
  }

  /** The ID of the material that a key encrypts with; empty if there is no such key or material. */
  public String currentMaterial(String arn) {
    return key(arn)
        .filter(key -> !key.materials().isEmpty())
        .map(key -> key.current().id())
        .orElse("");
  }

  /**
   * Whether nobody can open the sealed key, since its KMS key or that key's material was deleted.
   */
  public boolean isGone(SealedKey sealed) {
    return header(sealed)
        .filter(
            blob ->
                key(blob.keyArn())
                    .filter(KeyRecord::complete)
                    .flatMap(key -> key.material(blob.materialId()))
                    .isEmpty())
        .isPresent();
  }

  /** The writes that retire all materials of a key but its current one. */
  public List<KeyRing.Write> retirements(KeyRecord key, long nowMillis) {
    var row = RETIREMENTS.encode(new Retirement(key.arn(), nowMillis));
    return key.materials().stream()
        .map(KeyMaterial::id)
        .filter(id -> !id.equals(key.current().id()) && !isRetired(id))
        .map(id -> new KeyRing.Write(RETIRED + id, 0, row))
        .toList();
  }

  /** The ID of the material that sealed a key; empty for SSE-C. */
  public static Optional<String> materialId(SealedKey sealed) {
    return header(sealed).map(CiphertextBlob::materialId);
  }

  /** Empty for a key that the key service has not sealed. */
  private static Optional<CiphertextBlob> header(SealedKey sealed) {
    if (sealed.purpose() == SealedKey.Purpose.CUSTOMER_KEY) {
      return Optional.empty();
    }
    try {
      return Optional.of(CiphertextBlob.parse(sealed.blob()));
    } catch (KmsException notCiphertext) {
      return Optional.empty();
    }
  }
}
