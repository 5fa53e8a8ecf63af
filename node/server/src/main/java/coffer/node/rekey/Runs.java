package coffer.node.rekey;

import coffer.admin.AdminException;
import coffer.kms.key.KeyStates;
import coffer.kms.ring.KeyRing;
import coffer.kms.ring.RowCodec;
import java.util.List;
import java.util.Optional;

/**
 * The rows {@code rekey/root} and {@code rekey/KEY_ARN} of the key ring: the latest run of each.
 */
public record Runs(KeyRing ring) {
  private static final String PREFIX = "rekey/";
  private static final String ROOT = PREFIX + "root";
  private static final RowCodec<Run> CODEC = new RowCodec<>(Run.class);

  /**
   * Whether objects may still have leaked data keys. A rewrap must then re-encrypt, because it
   * would otherwise hide such a key under new material, where no search finds it.
   */
  public boolean anyUnfinished() {
    return ring.scan(PREFIX).stream()
        .filter(
            row ->
                row.id().equals(ROOT)
                    || new KeyStates(ring).key(row.id().substring(PREFIX.length())).isPresent())
        .anyMatch(row -> CODEC.decode(row.value()).stage() != Run.Stage.COMPLETE);
  }

  /** The fingerprint of the root key under which the last rekey ran, if that is complete. */
  public Optional<String> rekeyedTo() {
    return find(Leak.ROOT_KEY).filter(run -> run.stage() == Run.Stage.COMPLETE).map(Run::rootKey);
  }

  Optional<Run> find(Leak leak) {
    return ring.read(rowId(leak)).map(row -> CODEC.decode(row.value()));
  }

  /** Replaces the stored run, if it is still the expected one. Blocks. */
  void replace(Leak leak, Optional<Run> expected, Run next) {
    var row = ring.read(rowId(leak));
    var write =
        new KeyRing.Write(
            rowId(leak), row.map(KeyRing.Row::version).orElse(0L), CODEC.encode(next));
    if (!row.map(stored -> CODEC.decode(stored.value())).equals(expected)
        || !ring.write(List.of(write)).toCompletableFuture().join()) {
      throw AdminException.conflict("the same command is running elsewhere: let it finish");
    }
  }

  private static String rowId(Leak leak) {
    return leak.isOfRootKey() ? ROOT : PREFIX + leak.keyArn();
  }
}
