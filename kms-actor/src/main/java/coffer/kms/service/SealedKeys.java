package coffer.kms.service;

import coffer.kms.envelope.ChecksumKey;
import coffer.kms.envelope.SealedKey;
import coffer.kms.key.CiphertextBlob;
import coffer.kms.key.KeyStateRules;
import coffer.kms.key.KeyStates;
import coffer.kms.key.KmsCallContext;
import coffer.kms.key.KmsEnvironment;
import coffer.kms.key.KmsException;
import coffer.kms.key.KmsException.Code;
import coffer.kms.key.StoreKey;
import coffer.kms.operation.Decrypt;
import coffer.kms.operation.GenerateDataKey;
import coffer.kms.ring.KeyRecord;
import coffer.policy.Principal;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The creation and decryption of {@linkplain SealedKey sealed keys}, each by one KMS call on behalf
 * of the caller. Whether a sealed key may currently be used, and by whom, is checked without a KMS
 * call.
 */
public final class SealedKeys {
  private static final int KEY_BYTES = 32;
  private static final String GENERATE = "kms:GenerateDataKey";
  private static final String DECRYPT = "kms:Decrypt";

  private final KmsEnvironment kms;
  private final KmsService service;
  private final AuditedAccess access;
  private final StoreKey storeKey;
  private final KeyStates states;

  SealedKeys(KmsEnvironment kms, KmsService service, AuditedAccess access) {
    this.kms = kms;
    this.service = service;
    this.access = access;
    this.storeKey = new StoreKey(kms);
    this.states = new KeyStates(kms.table());
  }

  /** The states of keys and materials on this node. */
  public KeyStates states() {
    return states;
  }

  /**
   * A new sealed key and its plaintext.
   *
   * @param plaintext 32 secret bytes, which the receiver clears
   */
  public record NewSealedKey(SealedKey sealed, byte[] plaintext) {
    @Override
    public String toString() {
      return "NewSealedKey[secret]";
    }
  }

  /**
   * Creates a sealed key with {@code GenerateDataKey}; {@link SealedKey.Purpose#STORE} needs no KMS
   * call.
   */
  public CompletionStage<NewSealedKey> create(
      SealedKey.Purpose purpose, String keyArn, Map<String, String> context, Principal caller) {
    return switch (purpose) {
      case STORE -> storeKey.ensure().thenApply(key -> madeUnder(key, purpose, context));
      case BUCKET_KEY, OBJECT_KEY, DUAL_LAYER_KEY -> {
        if (KeyOperator.is(caller)) {
          yield asOperator(GENERATE, keyArn, context, key -> madeUnder(key, purpose, context));
        }
        var request =
            new GenerateDataKey.Request(keyArn, context, null, "AES_256", null, null, null);
        yield service
            .perform(new GenerateDataKey(kms), request, byS3(caller, context))
            .thenApply(
                made ->
                    new NewSealedKey(
                        new SealedKey(purpose, made.keyId(), context, made.ciphertextBlob()),
                        made.plaintext()));
      }
      case CUSTOMER_KEY -> throw notManaged();
    };
  }

  /**
   * Decrypts a sealed key with {@code Decrypt}; {@link SealedKey.Purpose#STORE} needs no KMS call.
   * Returns 32 bytes, which the receiver clears.
   */
  public CompletionStage<byte[]> open(SealedKey sealed, Principal caller) {
    return switch (sealed.purpose()) {
      case STORE -> storeKey.ensure().thenApply(key -> openedUnder(key, sealed));
      case BUCKET_KEY, OBJECT_KEY, DUAL_LAYER_KEY -> {
        if (KeyOperator.is(caller)) {
          yield asOperator(
              DECRYPT, sealed.keyArn(), sealed.context(), key -> openedUnder(key, sealed));
        }
        var request =
            new Decrypt.Request(
                sealed.blob(), sealed.context(), sealed.keyArn(), null, null, null, null, null);
        yield service
            .perform(new Decrypt(kms), request, byS3(caller, sealed.context()))
            .thenApply(answer -> ofKeySize(answer.plaintext()));
      }
      case CUSTOMER_KEY -> throw notManaged();
    };
  }

  private <T> CompletionStage<T> asOperator(
      String action, String keyArn, Map<String, String> context, Function<KeyRecord, T> use) {
    try {
      var key = states.key(keyArn).orElseThrow(() -> states.absent(keyArn));
      requireState(key, KeyOperator.PRINCIPAL);
      KeyStateRules.requireSymmetricEncryption(key, "GenerateDataKey");
      var result = use.apply(key);
      access.report(action, key, context, byS3(KeyOperator.PRINCIPAL, context), Optional.empty());
      return CompletableFuture.completedFuture(result);
    } catch (KmsException refused) {
      return CompletableFuture.failedFuture(refused);
    }
  }

  /** The operator may use a key in any state, as long as it has its material. */
  private static void requireState(KeyRecord key, Principal caller) {
    if (!KeyOperator.is(caller) || !key.complete()) {
      KeyStateRules.requireEnabled(key);
    }
  }

  private static boolean needsPermission(SealedKey sealed, Principal caller) {
    return sealed.purpose() != SealedKey.Purpose.STORE && !KeyOperator.is(caller);
  }

  /**
   * Checks in this node's copy of the key ring that the key is currently usable: its KMS key
   * exists, is enabled and has the key material referenced by the ciphertext. Never blocks.
   *
   * @throws KmsException DisabledException, KMSInvalidStateException, NotFoundException,
   *     InvalidCiphertextException; the retryable DependencyTimeoutException if this node has not
   *     received the key material yet
   */
  public void requireUsable(SealedKey sealed) {
    usableKey(sealed, Principal.ANONYMOUS);
  }

