package coffer.kms.grant;

import coffer.iam.binding.PrincipalBinding;
import coffer.kms.ring.DecodedRows;
import coffer.kms.ring.KeyRecord;
import coffer.kms.ring.KeyRing;
import coffer.kms.ring.KeyRing.Write;
import coffer.kms.ring.RowCodec;
import coffer.kms.ring.RowIndex;
import coffer.kms.ring.Stored;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The grants in the key ring, in rows {@code grant/<account of the key>/<key id>/<grant id>}. Rows
 * are decoded only when they are needed, since a key can have 50,000 grants.
 */
public final class GrantTable {
  /** Maximum number of grants for a key. */
  public static final int GRANTS_OF_KEY_MAX = 50_000;

  private static final String PREFIX = "grant/";

  private final KeyRing ring;
  private final PrincipalBinding binding;
  private final RowCodec<Grant> codec = new RowCodec<>(Grant.class);
  private final DecodedRows<Grant> decoded = new DecodedRows<>(codec);

  public GrantTable(KeyRing ring) {
    this(ring, new PrincipalBinding(ring));
  }

  public GrantTable(KeyRing ring, PrincipalBinding binding) {
    this.binding = binding;
    this.ring = ring;
  }

  /** Binds the principals of grants, and those of key policies. */
  public PrincipalBinding binding() {
    return binding;
  }

  /** The place of a key's grants in the table. */
  public record OfKey(String account, String keyId) {
    public static OfKey of(KeyRecord key) {
      return new OfKey(key.account(), key.keyId());
    }

    String rows() {
      return PREFIX + account + "/" + keyId.toLowerCase(Locale.ROOT) + "/";
    }
  }

  public Optional<Stored<Grant>> find(OfKey key, String grantId) {
    return ring.read(key.rows() + grantId).map(decoded::of);
  }

  /**
   * Whether a grant for the principal fulfils the condition.
   *
   * @param context the encryption context of the request, which the grant must allow; empty for
   *     operations without one, for which all grants are looked at
   */
  public boolean anyFor(
      OfKey key,
      String grantee,
      Optional<Map<String, String>> context,
      Predicate<Grant> condition) {
    var prefix = key.rows() + GrantIds.ofGrantee(grantee);
    if (context.isEmpty()) {
      return any(prefix, grantee, condition);
    }
    if (any(prefix + GrantIds.ANY_CONTEXT, grantee, condition)) {
      return true;
    }
    for (var pair : context.get().entrySet()) {
      var part = GrantIds.ofPair(pair.getKey(), pair.getValue());
      if (any(prefix + part, grantee, condition)) {
        return true;
      }
    }
    return false;
  }

  private boolean any(String prefix, String grantee, Predicate<Grant> condition) {
    return ring.contents()
        .rows(prefix)
        .after("")
        .map(row -> decoded.of(row).value())
        .anyMatch(grant -> grant.grantee().equals(grantee) && condition.test(grant));
  }

  public int count(OfKey key) {
    return ring.contents().rows(key.rows()).count();
  }

  /**
   * The next grants of a key, sorted by ID.
   *
   * @param grantee the grantee, or empty for all
   * @param after the ID of the last grant before them; empty for the first
   * @param max the maximum number
   */
  public List<Grant> page(OfKey key, Optional<String> grantee, String after, int max) {
    return ring.contents()
        .rows(key.rows())
        .startingWith(grantee.map(GrantIds::ofGrantee).orElse(""))
        .after(after)
        .map(row -> decoded.of(row).value())
        .filter(grant -> grantee.isEmpty() || grant.grantee().equals(grantee.get()))
        .limit(max)
        .toList();
  }

  /**
   * The next grants of all keys that a principal may retire, sorted by {@link #place}.
   *
   * @param after the place of the last grant before them; empty for the first
   */
  public List<Grant> retirableBy(String principal, String after, int max) {
    return ring.contents()
        .indexed(RowIndex.RETIRABLE.of(principal))
        .after(PREFIX + after)
        .map(row -> decoded.of(row).value())
        .limit(max)
        .toList();
  }

  /** The name of a grant among those of all keys. */
  public static String place(Grant grant) {
    return rowId(grant).substring(PREFIX.length());
  }

  /** The write that creates a grant, which must not exist yet. */
  public Write creation(Grant grant) {
    return new Write(rowId(grant), 0, codec.encode(grant));
  }

  /** The write that removes a grant, whose row has had no other version: grants never change. */
  public Write removal(Grant grant) {
    return new Write(rowId(grant), 1, null);
  }

  /**
   * Writes that remove grants whose key does not exist any more.
   *
   * @param exists whether a key exists
   * @param max the maximum number of writes
   */
  public List<Write> removalsWithoutKey(Predicate<OfKey> exists, int max) {
    var writes = new ArrayList<Write>();
    var checked = "";
    boolean orphaned = false;
    for (var row : ring.scan(PREFIX)) {
      if (checked.isEmpty() || !row.id().startsWith(checked)) {
        var parts = row.id().split("/", 4);
        var key = new OfKey(parts[1], parts[2]);
        checked = key.rows();
        orphaned = !exists.test(key);
      }
      if (orphaned) {
        writes.add(new Write(row.id(), row.version(), null));
        if (writes.size() == max) {
          break;
        }
      }
    }
    return writes;
  }

  private static String rowId(Grant grant) {
    // arn:aws:kms:REGION:ACCOUNT:key/ID
    var parts = grant.keyArn().split(":", 6);
    return new OfKey(parts[4], parts[5].substring("key/".length())).rows() + grant.id();
  }
}
