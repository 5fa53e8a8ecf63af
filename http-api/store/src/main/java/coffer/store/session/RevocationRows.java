package coffer.store.session;

import coffer.iam.binding.PrincipalBinding;
import coffer.kms.ring.DecodedRows;
import coffer.kms.ring.KeyRing;
import coffer.kms.ring.KeyRing.Row;
import coffer.kms.ring.KeyRing.Write;
import coffer.kms.ring.RowCodec;
import coffer.kms.ring.Stored;
import coffer.store.Failure;
import coffer.store.StoreException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The {@link Revocations} in the key ring, which each node has in memory. Thread-safe. Rows:
 *
 * <pre>
 * session-end/latest                     {@link Head}, written with each revocation
 * session-end/ACCOUNT/BUCKET/PRINCIPAL   {@link Revocation}, the last one of that scope
 * </pre>
 */
public final class RevocationRows {
  /** Limit of the scopes that one account has stored. */
  static final int OF_ACCOUNT_MAX = 1000;

  /** Long, since forgetting a scope also ends the sessions of a zone that has not heard of it. */
  static final Duration KEPT = Duration.ofDays(1);

  private static final String PREFIX = "session-end/";
  private static final String HEAD = PREFIX + "latest";
  private static final int FORGOTTEN_AT_ONCE = 100;
  private static final int ATTEMPTS_MAX = 32;
  private static final RowCodec<Head> HEAD_CODEC = new RowCodec<>(Head.class);
  private static final RowCodec<Revocation> CODEC = new RowCodec<>(Revocation.class);

  private final KeyRing ring;
  private final PrincipalBinding binding;
  private final Clock clock;
  private final Supplier<Optional<Instant>> trusted;
  private final DecodedRows<Revocation> decoded = new DecodedRows<>(CODEC);
  private volatile Known known = new Known(-1, Revocations.NONE);

  /** See {@link Revocations}. */
  record Head(long latest, long forgotten) {}

  /** The last revocation of a scope, whose principal has its stored name. */
  record Revocation(String account, String bucket, String principal, long number, long millis) {
    private String id() {
      return PREFIX + account + "/" + bucket + "/" + principal;
    }
  }

  /** The revocations as of a revision of the key ring. */
  private record Known(long revision, Revocations revocations) {}

  /** All rows at one moment. */
  private record Table(long version, Head head, List<Stored<Revocation>> rows) {}

  /**
   * Follows the rows of a key ring.
   *
   * @param trusted the time by which rows are deleted; empty while the node's clocks disagree
   */
  public RevocationRows(KeyRing ring, Clock clock, Supplier<Optional<Instant>> trusted) {
    this.ring = ring;
    this.binding = new PrincipalBinding(ring);
    this.clock = clock;
    this.trusted = trusted;
  }

  /** The revocations that this node has applied. Allocates nothing unless the ring has changed. */
  public Revocations current() {
    var last = known;
    return last.revision == ring.revision() ? last.revocations : refreshed();
  }

  private synchronized Revocations refreshed() {
    long revision = ring.revision();
    var revocations = known.revocations;
    long latest = ring.read(HEAD).map(row -> HEAD_CODEC.decode(row.value()).latest).orElse(0L);
    if (latest != revocations.latest()) {
      var table = table();
      var numbers = new HashMap<String, Map<String, Long>>();
      for (var row : table.rows) {
        var one = row.value();
        // A bucket's name may have passed to another account.
        numbers
            .computeIfAbsent(one.bucket, _ -> new HashMap<>())
            .merge(one.principal, one.number, Math::max);
      }
      revocations = new Revocations(table.head.latest, table.head.forgotten, numbers);
    }
    known = new Known(revision, revocations);
    return revocations;
  }

  private Table table() {
    Optional<Row> head = Optional.empty();
    var rows = new ArrayList<Stored<Revocation>>();
    for (var row : ring.scan(PREFIX)) {
      if (row.id().equals(HEAD)) {
        head = Optional.of(row);
      } else {
        rows.add(decoded.of(row));
      }
    }
    return new Table(
        head.map(Row::version).orElse(0L),
        head.map(row -> HEAD_CODEC.decode(row.value())).orElse(new Head(0, 0)),
        rows);
  }

  /** Whether a recorded session has been ended, also under a name that its creator got later. */
  public boolean ended(String bucket, Session session) {
    var revocations = current();
    if (session.revocation() >= revocations.latest()) {
      return false;
    }
    var names = new ArrayList<>(session.names());
    session.names().forEach(name -> names.addAll(binding.names(binding.shown(name))));
    return revocations.end(session.revocation(), bucket, names);
  }

  /** The writes that end all sessions, and leave no scope stored. */
  public List<Write> endOfAll() {
    var table = table();
    long number = table.head.latest + 1;
    var writes = new ArrayList<Write>();
    writes.add(new Write(HEAD, table.version, HEAD_CODEC.encode(new Head(number, number))));
    table.rows.forEach(row -> writes.add(new Write(row.rowId(), row.version(), null)));
    return writes;
  }

  /** Stores a revocation; completes with its number. */
  public CompletionStage<Long> add(SessionScope scope) {
    if (!ring.complete()) {
      throw new StoreException(
          Failure.UNAVAILABLE,
          "This node has just started and does not know all identities yet. Try again.");
    }
    return add(scope, binding.bound(scope.principal()).name(), ATTEMPTS_MAX);
  }

  private CompletionStage<Long> add(SessionScope scope, String principal, int attempts) {
    var table = table();
    long now = clock.millis();
    // Above the time, so that numbers also rise after the rows were restored from a backup.
    long number = Math.max(table.head.latest + 1, now);
    var added = new Revocation(scope.account(), scope.bucket(), principal, number, now);
    return ring.write(writes(table, added))
        .thenCompose(
            written -> {
              if (!written && attempts == 1) {
                throw new StoreException(
                    Failure.BUSY, "Too many requests end sessions at the same time. Try again.");
              }
              return written
                  ? CompletableFuture.completedStage(number)
                  : add(scope, principal, attempts - 1);
            });
  }

  private List<Write> writes(Table table, Revocation added) {
    long keptSince = trusted.get().map(now -> now.minus(KEPT).toEpochMilli()).orElse(0L);
    var id = added.id();
    var writes = new ArrayList<Write>();
    long forgotten = table.head.forgotten;
    long version = 0;
    int ofAccount = 0;
    for (var row : table.rows) {
      var one = row.value();
      if (row.rowId().equals(id)) {
        version = row.version();
      } else if (one.millis >= keptSince) {
        ofAccount += one.account.equals(added.account) ? 1 : 0;
      } else if (writes.size() < FORGOTTEN_AT_ONCE) {
        writes.add(new Write(row.rowId(), row.version(), null));
        forgotten = Math.max(forgotten, one.number);
      }
    }
    if (version == 0 && ofAccount >= OF_ACCOUNT_MAX) {
      throw new StoreException(
          Failure.INVALID_REQUEST,
          "An account can end the sessions of at most %d different buckets and principals in a day."
              .formatted(OF_ACCOUNT_MAX));
    }
    writes.add(new Write(id, version, CODEC.encode(added)));
    writes.add(
        new Write(HEAD, table.version, HEAD_CODEC.encode(new Head(added.number, forgotten))));
    return writes;
  }
}
