package coffer.kms.ring;

import coffer.kms.ring.KeyRing.Row;
import coffer.kms.ring.KeyRing.Write;
import java.util.Locale;
import java.util.Optional;

/**
 * The rows of the last uses of KMS keys: {@code key-use/<account>/<key id>}, and {@code
 * key-use-start} with the time since which they have been recorded.
 */
public final class KeyUseTable {
  /** The id of the row that every store gets soon after its first start, even one without keys. */
  public static final String START = "key-use-start";

  private static final RowCodec<KeyUse> USES = new RowCodec<>(KeyUse.class);
  private static final RowCodec<Start> STARTS = new RowCodec<>(Start.class);

  private final KeyRing ring;

  private record Start(long sinceMillis) {}

  public KeyUseTable(KeyRing ring) {
    this.ring = ring;
  }

  public Optional<KeyUse> of(KeyRecord key) {
    return ring.read(row(key)).map(row -> USES.decode(row.value()));
  }

  public Write change(KeyRecord key, KeyUse use) {
    long version = ring.read(row(key)).map(Row::version).orElse(0L);
    return new Write(row(key), version, USES.encode(use));
  }

  /** The write that removes the last use of a key, if there is one. */
  public Optional<Write> removal(KeyRecord key) {
    return ring.read(row(key)).map(row -> new Write(row.id(), row.version(), null));
  }

  /** The time since which uses have been recorded; empty until the first node stores it. */
  public Optional<Long> startMillis() {
    return ring.read(START).map(row -> STARTS.decode(row.value()).sinceMillis());
  }

  /** The write that stores the start, which must not be stored yet. */
  public Write start(long nowMillis) {
    return new Write(START, 0, STARTS.encode(new Start(nowMillis)));
  }

  private static String row(KeyRecord key) {
    return "key-use/" + key.account() + "/" + key.keyId().toLowerCase(Locale.ROOT);
  }
}
