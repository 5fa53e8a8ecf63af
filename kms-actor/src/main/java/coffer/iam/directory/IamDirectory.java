package coffer.iam.directory;

import coffer.iam.binding.ArnHistory;
import coffer.iam.binding.PrincipalBinding;
import coffer.iam.record.AccessKey;
import coffer.iam.record.AccountAlias;
import coffer.iam.record.Identity;
import coffer.iam.record.Identity.Grants;
import coffer.iam.record.Identity.Kind;
import coffer.iam.record.IdentityProvider;
import coffer.iam.record.KeyUse;
import coffer.iam.record.ManagedPolicy;
import coffer.kms.ring.KeyRing;
import coffer.kms.ring.KeyRing.Row;
import coffer.kms.ring.KeyRing.Write;
import coffer.kms.ring.RowCodec;
import coffer.kms.ring.RowIndex;
import coffer.kms.ring.RowRange;
import coffer.kms.ring.Stored;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The directory of IAM: the records in the key ring, and the users of the configuration file. Reads
 * are local and never block. Names are found regardless of case. Rows:
 *
 * <pre>
 * iam/ACCOUNT/user|group|role/NAME   {@link Identity}
 * iam/ACCOUNT/policy/NAME            {@link ManagedPolicy}
 * iam/ACCOUNT/provider/ISSUER        {@link IdentityProvider}
 * iam/ACCOUNT/alias                  {@link AccountAlias}
 * iam-key/ACCESS KEY ID              {@link AccessKey}
 * iam-use/ACCESS KEY ID              {@link KeyUse}
 * </pre>
 */
public final class IamDirectory {
  /** The role of single sign-on, which exists without being stored. */
  public static final String SIGN_ON_ROLE = "CofferSignOn";

  private static final String USES = "iam-use/";
  private static final RowCodec<KeyUse> USE_CODEC = new RowCodec<>(KeyUse.class);

  private final KeyRing ring;
  private final AccountDirectory accounts;
  private final NavigableMap<String, Stored<Identity>> configured = new TreeMap<>();
  private final IamTable<Identity> identities;
  private final IamTable<ManagedPolicy> policies;
  private final IamTable<IdentityProvider> providers;
  private final IamTable<AccessKey> keys;
  private final IamTable<AccountAlias> aliases;

  /**
   * @param users the users of the configuration file
   */
  public IamDirectory(KeyRing ring, List<ConfiguredUser> users) {
    this(ring, users, new AccountDirectory(ring, "", Set.of(), AccountHost.ALONE));
  }

  public IamDirectory(KeyRing ring, List<ConfiguredUser> users, AccountDirectory accounts) {
    this.accounts = accounts;
    this.ring = ring;
    this.identities =
        new IamTable<>(
            ring, Identity.class, of -> Identity.row(of.kind(), of.account(), of.name()));
    this.policies =
        new IamTable<>(ring, ManagedPolicy.class, of -> policyRow(of.account(), of.name()));
    this.providers =
        new IamTable<>(ring, IdentityProvider.class, of -> providerRow(of.account(), of.issuer()));
    this.keys = new IamTable<>(ring, AccessKey.class, of -> "iam-key/" + of.id());
    this.aliases = new IamTable<>(ring, AccountAlias.class, of -> "");
    users.forEach(this::add);
  }

  private void add(ConfiguredUser user) {
    var inline = new HashMap<String, String>();
    for (var json : user.policies()) {
      inline.put("configured-" + (inline.size() + 1), json);
    }
    var record =
        new Identity(
            Kind.USER,
            user.account(),
            user.name(),
            "/",
            user.id(),
            0,
            Grants.NONE.withInline(inline),
            Map.of(),
            List.of(),
            user.accessKeyIds(),
            null);
    configured.put(
        Identity.row(Kind.USER, user.account(), user.name()),
        new Stored<>("User " + user.name(), IamTable.FIXED, record));
  }

  private static String policyRow(String account, String name) {
    return "iam/" + account + "/policy/" + name.toLowerCase(Locale.ROOT);
  }

