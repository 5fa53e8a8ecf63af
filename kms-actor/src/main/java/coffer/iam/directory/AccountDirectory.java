package coffer.iam.directory;

import coffer.iam.record.Account;
import coffer.iam.record.Account.State;
import coffer.iam.record.AccountUse;
import coffer.kms.ring.KeyRing;
import coffer.kms.ring.KeyRing.Row;
import coffer.kms.ring.KeyRing.Write;
import coffer.kms.ring.RowCodec;
import coffer.kms.ring.Stored;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The accounts of this node's configuration file and of the key ring. Reads are local and never
 * block. Thread-safe. Rows:
 *
 * <pre>
 * account/ID          {@link Account}
 * account-name/NAME   {@link Named}
 * </pre>
 */
public final class AccountDirectory {
  private static final String ACCOUNTS = "account/";
  private static final String NAMES = "account-name/";
  private static final RowCodec<Named> NAME_CODEC = new RowCodec<>(Named.class);

  private final KeyRing ring;
  private final IamTable<Account> table;
  private final String operator;
  private final Set<String> configured;
  private final AccountHost host;
  private volatile Seen seen;

  /** The account that has a name. */
  record Named(String id) {}

  /** The accounts as of a revision of the key ring. */
  private record Seen(long revision, List<Row> rows, List<Account> stored, KnownAccounts known) {}

  /**
   * @param operator the account that may manage all others
   * @param configured the accounts of the configuration file
   */
  public AccountDirectory(KeyRing ring, String operator, Set<String> configured, AccountHost host) {
    this.ring = ring;
    this.table = new IamTable<>(ring, Account.class, of -> ACCOUNTS + of.id());
    this.operator = operator;
    this.configured = Set.copyOf(configured);
    this.host = host;
    this.seen = new Seen(-1, List.of(), List.of(), KnownAccounts.of(configured, List.of()));
  }

  public String operator() {
    return operator;
  }

  public AccountHost host() {
    return host;
  }

  public boolean isConfigured(String id) {
    return configured.contains(id);
  }

  /** Returns the same object until an account has changed. */
  public KnownAccounts known() {
    var last = seen;
    long revision = ring.revision();
    if (last.revision() == revision) {
      return last.known();
    }
    var rows = ring.scan(ACCOUNTS);
    var stored =
        rows.equals(last.rows())
            ? last.stored()
            : table.of(rows.stream()).map(Stored::value).toList();
    var known = stored.equals(last.stored()) ? last.known() : KnownAccounts.of(configured, stored);
    seen = new Seen(revision, rows, stored, known);
    return known;
  }

  /**
   * Finds an account, also a deleted one. One that has no row yet has the version 0. The file
   * brings a deleted one back, which is the way to a bucket of it that was restored.
   */
  public Optional<Stored<Account>> find(String id) {
    var row = table.find(ACCOUNTS + id);
    if (!isConfigured(id) || row.filter(of -> of.value().state() != State.DELETED).isPresent()) {
      return row;
    }
    long version = row.map(Stored::version).orElse(0L);
    return Optional.of(new Stored<>(ACCOUNTS + id, version, Account.configured(id)));
  }

  /** Finds an account that is not deleted. */
  public Optional<Account> existing(String id) {
    return find(id).map(Stored::value).filter(account -> account.state() != State.DELETED);
  }

  /** The ID of the account that has a name. */
  public Optional<String> named(String name) {
    return ring.read(NAMES + name).map(row -> NAME_CODEC.decode(row.value()).id());
  }

  public List<Write> creation(Account account) {
    return List.of(
        table.creation(account),
        new Write(NAMES + account.name(), 0, NAME_CODEC.encode(new Named(account.id()))));
  }

  public Write change(Stored<Account> was, Account now) {
    return table.change(was, now);
  }

  /** The write that frees the name of an account, if it has one. */
  public Optional<Write> nameRemoval(Account account) {
    return ring.read(NAMES + account.name()).map(row -> new Write(row.id(), row.version(), null));
  }

  public Optional<AccountUse> use(String account) {
    return host.use(account);
  }
}