  /** Whether {@link #requireReadable} would pass, without an audit record if not. */
  public boolean mayRead(SealedKey sealed, Principal caller) {
    return allows(DECRYPT, sealed, caller);
  }

  /**
   * Whether the caller could {@link #create} such a key now, and so may use it for a new object.
   */
  public boolean mayCreate(SealedKey sealed, Principal caller) {
    return allows(GENERATE, sealed, caller);
  }

  private boolean allows(String action, SealedKey sealed, Principal caller) {
    try {
      var key = usableKey(sealed, caller);
      return !needsPermission(sealed, caller)
          || access.allows(action, key, sealed.context(), byS3(caller, sealed.context()));
    } catch (KmsException unusable) {
      return false;
    }
  }

  /**
   * Checks that the key is {@linkplain #requireUsable usable}, and that the present policies and
   * grants allow the caller {@code kms:Decrypt}. A denial is audited.
   */
  public void requireReadable(SealedKey sealed, Principal caller) {
    require(DECRYPT, sealed, caller);
  }

  /**
   * The same for adding data under the key, which is open to those who could get it from KMS: by
   * {@code kms:GenerateDataKey} or, as for the parts of an upload, by {@code kms:Decrypt}.
   */
  public void requireWritable(SealedKey sealed, Principal caller) {
    if (!mayCreate(sealed, caller) && !mayRead(sealed, caller)) {
      require(GENERATE, sealed, caller);
    }
  }

  private KeyRecord require(String action, SealedKey sealed, Principal caller) {
    var key = usableKey(sealed, caller);
    if (needsPermission(sealed, caller)) {
      access.require(action, key, sealed.context(), byS3(caller, sealed.context()));
    }
    return key;
  }

  /**
   * Decrypts a sealed key for a writer who may not read, for example one that another node has
   * created. Authorized and audited as {@code GenerateDataKey}.
   *
   * @return 32 bytes, with which the receiver must only encrypt, and which it clears
   */
  public byte[] openForWriting(SealedKey sealed, Principal caller) {
    var key = require(GENERATE, sealed, caller);
    var plaintext = openedUnder(key, sealed);
    access.report(
        GENERATE, key, sealed.context(), byS3(caller, sealed.context()), Optional.empty());
    return plaintext;
  }

  /** See {@link coffer.kms.envelope.DataKeys#checksumKeys}. */
  public List<ChecksumKey> checksumKeys(SealedKey sealed, List<ChecksumKey.Source> sources) {
    var plaintext = openedUnder(usableKey(sealed, KeyOperator.PRINCIPAL), sealed);
    try {
      return ChecksumKey.derive(plaintext, sources);
    } finally {
      Arrays.fill(plaintext, (byte) 0);
    }
  }

  private KeyRecord usableKey(SealedKey sealed, Principal caller) {
    var blob = CiphertextBlob.parse(sealed.blob());
    var key =
        switch (sealed.purpose()) {
          case STORE -> storeKey.existing().orElseThrow(SealedKeys::notYetReplicated);
          case BUCKET_KEY, OBJECT_KEY, DUAL_LAYER_KEY ->
              // The ARN contains the account, so the caller is irrelevant here.
              kms.keys()
                  .findById(sealed.keyArn(), KmsCallContext.byS3(Principal.ANONYMOUS, ""))
                  .value();
          case CUSTOMER_KEY -> throw notManaged();
        };
    requireState(key, caller);
    if (!key.arn().equals(blob.keyArn())) {
      throw CiphertextBlob.invalid();
    }
    if (key.material(blob.materialId()).isEmpty()) {
      throw notYetReplicated();
    }
    return key;
  }

  private static IllegalArgumentException notManaged() {
    return new IllegalArgumentException("SSE-C keys are not managed by the key service");
  }

  /** Key material is never removed from a key, so a node without it has not caught up yet. */
  private static KmsException notYetReplicated() {
    return new KmsException(
        Code.DependencyTimeoutException, "The key material is not yet known to this node.");
  }

  private NewSealedKey madeUnder(
      KeyRecord key, SealedKey.Purpose purpose, Map<String, String> context) {
    var plaintext = new byte[KEY_BYTES];
    kms.random().nextBytes(plaintext);
    var blob = kms.symmetric().encrypt(key, plaintext, context);
    var keyArn = purpose == SealedKey.Purpose.STORE ? "" : key.arn();
    return new NewSealedKey(new SealedKey(purpose, keyArn, context, blob), plaintext);
  }

  private byte[] openedUnder(KeyRecord key, SealedKey sealed) {
    var blob = CiphertextBlob.parse(sealed.blob());
    if (!blob.keyArn().equals(key.arn())) {
      throw CiphertextBlob.invalid();
    }
    return ofKeySize(kms.symmetric().decrypt(key, blob, sealed.context()));
  }

  private static byte[] ofKeySize(byte[] plaintext) {
    if (plaintext.length != KEY_BYTES) {
      Arrays.fill(plaintext, (byte) 0);
      throw new KmsException(Code.InvalidCiphertextException, "");
    }
    return plaintext;
  }

  private KmsCallContext byS3(Principal caller, Map<String, String> context) {
    return KmsCallContext.byS3(caller, S3Service.name(context, kms.arns().region()));
  }
}