  private static String providerRow(String account, String issuer) {
    return "iam/" + account + "/provider/" + issuer.toLowerCase(Locale.ROOT);
  }

  /** A number that grows with each change, see {@link KeyRing#revision}. */
  public long revision() {
    return ring.revision();
  }

  /** Whether this node knows all identities, see {@link KeyRing#complete}. */
  public boolean complete() {
    return ring.complete();
  }

  public Optional<Stored<Identity>> identity(Kind kind, String account, String name) {
    var row = Identity.row(kind, account, name);
    var fixed = configured.get(row);
    return fixed == null ? identities.find(row) : Optional.of(fixed);
  }

  /** Finds an identity by its ARN; empty if that is one of another kind. */
  public Optional<Stored<Identity>> identity(Kind kind, String arn) {
    var parts = arn.split(":", 6);
    return parts.length < 6
        ? Optional.empty()
        : identity(kind, parts[4], arn.substring(arn.lastIndexOf('/') + 1))
            .filter(found -> found.value().arn().equals(arn));
  }

  /**
   * The identities of a kind, sorted by name regardless of case, each read when it is needed.
   *
   * @param after a name in lower case; empty for all
   */
  public Stream<Identity> identities(Kind kind, String account, String after) {
    var prefix = Identity.row(kind, account, "");
    var rows = ring.contents().rows(prefix);
    if (configuredIn(prefix).isEmpty()) {
      return visible(rows.after(after));
    }
    // Each step looks for the next name in both sources.
    return Stream.iterate(
            next(rows, prefix, after),
            Optional::isPresent,
            last -> next(rows, prefix, last.orElseThrow()))
        .map(name -> identity(kind, account, name.orElseThrow()))
        .filter(Optional::isPresent)
        .map(found -> found.orElseThrow().value());
  }

  private Optional<String> next(RowRange rows, String prefix, String after) {
    var fixed = Stream.ofNullable(configuredIn(prefix).higherKey(prefix + after));
    return Stream.concat(fixed, rows.after(after).limit(1).map(Row::id))
        .min(Comparator.naturalOrder())
        .map(id -> id.substring(prefix.length()));
  }

  private NavigableMap<String, Stored<Identity>> configuredIn(String prefix) {
    return configured.subMap(prefix, true, prefix + Character.MAX_VALUE, false);
  }

  /** Leaves out the users that the configuration file hides. */
  private Stream<Identity> visible(Stream<Row> rows) {
    return identities.of(rows.filter(row -> !configured.containsKey(row.id()))).map(Stored::value);
  }

  public int count(Kind kind, String account) {
    var prefix = Identity.row(kind, account, "");
    var contents = ring.contents();
    var fixed = configuredIn(prefix).keySet().stream().filter(id -> contents.read(id).isEmpty());
    return contents.rows(prefix).count() + (int) fixed.count();
  }

  /** The users in a group, as {@link #identities}. */
  public Stream<Identity> members(Identity group, String after) {
    var term = RowIndex.MEMBERS.of(group.account(), group.name().toLowerCase(Locale.ROOT));
    return indexed(term, Kind.USER, group.account(), after);
  }

  /**
   * The identities that have a managed policy attached or as their boundary, as {@link
   * #identities}.
   */
  public Stream<Identity> using(String policyArn, Kind kind, String account, String after) {
    return indexed(RowIndex.USING.of(account, policyArn), kind, account, after);
  }

  private Stream<Identity> indexed(String term, Kind kind, String account, String after) {
    var rows = ring.contents().indexed(term).startingWith(Identity.row(kind, account, ""));
    return visible(rows.after(Identity.row(kind, account, after)));
  }

  /** How many identities of an account have a managed policy attached. */
  public int attachments(String account, String policyArn) {
    return ring.contents().indexed(RowIndex.ATTACHED.of(account, policyArn)).count();
  }

  /** How many have it as their permissions boundary. */
  public int boundaries(String account, String policyArn) {
    return ring.contents().indexed(RowIndex.BOUNDED.of(account, policyArn)).count();
  }

