package coffer.node.cluster.rotation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import coffer.iam.record.AccessKey;
import coffer.kms.key.RootKeySealer;
import coffer.kms.ring.KeyMaterial;
import coffer.kms.ring.KeyRecord;
import coffer.kms.ring.KeyRing.Row;
import coffer.kms.ring.RowCodec;
import coffer.kms.rootkey.RootKey;
import coffer.node.cluster.credentials.RootCredentialsRow;
import coffer.store.event.Target;
import coffer.store.event.TargetSecrets;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The secrets that rows of the key ring have under the root key, and their move to a new one. */
final class RingSecrets {
  private static final String STORE_KEY = "store-key";
  private static final RowCodec<KeyRecord> KEYS = new RowCodec<>(KeyRecord.class);
  private static final RowCodec<AccessKey> ACCESS_KEYS = new RowCodec<>(AccessKey.class);
  private static final RowCodec<AnyTarget> TARGETS = new RowCodec<>(AnyTarget.class);

  private final RootKey rootKey;

  /** A secret as {@link RootKey#wrap} returned it. */
  private record Secret(String purpose, byte[] sealed) {}

  /** What this class reads of any kind of target. */
  record AnyTarget(byte @Nullable [] sealed) {}

  RingSecrets(RootKey rootKey) {
    this.rootKey = rootKey;
  }

  /**
   * The row with its secrets under the shared key. All other bytes stay, and so does the length:
   * every node gets the same result, and members that this release does not know are kept.
   */
  Row rewrapped(Row row) {
    if (rootKey.earlier().isEmpty()) {
      return row;
    }
    var text = new String(row.value(), ISO_8859_1);
    for (var secret : secrets(row)) {
      var moved = rootKey.rewrap(secret.purpose, secret.sealed);
      if (moved.isPresent()) {
        text = text.replace(base64(secret.sealed), base64(moved.get()));
      }
    }
    return new Row(row.id(), row.version(), text.getBytes(ISO_8859_1));
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }

  private static List<Secret> secrets(Row row) {
    return switch (row.id().split("/", 2)[0]) {
      case "key", "key-v2", STORE_KEY -> materials(KEYS.decode(row.value()));
      case "iam-key" -> {
        var key = ACCESS_KEYS.decode(row.value());
        yield List.of(new Secret(AccessKey.purpose(key.id()), key.sealed()));
      }
      case RootCredentialsRow.ID -> {
        var root = RootCredentialsRow.Sealed.of(row);
        yield List.of(new Secret(RootCredentialsRow.purpose(root.accessKeyId()), root.sealed()));
      }
      case "target" -> ofTarget(row);
      default -> List.of();
    };
  }

  private static List<Secret> ofTarget(Row row) {
    var sealed = TARGETS.decode(row.value()).sealed();
    var id = row.id().substring(Target.ROWS.length());
    return sealed == null ? List.of() : List.of(new Secret(TargetSecrets.purpose(id), sealed));
  }

  private static List<Secret> materials(KeyRecord key) {
    var secrets = new ArrayList<Secret>();
    key.materials().forEach(material -> secrets.add(of(key, material.id(), material.sealed())));
    var external = key.external();
    if (external != null) {
      secrets.add(of(key, "identity", external.identityKey()));
      var next = external.next();
      if (next != null) {
        secrets.add(of(key, next.id(), next.sealed()));
      }
    }
    return secrets;
  }

  private static Secret of(KeyRecord key, String materialId, byte[] sealed) {
    return new Secret(RootKeySealer.purpose(key.arn(), materialId), sealed);
  }

  /**
   * As {@link #rewrapped}; Coffer's own key and each {@code aws/s3} also get new material, once for
   * each root key. Older backups have their earlier material under the old root key, and no client
   * can rotate them.
   */
  Row renewed(Row stored, InstantSource clock) {
    var row = rewrapped(stored);
    boolean isStoreKey = row.id().equals(STORE_KEY);
    if (!isStoreKey && !row.id().startsWith("key/")) {
      return row;
    }
    var key = KEYS.decode(row.value());
    var purpose = "coffer/store-material/v1" + (isStoreKey ? "" : "/" + key.arn());
    var id = HexFormat.of().formatHex(rootKey.derive(purpose, RootKey.BYTES));
    if (!(isStoreKey || key.awsManaged()) || key.material(id).isPresent()) {
      return row;
    }
    var secret = new byte[RootKey.BYTES];
    new SecureRandom().nextBytes(secret);
    var sealed = new RootKeySealer(rootKey).seal(secret, key.arn(), id);
    Arrays.fill(secret, (byte) 0);
    var material = new KeyMaterial(id, sealed, clock.millis(), KeyMaterial.Origin.ON_DEMAND);
    return new Row(row.id(), row.version(), KEYS.encode(key.rotatedTo(material)));
  }
}
