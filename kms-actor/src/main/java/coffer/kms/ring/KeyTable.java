package coffer.kms.ring;

import coffer.kms.ring.KeyRing.Row;
import coffer.kms.ring.KeyRing.Write;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * The typed view of the key ring: keys and aliases as records. Rows: {@code key/<account>/<key
 * id>}, {@code alias/<account>/<name after alias/>}, and {@code store-key} for Coffer's own key.
 *
 * <p>Nodes of releases up to commit 7904da4 fail to list and rotate keys if one row below {@code
 * key/} has a spec or state that they do not know. Keys that they cannot read are therefore in rows
 * {@code key-v2/<account>/<key id>}, which those nodes replicate without reading them. What decides
 * this never changes in the life of a key.
 */
public final class KeyTable {
  private static final String STORE_KEY = "store-key";
  private static final String KEYS = "key/";
  private static final String KEYS_V2 = "key-v2/";

  /** The specs of {@link #KEYS}; all later ones belong to {@link #KEYS_V2}. */
  private static final Set<KeySpec> FIRST_SPECS =
      Set.of(
          KeySpec.SYMMETRIC_DEFAULT,
          KeySpec.RSA_2048,
          KeySpec.RSA_3072,
          KeySpec.RSA_4096,
          KeySpec.ECC_NIST_P256,
          KeySpec.ECC_NIST_P384,
          KeySpec.ECC_NIST_P521,
          KeySpec.HMAC_224,
          KeySpec.HMAC_256,
          KeySpec.HMAC_384,
          KeySpec.HMAC_512);

  private final KeyRing ring;
  private final RowCodec<KeyRecord> keyCodec = new RowCodec<>(KeyRecord.class);
  private final RowCodec<AliasRecord> aliasCodec = new RowCodec<>(AliasRecord.class);
  private final DecodedRows<KeyRecord> keys = new DecodedRows<>(keyCodec);
  private final DecodedRows<AliasRecord> aliases = new DecodedRows<>(aliasCodec);

  public KeyTable(KeyRing ring) {
    this.ring = ring;
  }

  public Optional<Stored<KeyRecord>> key(String account, String keyId) {
    var row = account + "/" + keyId.toLowerCase(Locale.ROOT);
    return ring.read(KEYS + row).or(() -> ring.read(KEYS_V2 + row)).map(keys::of);
  }

  /** All keys of the account, sorted by ID. */
  public List<Stored<KeyRecord>> keys(String account) {
    return scan(account + "/");
  }

  /** All keys of all accounts. */
  public List<Stored<KeyRecord>> allKeys() {
    return scan("");
  }

  private List<Stored<KeyRecord>> scan(String prefix) {
    var first = ring.scan(KEYS + prefix);
    var second = ring.scan(KEYS_V2 + prefix);
    if (second.isEmpty()) {
      return first.stream().map(keys::of).toList();
    }
    var all = new ArrayList<>(first);
    all.addAll(second);
    all.sort(Comparator.comparing(KeyTable::accountAndId));
    return all.stream().map(keys::of).toList();
  }

  private static String accountAndId(Row key) {
    return key.id().substring(key.id().indexOf('/'));
  }

  /** Coffer's own key, used for SSE-S3; it belongs to no account and appears in no list. */
  public Optional<Stored<KeyRecord>> storeKey() {
    return ring.read(STORE_KEY).map(keys::of);
  }

  /**
   * @param name including the prefix {@code alias/}
   */
  public Optional<Stored<AliasRecord>> alias(String account, String name) {
    return ring.read(aliasRow(account, name)).map(aliases::of);
  }

  /** All aliases of the account, sorted by name. */
  public List<Stored<AliasRecord>> aliases(String account) {
    return ring.scan("alias/" + account + "/").stream().map(aliases::of).toList();
  }

  /** The write that creates a key, which must not exist yet. */
  public Write creation(KeyRecord key) {
    return new Write(keyRow(key), 0, keyCodec.encode(key));
  }

  public Write storeKeyCreation(KeyRecord key) {
    return new Write(STORE_KEY, 0, keyCodec.encode(key));
  }

  public Write change(Stored<KeyRecord> was, KeyRecord now) {
    if (!was.rowId().equals(STORE_KEY) && !was.rowId().equals(keyRow(now))) {
      throw new IllegalStateException(now.arn() + " would move to another row");
    }
    return new Write(was.rowId(), was.version(), keyCodec.encode(now));
  }

  public Write aliasCreation(AliasRecord alias) {
    return new Write(aliasRow(alias.account(), alias.name()), 0, aliasCodec.encode(alias));
  }

  public Write aliasChange(Stored<AliasRecord> was, AliasRecord now) {
    return new Write(was.rowId(), was.version(), aliasCodec.encode(now));
  }

  public Write removal(Stored<?> row) {
    return new Write(row.rowId(), row.version(), null);
  }

  /** Applies all writes atomically; false if a row did not have the expected version. */
  public CompletionStage<Boolean> write(List<Write> writes) {
    return ring.write(writes);
  }

  private static String keyRow(KeyRecord key) {
    boolean first = FIRST_SPECS.contains(key.spec()) && key.external() == null;
    return (first ? KEYS : KEYS_V2) + key.account() + "/" + key.keyId().toLowerCase(Locale.ROOT);
  }

  private static String aliasRow(String account, String name) {
    return "alias/" + account + "/" + name.substring("alias/".length());
  }

  /** Whether the key ring is {@linkplain KeyRing#complete complete} on this node. */
  public boolean complete() {
    return ring.complete();
  }

  /** Whether the key ring has a row of any kind with this ID. */
  public boolean hasRow(String id) {
    return ring.read(id).isPresent();
  }

  /** Whether a row with this ID holds the {@link KeyRecord} of a KMS key. */
  public static boolean isKeyRow(String id) {
    return id.startsWith(KEYS) || id.startsWith(KEYS_V2);
  }
}