  /** Finds a managed policy by its ARN, including those of AWS that Coffer has. */
  public Optional<Stored<ManagedPolicy>> policy(String arn) {
    var aws = AwsManagedPolicies.find(arn);
    if (aws.isPresent()) {
      return aws.map(policy -> new Stored<>(arn, IamTable.FIXED, policy));
    }
    var parts = arn.split(":", 6);
    return parts.length < 6
        ? Optional.empty()
        : policy(parts[4], arn.substring(arn.lastIndexOf('/') + 1))
            .filter(found -> found.value().arn().equals(arn));
  }

  public Optional<Stored<ManagedPolicy>> policy(String account, String name) {
    return policies.find(policyRow(account, name));
  }

  /** The managed policies that the account has created, as {@link #identities}. */
  public Stream<ManagedPolicy> policies(String account, String after) {
    return policies
        .of(ring.contents().rows(policyRow(account, "")).after(after))
        .map(Stored::value);
  }

  /** The same, sorted by ARN regardless of case. */
  public Stream<ManagedPolicy> policiesByArn(String account, String after) {
    var rows = ring.contents().indexed(RowIndex.POLICIES.of(account));
    return policies.of(rows.after(after)).map(Stored::value);
  }

  public int policyCount(String account) {
    return ring.contents().rows(policyRow(account, "")).count();
  }

  public int providerCount(String account) {
    return ring.contents().rows(providerRow(account, "")).count();
  }

  /**
   * @param issuer without scheme, as in the provider's ARN
   */
  public Optional<Stored<IdentityProvider>> provider(String account, String issuer) {
    return providers.find(providerRow(account, issuer));
  }

  public List<IdentityProvider> providers(String account) {
    return providers.scan("iam/" + account + "/provider/").stream().map(Stored::value).toList();
  }

  public Optional<Stored<AccessKey>> accessKey(String id) {
    return keys.find("iam-key/" + id);
  }

  /** The access keys of an account, each read when it is needed. */
  public Stream<Stored<AccessKey>> accessKeys(String account) {
    return keys.of(ring.contents().indexed(RowIndex.ACCESS_KEYS.of(account)).after(""));
  }

  public AccountDirectory accounts() {
    return accounts;
  }

  public Optional<Stored<AccountAlias>> alias(String account) {
    return aliases.find("iam/" + account + "/alias");
  }

  /** The write that gives an account its only alias. */
  public Write aliasCreation(String account, String alias) {
    return aliases.change(
        alias(account)
            .orElse(new Stored<>("iam/" + account + "/alias", 0, new AccountAlias(alias))),
        new AccountAlias(alias));
  }

  public Optional<KeyUse> use(String accessKeyId) {
    return ring.read(USES + accessKeyId).map(row -> USE_CODEC.decode(row.value()));
  }

  /** The write that records the use of an access key. */
  public Write useChange(String accessKeyId, KeyUse use) {
    var row = USES + accessKeyId;
    long version = ring.read(row).map(KeyRing.Row::version).orElse(0L);
    return new Write(row, version, USE_CODEC.encode(use));
  }

  /** The write that removes the record of the last use, if there is one. */
  public Optional<Write> useRemoval(String accessKeyId) {
    return ring.read(USES + accessKeyId).map(row -> new Write(row.id(), row.version(), null));
  }

  public ArnHistory history() {
    return new ArnHistory(ring);
  }

  public PrincipalBinding binding() {
    return new PrincipalBinding(ring, this::lacks);
  }

  /** Only the name of a role that every account has, such as that of replication, has a colon. */
  private boolean lacks(Kind kind, String account, String name) {
    boolean builtIn = kind == Kind.ROLE && (name.equals(SIGN_ON_ROLE) || name.contains(":"));
    return !builtIn
        && accounts.existing(account).isPresent()
        && identity(kind, account, name).isEmpty();
  }

  public IamTable<Identity> identityTable() {
    return identities;
  }

  public IamTable<ManagedPolicy> policyTable() {
    return policies;
  }

  public IamTable<IdentityProvider> providerTable() {
    return providers;
  }

  public IamTable<AccessKey> keyTable() {
    return keys;
  }

  public IamTable<AccountAlias> aliasTable() {
    return aliases;
  }
}
