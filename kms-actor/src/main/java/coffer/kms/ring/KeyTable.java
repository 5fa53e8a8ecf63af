package coffer.kms.ring;

import coffer.kms.ring.KeyRing.Row;
import coffer.kms.ring.KeyRing.Write;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * The typed view of the key ring: keys and aliases as records. Rows: {@code key/<account>/<key
 * id>}, {@code alias/<account>/<name after alias/>}, and {@code store-key} for Coffer's own key.
 *
 * <p>Keys with a spec or a state that release 0.1.0 lacked are in rows {@code key-v2/<account>/<key
 * id>}. What decides this never changes in the life of a key.
 */
public final class KeyTable {
  private static final String STORE_KEY = "store-key";
  private static final String KEYS = "key/";
  private static final String KEYS_V2 = "key-v2/";
  private static final String ALIAS = "alias/";
  private static final Comparator<Row> BY_ACCOUNT_AND_ID =
      Comparator.comparing(KeyTable::accountAndId);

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

  /** All keys of the account, sorted by ID. They are decoded when they are read. */
  public List<Stored<KeyRecord>> keys(String account) {
    return scan(account + "/");
  }

  /** The same for all accounts. */
  public List<Stored<KeyRecord>> allKeys() {
    return scan("");
  }

  /** The keys whose rotation, deletion or expiry of material may be due at a time. */
  public List<Stored<KeyRecord>> keysDueAt(Instant now) {
    var all = ring.contents().indexed(RowIndex.DEADLINES.of());
    return keys.ofAll(all.before(RowIndex.time(now.toEpochMilli() + 1)));
  }

  /** The keys of all accounts that have a date of deletion. */
  public List<Stored<KeyRecord>> keysPendingDeletion() {
    return keys.ofAll(ring.contents().indexed(RowIndex.DELETIONS.of()).all());
  }

  /** The first keys of the account after an ID, sorted by ID. */
  public List<Stored<KeyRecord>> keys(String account, String after, int max) {
    return keys.ofAll(
        ofBothKinds(account + "/")
            .flatMap(rows -> rows.after(after).limit(max))
            .sorted(BY_ACCOUNT_AND_ID)
            .limit(max)
            .toList());
  }

  public int keyCount(String account) {
    return ofBothKinds(account + "/").mapToInt(RowRange::count).sum();
  }

  private List<Stored<KeyRecord>> scan(String prefix) {
    return keys.ofAll(
        ofBothKinds(prefix)
            .flatMap(rows -> rows.all().stream())
            .sorted(BY_ACCOUNT_AND_ID)
            .toList());
  }

  private Stream<RowRange> ofBothKinds(String prefix) {
    var contents = ring.contents();
    return Stream.of(contents.rows(KEYS + prefix), contents.rows(KEYS_V2 + prefix));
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

  /**
   * The aliases of the account, sorted by name.
   *
   * @param after a name; empty for all
   */
  public Stream<Stored<AliasRecord>> aliases(String account, String after) {
    var rest = after.startsWith(ALIAS) ? after.substring(ALIAS.length()) : "";
    return aliasRows(account).after(rest).map(aliases::of);
  }

  public int aliasCount(String account) {
    return aliasRows(account).count();
  }

  private RowRange aliasRows(String account) {
    return ring.contents().rows(aliasRow(account, ALIAS));
  }

  /** The aliases of a key, sorted by name. They are decoded when they are read. */
  public List<Stored<AliasRecord>> aliases(KeyRecord key) {
    return aliases.ofAll(aliasRows(key).all());
  }

  /** Their names, which are found without decoding. */
  public List<String> aliasNames(KeyRecord key) {
    int start = aliasRow(key.account(), ALIAS).length();
    return aliasRows(key).all().stream().map(row -> ALIAS + row.id().substring(start)).toList();
  }

  private RowRange aliasRows(KeyRecord key) {
    return ring.contents().indexed(RowIndex.ALIASES.of(key.account(), key.keyId()));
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
    return ALIAS + account + "/" + name.substring(ALIAS.length());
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
